/** The user's files in a data directory, such as logs, certificates and settings. A repair brings the primary's. */
import { mkdirSync, renameSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { listDirectory } from '../../../lib/os/fs/read.js';
import { syncDirectory } from '../../../lib/os/fs/write.js';

const OF_DATABASE =
  /^(?:base|global|PG_VERSION|pg_(?!log$)[a-z_]+|(?:backup_|tablespace_map|postmaster\.|metronome\.).*|.*\.signal|promote|current_logfiles)$/;

const ownIn = (directory: string): string[] => listDirectory(directory).filter((name) => !OF_DATABASE.test(name));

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
