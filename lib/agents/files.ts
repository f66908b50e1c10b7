import { nodeEntries } from '../os/node-files.js';

/** Sorted, without hidden files. */
export const entries = (directory: string): string[] => nodeEntries(directory).filter((name) => !name.startsWith('.'));
