/** The files that a list of paths stands for. */
import { readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { CibError, onFile } from '../../cib/result/error.js';

export const isDirectory = (path: string): boolean => {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
};

/** Editors leave hidden files. */
export const isSourceName = (path: string): boolean => path.endsWith('.crm') && !basename(path).startsWith('.');

/** The `*.crm` files of a directory, without those of its subdirectories. */
export const sourcesIn = (directory: string): string[] =>
  onFile(directory, () => readdirSync(directory))
    .filter(isSourceName)
    .map((name) => join(directory, name))
    .filter((file) => !isDirectory(file))
    .sort();

/**
 * Each file once, and sorted, so that the order of the arguments has no effect.
 * @throws CibError `ENOENT` for a directory without such files
 */
export function sourceFiles(paths: readonly string[]): string[] {
  const files = paths.flatMap((path) => {
    const found = isDirectory(path) ? sourcesIn(path) : [path];
    if (found.length === 0) throw new CibError('ENOENT', `${path} has no *.crm files`);
    return found;
  });
  return [...new Map(files.sort().map((file) => [identityOf(file), file])).values()];
}

/** Whoever reads a missing file reports it. */
function identityOf(file: string): string {
  try {
    return realpathSync(file);
  } catch {
    return file;
  }
}
