import { randomBytes } from 'node:crypto';
import { linkSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { CibError, fromFileError } from '../../cib/result/error.js';
import { type Section, valuesAt } from '../../lib/corosync/document.js';
import { invalid } from '../../lib/corosync/options.js';
import type { Configuration } from './configuration.js';
import { defaultKeyFile } from './options.js';

/** The shortest key that Corosync takes, and what is usual, in bytes. */
const SHORTEST_KEY = 128;
const USUAL_KEY = 256;

/**
 * What nodes know each other by: anybody can send them datagrams, on one host too, and a node can have
 * others run what it likes. Nodes that share a host share its files: where they have no key, one is made.
 * @throws CibError
 */
export function readKey(document: Section, file: string, { nodes }: Configuration): Buffer {
  const [given] = valuesAt(document, 'totem.keyfile');
  const [key] = valuesAt(document, 'totem.key');
  if (given === undefined && key !== undefined) return longEnough(Buffer.from(key), file);
  const keyFile = given ?? defaultKeyFile(file);
  const isLocal = nodes.every(({ address }) => address.startsWith('127.') || address === '::1');
  try {
    return longEnough(readFileSync(keyFile), keyFile);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (error instanceof CibError) throw error;
    if (given !== undefined || !isLocal || code !== 'ENOENT') throw fromFileError(error, keyFile);
  }
  try {
    makeKey(keyFile);
    return readFileSync(keyFile);
  } catch (error) {
    throw fromFileError(error, keyFile);
  }
}

/** Nodes that start together agree on the first that is there. */
function makeKey(path: string): void {
  const own = `${path}.${process.pid}`;
  rmSync(own, { force: true });
  writeFileSync(own, randomBytes(USUAL_KEY), { mode: 0o400, flag: 'wx' });
  try {
    linkSync(own, path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  } finally {
    rmSync(own);
  }
}

function longEnough(key: Buffer, file: string): Buffer {
  if (key.length >= SHORTEST_KEY) return key;
  throw invalid(
    file,
    undefined,
    `the key is too short (${key.length} bytes, need ${SHORTEST_KEY}): generate one with corosync-keygen`,
  );
}
