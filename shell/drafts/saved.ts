/** Remembers the configuration that `configure save` wrote a file from. The file itself stays plain crm syntax. */
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serialize } from '../../cib/xml/serialize.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import { writeDurably } from '../../lib/os/fs/write.js';
import { STORE_FORMAT } from '../../lib/os/versions.js';
import type { Session } from '../session.js';
import { stateFile } from './draft.js';

/** An older file has probably been replaced, or is maintained as the desired configuration. */
const EXPIRY_MS = 7 * 24 * 3_600_000;
const MAX_RECORDS = 50;

export interface SavedFile {
  /** When it was saved, in milliseconds since 1970-01-01 UTC. */
  readonly time: number;
  /** The committed configuration that the file's edits start from. */
  readonly base: Element;
  /** That configuration with the file's edits as they were last staged. They may have been committed since. */
  readonly staged?: Element | undefined;
  /** The session that staged them committed afterwards, although it may have reverted some of them first. */
  readonly hasCommitted?: boolean | undefined;
  /** The configuration that `apply` last made of it, unless it has been merged since. */
  readonly applied?: Element | undefined;
  /** The digest of the saved text; absent once an edited version has been loaded. */
  readonly digest?: string | undefined;
}

export const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex');

/** The files that were saved since the last commit, by key. This also works without a state directory. */
const recent = new WeakMap<Workspace, Map<string, SavedFile>>();

/** Undefined for standard input, a pipe or a URL. */
async function keyOf(session: Session, file: string): Promise<string | undefined> {
  const { location } = await session.cib();
  try {
    return file !== '-' && statSync(file).isFile() ? JSON.stringify([location, realpathSync(file)]) : undefined;
  } catch {
    return undefined;
  }
}

export async function rememberSaved(session: Session, file: string, saved: SavedFile): Promise<void> {
  const key = await keyOf(session, file);
  const workspace = await session.workspace();
  if (key === undefined) return;
  recent.set(workspace, (recent.get(workspace) ?? new Map()).set(key, saved));
  const record = stateFile('saved', key, session.env);
  if (record === undefined) return;
  writeRecord(session, record, file, { ...saved, hasCommitted: false });
  if (!saved.staged) session.onCommit.delete(record);
  else
    session.onCommit.set(record, () => {
      // Another session may have saved the file again.
      if (readRecord(record)?.time === saved.time) writeRecord(session, record, file, { ...saved, hasCommitted: true });
    });
}

/** Adds the result of `apply` to a file's record, if it has one. */
export async function rememberApplied(session: Session, file: string, applied: Element): Promise<void> {
  const key = await keyOf(session, file);
  const record = key && stateFile('saved', key, session.env);
  const saved = readRecord(record);
  if (record && saved) writeRecord(session, record, file, { ...saved, applied });
}

function writeRecord(session: Session, record: string, file: string, saved: SavedFile): void {
  const [base, staged, applied] = [saved.base, saved.staged, saved.applied].map((cib) => cib && serialize(cib));
  const fields = { ...saved, format: STORE_FORMAT, base, staged, applied };
  try {
    mkdirSync(dirname(record), { recursive: true, mode: 0o700 });
    // Remove the old record first, so that a failed write does not leave it behind.
    rmSync(record, { force: true });
    prune(dirname(record));
    writeDurably(record, `${JSON.stringify(fields)}\n`, 0o600);
  } catch (error) {
    session.debug(`cannot record the revision of ${file}: ${(error as Error).message}`);
  }
}

/** A cron job that saves under a new name each time must not fill the disk. */
function prune(directory: string): void {
  const records = readdirSync(directory)
    .map((name) => ({ path: join(directory, name), time: statSync(join(directory, name)).mtimeMs }))
    .sort((a, b) => b.time - a.time);
  for (const { path } of records.slice(MAX_RECORDS - 1)) rmSync(path, { force: true });
}

/** `isRecent`: this session saved or merged the file, and has not committed since. */
export async function findSaved(
  session: Session,
  file: string,
): Promise<{ readonly saved: SavedFile; readonly isRecent: boolean } | undefined> {
  const key = await keyOf(session, file);
  const workspace = await session.workspace();
  if (key === undefined) return undefined;
  const cached = recent.get(workspace)?.get(key);
  const saved = readRecord(stateFile('saved', key, session.env)) ?? cached;
  if (!saved || session.now().getTime() - saved.time > EXPIRY_MS) return undefined;
  // The cluster was set up again, or the CIB file replaced.
  if (Number(saved.base.get('epoch')) > Number(workspace.base.get('epoch'))) return undefined;
  return { saved, isRecent: cached !== undefined };
}

function readRecord(record: string | undefined): SavedFile | undefined {
  try {
    const { format, time, base, staged, applied, digest, hasCommitted } = JSON.parse(
      readFileSync(record ?? '', 'utf8'),
    );
    if (format > STORE_FORMAT) return undefined;
    return {
      time,
      digest,
      hasCommitted,
      base: parseXml(base),
      staged: staged && parseXml(staged),
      applied: applied && parseXml(applied),
    };
  } catch {
    // It is missing or damaged, so the revision is unknown.
    return undefined;
  }
}
