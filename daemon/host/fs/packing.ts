import { spawnSync } from 'node:child_process';
import { gunzipSync, gzipSync } from 'node:zlib';
import { CibError } from '../../../cib/result/error.js';
import type { Packing } from './text.js';

/** No CIB is larger; what a few packed bytes unpack to has no end. */
const MOST = 512 * 1024 * 1024;

/** @param path for messages @throws CibError `compression` */
export const unpack = (packing: Packing, input: Uint8Array, path: string): Uint8Array =>
  packing === 'gzip' ? unzip(input, path) : run(packing, '-dc', input, path);

/** @param path for messages @throws CibError `compression` */
export const pack = (packing: Packing, input: Uint8Array, path: string): Uint8Array =>
  packing === 'gzip' ? gzipSync(input) : run(packing, '-c', input, path);

function unzip(input: Uint8Array, path: string): Uint8Array {
  try {
    return gunzipSync(input, { maxOutputLength: MOST });
  } catch (error) {
    throw new CibError('compression', `gzip: ${(error as Error).message}`, { file: path });
  }
}

/** Node does not know the other formats, so their commands do the work. */
function run(program: string, option: string, input: Uint8Array, path: string): Uint8Array {
  const { error, status, stdout, stderr } = spawnSync(program, [option], { input, maxBuffer: MOST });
  if (error) throw new CibError('compression', `cannot run ${program} for ${path}: ${error.message}`, { file: path });
  if (status !== 0) throw new CibError('compression', stderr.toString().trim(), { file: path });
  return stdout;
}
