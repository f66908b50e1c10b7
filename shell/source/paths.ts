/** The files that a list of paths stands for. */
import { readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { CibError, onFile, tryOrUndefined } from '../../cib/result/error.js';
import { listDirectory } from '../../lib/os/fs/read.js';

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

const subdirectoriesOf = (directory: string): string[] =>
  listDirectory(directory)
    .filter((name) => !name.startsWith('.'))
    .map((name) => join(directory, name))
    .filter(isDirectory);

/**
 * Each file once, and sorted, so that the order of the arguments has no effect.
 * @throws CibError for a directory without such files, or with a subdirectory whose files would be left out
 */
export function sourceFiles(paths: readonly string[]): string[] {
  const named = new Set(paths.map(identityOf));
  const files = paths.flatMap((path) => {
    const found = isDirectory(path) ? sourcesIn(path) : [path];
    const skipped = isDirectory(path)
      ? subdirectoriesOf(path).find(
          (each) => !named.has(identityOf(each)) && tryOrUndefined(() => sourcesIn(each))?.length,
        )
      : undefined;
    if (skipped !== undefined)
      throw new CibError(
        'EINVAL',
        `${skipped} has *.crm files too: name it as well, or name only ${join(path, '*.crm')}`,
      );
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
