import { inFile } from '../../../cib/result/error.js';
import { decodeText } from '../../../cib/xml/decode.js';
import { checkXmlLimits } from '../../../cib/xml/limits.js';
import { readWhole } from './read.js';

/** As a path it stands for standard input. */
export const STANDARD_INPUT = '-';

/** How a file is packed, by what its name ends in and by what it begins with. */
const PACKINGS = {
  gzip: { suffix: '.gz', magic: [0x1f, 0x8b] },
  bzip2: { suffix: '.bz2', magic: [0x42, 0x5a, 0x68] },
  xz: { suffix: '.xz', magic: [0xfd, 0x37, 0x7a, 0x58, 0x5a, 0] },
  zstd: { suffix: '.zst', magic: [0x28, 0xb5, 0x2f, 0xfd] },
} as const;

export type Packing = keyof typeof PACKINGS;
const NAMES = Object.keys(PACKINGS) as Packing[];

/**
 * The text of a file or of standard input: unpacked if it is packed, whatever its name, and decoded
 * from the encoding that it declares.
 * @throws system errors; CibError `compression`, `EILSEQ`, `EFBIG`
 */
export async function readText(path: string): Promise<string> {
  return unpackedText(readWhole(path === STANDARD_INPUT ? 0 : path), path);
}

/** The same for a file's content. @param path for messages */
export async function unpackedText(bytes: Uint8Array, path: string): Promise<string> {
  const packing = NAMES.find((name) => PACKINGS[name].magic.every((byte, index) => bytes[index] === byte));
  const decode = (content: Uint8Array) => inFile(path, () => withinLimits(decodeText(content)));
  if (packing === undefined) return decode(bytes);
  // Loaded late: starting processes is a large module, and few files are packed.
  const { unpack } = await import('./packing.js');
  return decode(unpack(packing, bytes, path));
}

function withinLimits(text: string): string {
  if (text.trimStart().startsWith('<')) checkXmlLimits(text);
  return text;
}

/** What a file of that name is to hold for a text: packed if the name says so. @throws CibError `compression` */
export async function compressed(text: string, path: string): Promise<string | Uint8Array> {
  const packing = NAMES.find((name) => path.endsWith(PACKINGS[name].suffix));
  if (packing === undefined) return text;
  const { pack } = await import('./packing.js');
  return pack(packing, Buffer.from(text), path);
}
