/**
 * Gives tools access to the CIB directory. `cib.xml` alone lags behind the journal: by seconds, or after a crash
 * indefinitely.
 */
import { readdirSync, rmSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { CIB_FILE, signatureOf } from '../../cib/store/disk.js';
import { serializePretty } from '../../cib/xml/serialize.js';
import { systemFiles } from '../os/fs/files.js';
import { isSegmentName } from './journal.js';
import { peek } from './recovery.js';

/** A running daemon may prune a file between our listing it and reading it. */
const READ_ATTEMPTS = 5;

/** Whether a file depends on `cib.xml`, and so must be deleted when that is replaced or removed. */
export const dependsOnCibFile = (name: string): boolean =>
  /^(?:base-|journal-|secrets-|synced-|dropped-(?:changes|configurations)$|failed-rollbacks$|custodians$|unconfirmed$)/.test(
    name,
  );

/**
 * Call after replacing `cib.xml`. Otherwise the old signature would make it look damaged, and the old journal would be
 * replayed.
 */
export function detachCibFile(directory: string): void {
  for (const name of [signatureOf(CIB_FILE), ...readdirSync(directory).filter(dependsOnCibFile)])
    rmSync(`${directory}/${name}`, { force: true });
}

/**
 * The text that `cib.xml` would have with every journalled change. Writes nothing.
 * @throws system errors
 */
export async function readStoredCib(directory: string): Promise<string> {
  const files = systemFiles();
  for (let attempt = 1; (await files.list(directory)).some(isSegmentName); attempt++) {
    try {
      const root = await peek(files, directory);
      if (!root) break;
      root.child('status')?.remove();
      return serializePretty(root.set('num_updates', '0'));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT' || attempt === READ_ATTEMPTS) throw error;
    }
  }
  return readFile(`${directory}/${CIB_FILE}`, 'utf8');
}
