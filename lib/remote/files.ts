/** A copy of some of a host's directory entries and files, for code that looks at them synchronously. */
import { constants } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import type { FileFacts } from '../os/cluster-node.js';
import { shellLine } from '../os/processes/shell-line.js';
import type { ShellReply } from './shell.js';

export interface FileRequest {
  /** Paths whose entries are wanted, by depth. */
  readonly listed: readonly (readonly [depth: number, paths: readonly string[]])[];
  /** Files whose content is wanted. */
  readonly read: readonly string[];
  /** With this glob pattern, those can be directories, and it selects the files two levels deep. */
  readonly name?: string | undefined;
}

const TYPES: Readonly<Record<string, number>> = { f: constants.S_IFREG, d: constants.S_IFDIR, s: constants.S_IFSOCK };

/** Prints the sections that `HostFiles.add` takes, each followed by NUL. The host's tools are GNU's. */
export function filesScript({ listed, read, name }: FileRequest): string {
  const find = (paths: readonly string[], depth: number, flag: string): string =>
    `find ${flag} ${shellLine(paths)} -maxdepth ${depth} ! -path '*\n*'`;
  // A single file is a unit or a script, unless its path is still being typed.
  const wanted = name ? `${find(read, 2, '-L')} -name ${shellLine([name])}` : `${find(read, 0, '-L')} -size -1024k`;
  const facts = `-printf '%y %m %s %T@ %C@ %p\\n'`;
  const links = listed.map(([depth, paths]) => `${find(paths, depth, '-H')} -type l`).join('; ');
  return [
    ...listed.map(([depth, paths]) => `${find(paths, depth, '-L')} ${facts}`),
    `${wanted} ${facts}; printf '\\0'`,
    `links=$(${links || ':'}); printf '%s\\0' "$links"; printf %s "$links" | xargs -r -d '\\n' realpath -m; printf '\\0'`,
    `${wanted} -type f -readable | while IFS= read -r file; do printf '%s\\n' "$file"; base64 -w 0 "$file"; echo; done`,
    `printf '\\0'`,
  ].join('\n');
}

const systemError = (code: 'ENOENT' | 'EACCES', path: string): Error =>
  Object.assign(new Error(`${code}: cannot read '${path}' on the host`), { code, path, syscall: 'open' });

const linesOf = (text: string): string[] => text.split('\n').filter(Boolean);

export class HostFiles {
  private readonly facts = new Map<string, FileFacts>();
  private readonly entries = new Map<string, Set<string>>();
  private readonly targets = new Map<string, string>();
  private readonly contents = new Map<string, Buffer>();
  private readonly denied = new Set<string>();

  /** @returns the sections that follow those of `filesScript` */
  add({ stdout, stderr }: ShellReply): string[] {
    const [facts = '', links = '', targets = '', contents = '', ...rest] = stdout.toString().split('\0');
    for (const line of linesOf(facts)) this.addEntry(line);
    const resolved = linesOf(targets);
    for (const [at, link] of linesOf(links).entries()) this.targets.set(resolve(link), resolved[at] ?? link);
    for (const [, file = '', data = ''] of contents.matchAll(/^(\/.*)\n(.*)\n/gm))
      this.setContent(file, Buffer.from(data, 'base64'));
    for (const [, path = ''] of stderr.matchAll(/^find: '(.*)': Permission denied$/gm)) this.denied.add(resolve(path));
    return rest;
  }

  private addEntry(line: string): void {
    const [type = '', mode = '', size, modified, changed, ...words] = line.split(' ');
    const path = resolve(words.join(' '));
    const siblings = this.entries.get(dirname(path)) ?? new Set();
    this.entries.set(dirname(path), siblings.add(basename(path)));
    // Only a link that leads nowhere has this type.
    if (type === 'l') return;
    this.facts.set(path, {
      mode: (TYPES[type] ?? constants.S_IFCHR) | Number.parseInt(mode, 8),
      size: Number(size),
      mtimeMs: 1000 * Number(modified),
      ctimeMs: 1000 * Number(changed),
    });
  }

  setContent(file: string, content: Buffer): void {
    this.contents.set(resolve(file), content);
  }

  /** Before a directory is read again. */
  forgetContents(directory: string): void {
    for (const name of this.entries.get(resolve(directory)) ?? []) {
      this.facts.delete(resolve(directory, name));
      this.contents.delete(resolve(directory, name));
    }
    this.entries.delete(resolve(directory));
  }

  private isDenied(path: string): boolean {
    return this.denied.has(path) || (path !== '/' && this.isDenied(dirname(path)));
  }

  stat(path: string): FileFacts | undefined {
    const facts = this.facts.get(resolve(path));
    if (!facts && this.isDenied(resolve(path))) throw systemError('EACCES', path);
    return facts;
  }

  list(directory: string): string[] {
    if (this.isDenied(resolve(directory))) throw systemError('EACCES', directory);
    return [...(this.entries.get(resolve(directory)) ?? [])];
  }

  realPath(path: string): string {
    return this.targets.get(resolve(path)) ?? path;
  }

  read(path: string): Buffer {
    const content = this.contents.get(resolve(path));
    if (content) return content;
    throw systemError(this.stat(path) ? 'EACCES' : 'ENOENT', path);
  }
}
