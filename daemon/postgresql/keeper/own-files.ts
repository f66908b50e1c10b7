/** The user's files in a data directory, such as logs, certificates and settings. A repair brings the primary's. */
import { existsSync, mkdirSync, realpathSync, renameSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { listDirectory } from '../../../lib/os/fs/read.js';
import { syncDirectory } from '../../../lib/os/fs/write.js';

const OF_DATABASE =
  /^(?:base|global|PG_VERSION|pg_(?!log$)[a-z_]+|(?:backup_|tablespace_map|postmaster\.|metronome\.).*|.*\.signal|promote|current_logfiles)$/;

function ownIn(datadir: string): string[] {
  // These links may point into the data directory.
  const links = ['pg_wal', ...listDirectory(join(datadir, 'pg_tblspc')).map((name) => join('pg_tblspc', name))];
  const linked = links
    .map((link) => join(datadir, link))
    .filter((path) => existsSync(path))
    .map((path) => relative(realpathSync(datadir), realpathSync(path)).split('/')[0]);
  return listDirectory(datadir).filter((name) => !OF_DATABASE.test(name) && !linked.includes(name));
}

/** Moves them out of the way of a rewind. After an interrupted one, those that were moved first are the node's. */
export function moveOut(datadir: string, shelter: string): void {
  mkdirSync(shelter, { recursive: true });
  const sheltered = listDirectory(shelter);
  for (const name of ownIn(datadir))
    if (!sheltered.includes(name)) renameSync(join(datadir, name), join(shelter, name));
  syncDirectory(shelter);
}

export async function moveBack(shelter: string, datadir: string): Promise<void> {
  for (const name of listDirectory(shelter)) {
    await rm(join(datadir, name), { recursive: true, force: true });
    renameSync(join(shelter, name), join(datadir, name));
  }
  syncDirectory(datadir);
}

/** Puts them into a new copy. */
export async function copyOwn(datadir: string, fresh: string): Promise<void> {
  for (const name of ownIn(datadir)) {
    await rm(join(fresh, name), { recursive: true, force: true });
    await cp(join(datadir, name), join(fresh, name), {
      recursive: true,
      verbatimSymlinks: true,
      preserveTimestamps: true,
    });
  }
}
