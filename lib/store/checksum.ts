import { crc32 } from 'node:zlib';

/** CRC-32, as in zip and Ethernet. The executable is built with `build/bun/checksum.js` instead of this file. */
export const checksum: (data: Buffer) => number = crc32;
