import { createHash } from 'node:crypto';

/** An incremental MD5 hash. */
export interface Md5 {
  update(text: string): Md5;
  digest(encoding: 'hex'): string;
}

/**
 * The executable substitutes `build/bun/md5.js`: loading `node:crypto` takes longer than most commands' work, and costs
 * each daemon a megabyte.
 */
export const md5 = (): Md5 => createHash('md5');
