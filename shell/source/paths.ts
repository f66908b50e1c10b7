/** The files that a list of paths stands for. */
import { readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { CibError, onFile, tryOrUndefined } from '../../cib/result/error.js';
import { isDirectory } from '../../lib/os/fs/kinds.js';
import { listDirectory } from '../../lib/os/fs/read.js';

/** Editors leave hidden files. */
export const isSourceName = (path: string): boolean => path.endsWith('.crm') && !basename(path).startsWith('.');

/** The `*.crm` files of a directory, without those of its subdirectories. */
export const sourcesIn = (directory: string): string[] =>
  onFile(directory, () => readdirSync(directory))
    .filter(isSourceName)
    .map((name) => join(directory, name))
    .filter((file) => !isDirectory(file))
    .sort();

/** Bounds the search below a directory such as the user's home. */
export const MAX_DEPTH = 4;

/** The `*.crm` files in the subdirectories of a directory. */
export const sourcesBelow = (directory: string, depth = MAX_DEPTH): string[] =>
  (depth === 0 ? [] : listDirectory(directory))
    .filter((name) => !name.startsWith('.'))
    .map((name) => join(directory, name))
    .filter(isDirectory)
    .flatMap((each) => [...(tryOrUndefined(() => sourcesIn(each)) ?? []), ...sourcesBelow(each, depth - 1)]);

/**
 * Each file once, and sorted, so that the order of the arguments has no effect.
 * @throws CibError for a directory without such files, or with one in a subdirectory that would be left out
 */
export function sourceFiles(paths: readonly string[]): string[] {
  const found = paths.flatMap((path) => (isDirectory(path) ? sourcesIn(path) : [path]));
  const files = new Map(found.sort().map((file) => [identityOf(file), file]));
  for (const directory of paths.filter(isDirectory)) {
    const below = sourcesBelow(directory);
    const skipped = below.find((file) => !files.has(identityOf(file)));
    if (skipped !== undefined) {
      const advice = `name it as well, or name only ${join(directory, '*.crm')}`;
      throw new CibError('EINVAL', `${dirname(skipped)} has *.crm files too: ${advice}`);
    }
    if (below.length + sourcesIn(directory).length === 0)
      throw new CibError('ENOENT', `${directory} has no *.crm files`);
  }
  return [...files.values()];
}

/** Whoever reads a missing file reports it. */
export function identityOf(file: string): string {
  try {
    return realpathSync(file);
  } catch {
    return file;
  }
}
