/** `lib/store/checksum.ts` without `node:zlib`, which takes 1.7 MB to load. */
export const checksum = (data) => Bun.hash.crc32(data);
