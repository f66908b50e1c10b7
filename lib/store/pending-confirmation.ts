import type { Origin, Version } from '../../cib/operations/request.js';
import type { Files } from '../os/fs/files.js';
import { replaceFile } from '../os/fs/files.js';
import { readHistory } from './journal.js';

/** A change that is taken back unless it is confirmed in time. */
export interface PendingConfirmation {
  /** Of the change. */
  readonly sequence: number;
  readonly version: Version;
  /** Milliseconds since 1970-01-01 UTC. */
  readonly deadline: number;
  /** The patchset that takes it back. */
  readonly inverse: string;
  /** The CIB just after it, without status. Absent if a daemon of protocol version 1 recorded the change. */
  readonly after?: string | undefined;
  /** Who made it, and may confirm it. */
  readonly user: string;
}

/** The client that the journal names where a change was taken back. */
export const ROLLBACK = 'rollback';

/** Where later changes overlap the one that is rolled back, a line each. */
export interface Overlap {
  /** Later objects that cannot exist without it. */
  readonly removed: readonly string[];
  /** Parts of it that later changes overrode. */
  readonly kept: readonly string[];
}

/** Shadow copies recognise a rollback by this client, and by the revision as a word of the command. */
export function rollbackOrigin(
  { version, user }: PendingConfirmation,
  overlap?: Overlap,
): Required<Pick<Origin, 'user' | 'client' | 'command'>> {
  const notes = [
    ...(overlap?.removed ?? []).map((line) => `; removed a later change: ${line}`),
    ...(overlap?.kept ?? []).map((line) => `; kept because of a later change: ${line}`),
  ];
  const command = `roll back ${Object.values(version).join('.')} of ${user}: not confirmed${notes.join('')}`;
  return { user: 'root', client: ROLLBACK, command };
}

/** What the command of a rollback says was removed and kept, from its first semicolon on. */
export const overlapNotes = (pending: PendingConfirmation, origin: Origin | undefined): string =>
  origin?.command?.slice(rollbackOrigin(pending).command.length) ?? '';

const FILE = 'unconfirmed';

/** Note beside the CIB what waits to be confirmed, so that it outlives the daemon; nothing if undefined. */
export async function writePending(
  files: Files,
  directory: string,
  pending: PendingConfirmation | undefined,
): Promise<void> {
  if (pending) await replaceFile(files, `${directory}/${FILE}`, [Buffer.from(`${JSON.stringify(pending)}\n`)]);
  else await files.remove(`${directory}/${FILE}`);
  await files.syncDirectory(directory);
}

/**
 * What waited to be confirmed when the daemon stopped, however it stopped.
 * @param sequence of the last change there is: one that was noted and did not happen needs no confirmation
 */
export async function readPending(
  files: Files,
  directory: string,
  sequence: number,
): Promise<PendingConfirmation | undefined> {
  if (!(await files.list(directory)).includes(FILE)) return undefined;
  let pending: PendingConfirmation;
  try {
    pending = JSON.parse((await files.read(`${directory}/${FILE}`)).toString());
  } catch {
    return undefined;
  }
  if (pending.sequence > sequence) return undefined;
  const since = Object.values(pending.version).join('.');
  const later = await readHistory(files, directory, { since }, sequence);
  // Anybody can be called so; only the daemon says as root what it took back.
  const { user, command } = rollbackOrigin(pending);
  const isTakenBack = later.some((entry) => entry.user === user && entry.command?.startsWith(command));
  return isTakenBack ? undefined : pending;
}
