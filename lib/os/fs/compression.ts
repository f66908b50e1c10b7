import { spawnSync } from 'node:child_process';
import { gunzipSync, gzipSync } from 'node:zlib';
import { CibError } from '../../../cib/result/error.js';
import { MAX_INPUT_BYTES, MIB, tooLarge } from './read.js';
import type { CompressionFormat } from './text.js';

/**
 * Decompressed output is limited to this size or MAX_RATIO times the input, whichever is larger. Decompressing more
 * would take seconds.
 */
const MIN_OUTPUT_BYTES = 32 * MIB;
const MAX_RATIO = 1000;

/**
 * @param path for messages
 * @throws CibError `compression`, `EFBIG`
 */
export function decompress(format: CompressionFormat, input: Uint8Array, path: string): Uint8Array {
  const limit = Math.min(MAX_INPUT_BYTES, Math.max(MIN_OUTPUT_BYTES, input.length * MAX_RATIO));
  return format === 'gzip' ? unzip(input, path, limit) : run(format, '-dc', input, path, limit);
}

/**
 * @param path for messages
 * @throws CibError `compression`
 */
export const compress = (format: CompressionFormat, input: Uint8Array, path: string): Uint8Array =>
  format === 'gzip' ? gzipSync(input) : run(format, '-c', input, path, MAX_INPUT_BYTES);

const codeOf = (error: unknown): string | undefined => (error as NodeJS.ErrnoException | undefined)?.code;

function unzip(input: Uint8Array, path: string, limit: number): Uint8Array {
  try {
    return gunzipSync(input, { maxOutputLength: limit });
  } catch (error) {
    if (codeOf(error) === 'ERR_BUFFER_TOO_LARGE') throw tooLarge(`${path} (decompressed)`, limit);
    throw new CibError('compression', `gzip: ${(error as Error).message}`, { file: path });
  }
}

/** Formats that Node does not support need an external program. */
function run(program: string, option: string, input: Uint8Array, path: string, limit: number): Uint8Array {
  const { error, status, stdout, stderr } = spawnSync(program, [option], { input, maxBuffer: limit });
  if (codeOf(error) === 'ENOBUFS') throw tooLarge(`${path} (decompressed)`, limit);
  if (error) throw new CibError('compression', `cannot run ${program} for ${path}: ${error.message}`, { file: path });
  if (status !== 0) throw new CibError('compression', stderr.toString().trim(), { file: path });
  return stdout;
}
