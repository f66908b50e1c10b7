import { linkSync, realpathSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { diskDigest } from '../../../cib/digest/digest.js';
import { lastWritten } from '../../../cib/operations/version.js';
import { CibError } from '../../../cib/result/error.js';
import {
  backupName,
  CIB_DIRECTORY,
  CIB_FILE,
  nextInSeries,
  readSeries,
  SERIES_FILE,
  signatureOf,
} from '../../../cib/store/disk.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseDocument } from '../../../cib/xml/parse.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { readIfPresent } from '../../os/fs/read.js';
import { syncDirectory, writeDurably } from '../../os/fs/write.js';
import { nodeFile } from '../../os/lab.js';

/** Whether a path leads to this host's own `cib.xml`, or to that of the current lab node. */
export function isClusterFile(path: string): boolean {
  try {
    return realpathSync(path) === realpathSync(nodeFile(process.env, join(CIB_DIRECTORY, CIB_FILE)));
  } catch {
    return false;
  }
}

/**
 * Write a CIB in the cluster's on-disk format: without status, with num_updates 0, and with a signature file. The
 * previous file becomes the next numbered backup. `root` is not modified.
 * @param now milliseconds since 1970-01-01 UTC
 * @throws CibError `cib_modified` if the existing file does not match its signature; system errors
 */
export function writeClusterFile(path: string, root: Element, now: number): void {
  const directory = dirname(path);
  const file = basename(path);
  verify(path);
  backUp(directory, file);
  const stored = root.cloneShallow().set('num_updates', '0').set('cib-last-written', lastWritten(now));
  for (const child of root.children) {
    if (child.kind !== 'element' || child.name !== 'status') stored.children.push(child);
  }
  writeDurably(path, serializePretty(stored), 0o600);
  writeDurably(signatureOf(path), diskDigest(stored));
}

/** Write a copy of a cluster's file, as on a disk that a rescue system has mounted. A valid signature stays valid. */
export function writeCopy(path: string, text: string): void {
  const signed = readIfPresent(signatureOf(path))?.trim();
  const isSigned = signed !== undefined && signed === diskDigest(parseDocument(readIfPresent(path) ?? text));
  writeDurably(path, text);
  if (isSigned) writeDurably(signatureOf(path), diskDigest(parseDocument(text)));
}

function verify(path: string): void {
  const digest = readIfPresent(signatureOf(path))?.trim();
  const text = readIfPresent(path);
  if (digest === undefined || text === undefined) return;
  if (diskDigest(parseDocument(text)) !== digest) throw new CibError('cib_modified', undefined, { file: path });
}

function backUp(directory: string, file: string): void {
  if (readIfPresent(join(directory, file)) === undefined) return;
  const series = join(directory, SERIES_FILE);
  const number = readSeries(readIfPresent(series) ?? '0');
  const backup = backupName(number);
  for (const [from, to] of [
    [file, backup],
    [signatureOf(file), signatureOf(backup)],
  ] as const) {
    rmSync(join(directory, to), { force: true });
    if (readIfPresent(join(directory, from)) !== undefined) linkSync(join(directory, from), join(directory, to));
  }
  writeDurably(series, String(nextInSeries(number)));
  syncDirectory(directory);
}
