import type { Overlap } from '../../cib/merge/revert.js';
import type { Origin } from '../../cib/operations/request.js';
import { type Files, replaceFile } from '../os/fs/files.js';
import { readHistory } from './journal.js';
import type { Lease } from './leases.js';

/** The lease of the trial: a change that is rolled back unless it is confirmed in time. */
export type PendingConfirmation = Lease;

/** The client name of a rollback in the journal. */
export const ROLLBACK = 'rollback';

/** The end of a rollback's command in the journal. */
export const overlapText = ({ removed, kept }: Overlap): string =>
  [
    ...removed.map((line) => `; removed a later change: ${line}`),
    ...kept.map((line) => `; kept because of a later change: ${line}`),
  ].join('');

/** The journal origin of a rollback. Shadow copies detect it by the client name and the revision in the command. */
export function rollbackOrigin(
  { version, user }: PendingConfirmation,
  notes = '',
): Required<Pick<Origin, 'user' | 'client' | 'command'>> {
  const command = `roll back ${Object.values(version).join('.')} of ${user}: not confirmed${notes}`;
  return { user: 'root', client: ROLLBACK, command };
}

/** The notes on removed and kept changes at the end of a rollback's command. */
export const overlapNotes = (pending: PendingConfirmation, origin: Origin | undefined): string =>
  origin?.command?.slice(rollbackOrigin(pending).command.length) ?? '';

const FILE = 'unconfirmed';

/** Store the unconfirmed change so that it survives a restart, or delete the file if there is none. */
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
 * The change that awaited confirmation when the daemon stopped or crashed.
 * @param sequence the end of the journal; a pending change beyond it was never stored, and is deleted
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
  if (pending.sequence > sequence) {
    // Delete the file, because the sequence number will be reused. Ignore errors so that the daemon starts on a
    // read-only disk.
    await writePending(files, directory, undefined).catch(() => {});
    return undefined;
  }
  const since = Object.values(pending.version).join('.');
  const later = await readHistory(files, directory, { since }, sequence);
  // Any client can call itself `rollback`, so match the user and the command instead.
  const { user, command } = rollbackOrigin(pending);
  const isRolledBack = later.some((entry) => entry.user === user && entry.command?.startsWith(command));
  return isRolledBack ? undefined : pending;
}
