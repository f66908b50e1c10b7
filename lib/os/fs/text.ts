import { inFile } from '../../../cib/result/error.js';
import { decodeText, encodingOf } from '../../../cib/xml/decode.js';
import { checkXmlLimits } from '../../../cib/xml/limits.js';
import { readWhole } from './read.js';

/** The path that means standard input. */
export const STANDARD_INPUT = '-';

/** The file name suffix and magic number of each compression format. */
const FORMATS = {
  gzip: { suffix: '.gz', magic: [0x1f, 0x8b] },
  bzip2: { suffix: '.bz2', magic: [0x42, 0x5a, 0x68] },
  xz: { suffix: '.xz', magic: [0xfd, 0x37, 0x7a, 0x58, 0x5a, 0] },
  zstd: { suffix: '.zst', magic: [0x28, 0xb5, 0x2f, 0xfd] },
} as const;

export type CompressionFormat = keyof typeof FORMATS;
const NAMES = Object.keys(FORMATS) as CompressionFormat[];

/**
 * Reads a file or standard input. Compression is detected by content, and a declared encoding is honoured.
 * @throws system errors; CibError `compression`, `EILSEQ`, `EFBIG`
 */
export async function readText(path: string): Promise<string> {
  return decodeContent(readWhole(path === STANDARD_INPUT ? 0 : path), path);
}

/**
 * Like `readText`, for a file that is never compressed.
 * @throws system errors; CibError `EILSEQ`, `EFBIG`
 */
export const readPlainText = (path: string): string => inFile(path, () => decodeText(readWhole(path)));

const compressionOf = (bytes: Uint8Array): CompressionFormat | undefined =>
  NAMES.find((name) => FORMATS[name].magic.every((byte, index) => bytes[index] === byte));

/** Whether content that starts with this line is uncompressed UTF-8, whose lines can be decoded one by one. */
export const isPlainText = (start: Uint8Array): boolean =>
  compressionOf(start) === undefined && encodingOf(start) === 'utf-8';

/**
 * Like `readText`, for content that is already in memory.
 * @param path for error messages
 */
export async function decodeContent(bytes: Uint8Array, path: string): Promise<string> {
  const format = compressionOf(bytes);
  const decode = (content: Uint8Array) => inFile(path, () => withinLimits(decodeText(content)));
  if (format === undefined) return decode(bytes);
  // Imported lazily: `node:child_process` is slow to load, and few files are compressed.
  const { decompress } = await import('./compression.js');
  return decode(decompress(format, bytes, path));
}

function withinLimits(text: string): string {
  if (text.trimStart().startsWith('<')) checkXmlLimits(text);
  return text;
}

/**
 * Compresses a text if the path has a compression suffix.
 * @throws CibError `compression`
 */
export async function compressed(text: string, path: string): Promise<string | Uint8Array> {
  const format = NAMES.find((name) => path.endsWith(FORMATS[name].suffix));
  if (format === undefined) return text;
  const { compress } = await import('./compression.js');
  return compress(format, Buffer.from(text), path);
}
