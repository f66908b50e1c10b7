/** `cib/digest/md5.ts` on Bun's hasher. */
export const md5 = () => new Bun.CryptoHasher('md5');
