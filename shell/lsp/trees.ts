/**
 * Decides which directories make one configuration. A directory joins the nearest one above it that has `*.crm` files,
 * unless its saved files look like those of another cluster. An instance caches what it has read.
 */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { tryOrUndefined } from '../../cib/result/error.js';
import { readIfReadable } from '../../lib/os/fs/read.js';
import { guessHead } from '../source/entries.js';
import { isExcerptDirectory } from '../source/excerpt-context.js';
import { identityOf, MAX_DEPTH, sourcesBelow, sourcesIn } from '../source/paths.js';
import { splitStatements } from '../syntax/read.js';

/** A configuration has each of these in one directory. */
const CLUSTER_WIDE = [
  /^node\s/i,
  /^property\s.*\bcluster-name=/i,
  /^property\s.*\b(?:stonith|fencing)-enabled=/i,
  /^primitive\s+\S+\s+["']?stonith:/i,
];

/** The id of an object that a directory defines, or a cluster-wide statement that it has. */
type Mark = string | RegExp;

export const isWithin = (path: string, directory: string): boolean => `${path}/`.startsWith(join(directory, '/'));

export const savedIn = (directory: string): string[] => tryOrUndefined(() => sourcesIn(directory)) ?? [];

function cached<T>(compute: (directory: string) => T): (directory: string) => T {
  const known = new Map<string, T>();
  return (directory) => {
    if (!known.has(directory)) known.set(directory, compute(directory));
    return known.get(directory) as T;
  };
}

export class Trees {
  /**
   * @param folders the editor's workspace folders
   * @param shared directories whose subdirectories are unrelated, such as the user's home
   */
  constructor(
    private readonly folders: readonly string[],
    private readonly shared: readonly string[],
  ) {}

  readonly rootOf = cached((directory): string => {
    const parent = this.parentOf(directory);
    return parent === undefined || this.isOtherCluster(directory, parent) ? directory : this.rootOf(parent);
  });

  directoriesOf(root: string): string[] {
    return this.subtree(root).filter((each) => this.rootOf(each) === root);
  }

  /** The directories above and below a configuration that are not part of it, and have no such object of their own. */
  mayShare(root: string, id: string): string[] {
    const parent = this.parentOf(root);
    const roots = new Set([...(parent === undefined ? [] : [parent]), ...this.subtree(root)].map(this.rootOf));
    roots.delete(root);
    return [...roots]
      .map((each) => this.directoriesOf(each))
      .filter((directories) => !directories.flatMap(this.marksOf).includes(id))
      .flat();
  }

  private isTop(directory: string): boolean {
    return this.folders.includes(directory) || existsSync(join(directory, '.git')) || isExcerptDirectory(directory);
  }

  /** Only inside a workspace folder or a repository may directories without sources lie between the two. */
  private readonly parentOf = cached((directory): string | undefined => {
    const above: string[] = [];
    let top = directory;
    while (!this.isTop(top) && ![top, ...this.shared].includes(dirname(top))) above.push((top = dirname(top)));
    const parent = above.slice(0, this.isTop(top) ? MAX_DEPTH : 1).find((each) => savedIn(each).length > 0);
    return parent === undefined || directory.includes('/.', parent.length) ? undefined : parent;
  });

  private readonly childrenOf = cached((directory): string[] => {
    const below = this.shared.includes(directory) ? [] : sourcesBelow(directory).map((file) => dirname(file));
    return [...new Set(below)].filter((each) => this.parentOf(each) === directory && !isLoop(each, directory));
  });

  private subtree(directory: string): string[] {
    return [directory, ...this.childrenOf(directory).flatMap((each) => this.subtree(each))];
  }

  /** An object that the parent defines too is more likely a mistake, which the diagnosis should report. */
  private isOtherCluster(directory: string, parent: string): boolean {
    const own = new Set(this.subtree(directory).flatMap(this.marksOf));
    const siblings = this.childrenOf(parent).flatMap((each) => (each === directory ? [] : this.subtree(each)));
    const inherited = this.marksOf(parent).filter((mark) => mark instanceof RegExp);
    return [...inherited, ...siblings.flatMap(this.marksOf)].some((mark) => own.has(mark));
  }

  private readonly marksOf = cached((directory): Mark[] =>
    savedIn(directory)
      .flatMap((file) => tryOrUndefined(() => splitStatements({ text: readIfReadable(file) ?? '' })) ?? [])
      .flatMap((statement) => {
        const { kind, ids } = guessHead(statement);
        const defined = kind && kind.defaultId === undefined ? ids : [];
        return [...defined, ...CLUSTER_WIDE.filter((pattern) => pattern.test(statement.line.text))];
      }),
  );
}

/** Whether a symbolic link leads back up. */
const isLoop = (child: string, parent: string): boolean => isWithin(identityOf(parent), identityOf(child));
