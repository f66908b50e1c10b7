import { listDirectory } from '../os/fs/read.js';

/** Sorted, without hidden files. */
export const entries = (directory: string): string[] =>
  listDirectory(directory).filter((name) => !name.startsWith('.'));
