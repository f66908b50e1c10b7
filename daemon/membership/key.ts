import { randomBytes } from 'node:crypto';
import { linkSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { CibError, fromFileError } from '../../cib/result/error.js';
import { type Section, valuesAt } from '../../lib/corosync/document.js';
import { invalid } from '../../lib/corosync/options.js';
import type { Configuration } from './configuration.js';
import { defaultKeyFile } from './options.js';

/** Corosync's minimum and default key sizes. */
const MIN_KEY_BYTES = 128;
const DEFAULT_KEY_BYTES = 256;

/**
 * Read the authentication key. It is required even on loopback, because any local user can send datagrams, and a member
 * can run commands on the others. If all nodes are on this host, a missing key is generated.
 * @throws CibError
 */
export function readKey(document: Section, file: string, { nodes }: Configuration): Buffer {
  const [given] = valuesAt(document, 'totem.keyfile');
  const [key] = valuesAt(document, 'totem.key');
  if (given === undefined && key !== undefined) return checkLength(Buffer.from(key), file);
  const keyFile = given ?? defaultKeyFile(file);
  const isLocal = nodes.every(({ address }) => address.startsWith('127.') || address === '::1');
  try {
    return checkLength(readFileSync(keyFile), keyFile);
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

/** Creates the key atomically, so that nodes that start concurrently all use the first one. */
function makeKey(path: string): void {
  const temporary = `${path}.${process.pid}`;
  rmSync(temporary, { force: true });
  writeFileSync(temporary, randomBytes(DEFAULT_KEY_BYTES), { mode: 0o400, flag: 'wx' });
  try {
    linkSync(temporary, path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  } finally {
    rmSync(temporary);
  }
}

function checkLength(key: Buffer, file: string): Buffer {
  if (key.length >= MIN_KEY_BYTES) return key;
  throw invalid(
    file,
    undefined,
    `the key is too short (${key.length} bytes, need ${MIN_KEY_BYTES}): generate one with corosync-keygen`,
  );
}
