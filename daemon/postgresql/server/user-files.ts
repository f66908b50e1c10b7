/** The user's settings, from the node's files and from the CIB, and a copy of the last ones that loaded. */
import { existsSync, renameSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { listDirectory, readIfReadable } from '../../../lib/os/fs/read.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import { homeOf, type Layout } from '../layout.js';
import { type RunFiles, replace, sinceBoot } from '../run-files.js';
import { include, lines, readerOf } from './configuration.js';
import { type ParsedSettings, parseSettings } from './settings-parameter.js';

const INCLUDE =
  /^[ \t]*(include(?:_if_exists|_dir)?)\b[ \t]*=?[ \t]*(?:'((?:[^'\n]|'')*)'|([^\s#']+))[ \t]*(?:#.*)?\r?$/gim;
/** PostgreSQL's limit. */
const MAX_DEPTH = 10;
/** The cause of an error may lie outside the files, such as a missing locale. */
const RECHECK_MS = 5000;

/** A file's text, with the files that it includes in their places. */
export function flatten(path: string, depth = 0): string {
  const text = depth > MAX_DEPTH ? undefined : readIfReadable(path);
  if (text === undefined) return `# ${path} is unreadable\n`;
  return text.replaceAll(INCLUDE, (_, directive: string, quoted: string | undefined, bare: string) => {
    const target = resolve(dirname(path), quoted?.replaceAll("''", "'") ?? bare);
    if (directive.toLowerCase() !== 'include_dir') return flatten(target, depth + 1);
    if (!existsSync(target)) return `# ${target} is missing`;
    const names = listDirectory(target).filter((name) => /^[^.].*\.conf$/.test(name));
    return names.map((name) => flatten(join(target, name), depth + 1)).join('\n');
  });
}

/** @returns PostgreSQL's first complaint, with its file and line */
const errorIn = (layout: Layout, config: string): Promise<string | undefined> =>
  readerOf(
    layout,
    config,
  )('port').then(
    () => undefined,
    ({ message }: Error) => /(?:LOG|FATAL|ERROR): +(.*?)(?= \S+ \S+ \S+ \[\d+\]|$)/.exec(message)?.[1] ?? message,
  );

export class UserFiles {
  /** The lines from the CIB that have last loaded. */
  applied = '';
  private parsed: ParsedSettings = { values: {} };
  /** The user's postgresql.conf, or a file that adds the settings of the CIB to it. */
  private source: string;
  /** Why the user's files do not load. */
  private error: string | undefined;
  private checked = { key: '', at: 0 };
  private readonly auto: string;
  private readonly rejected: string;
  private readonly copies: { readonly config: string; readonly auto: string };

  constructor(
    private readonly layout: Layout,
    private readonly files: RunFiles,
  ) {
    this.source = layout.config;
    this.auto = join(layout.datadir, 'postgresql.auto.conf');
    this.rejected = join(homeOf(layout), 'rejected.auto.conf');
    this.copies = { config: join(homeOf(layout), 'loaded.conf'), auto: join(homeOf(layout), 'loaded.auto.conf') };
  }

  /** The file that a server gets. */
  get path(): string {
    return this.error !== undefined && existsSync(this.copies.config) ? this.copies.config : this.source;
  }

  /** Why a server could neither start nor load new settings. */
  get obstacle(): string | undefined {
    return this.error !== undefined && this.path === this.source ? this.warnings()[0] : undefined;
  }

  warnings(): string[] {
    const instead = this.path === this.source ? '' : ', so the last one that did is in use';
    const { values, ignored } = this.parsed;
    const altered = (readIfReadable(this.auto) ?? '').toLowerCase().match(/^[\w.]+/gm) ?? [];
    const overridden = altered.filter((name) => Object.hasOwn(values, name)).join(', ');
    return [
      ...(this.error === undefined ? [] : [`the configuration does not load${instead}: ${this.error}`]),
      ...(existsSync(this.rejected) ? [`postgresql.auto.conf did not load, and is now ${this.rejected}`] : []),
      ...(ignored ? [ignored] : []),
      ...(overridden ? [`ALTER SYSTEM overrides the parameter settings: reset ${overridden}`] : []),
    ];
  }

  private read = (): [config: string, auto: string] => [flatten(this.source), readIfReadable(this.auto) ?? ''];

  /** @returns the lines that the CIB adds */
  private compose(): string {
    this.parsed = parseSettings(this.files.parameters().settings);
    const added = lines(this.parsed.values).join('\n');
    this.source = added ? join(this.files.own, 'settings-parameter.conf') : this.layout.config;
    const text = `${include(this.layout.config)}\n${added}\n`;
    if (added && readIfReadable(this.source) !== text) replace(this.source, text);
    return added;
  }

  /** Lets PostgreSQL judge the files, if they have changed. */
  async check(): Promise<void> {
    const added = this.compose();
    const [config, auto] = this.read();
    const keyOf = (texts: readonly string[]): string => JSON.stringify([texts, this.parsed.error]);
    const key = keyOf([config, auto]);
    if (key === this.checked.key && (this.error === undefined || sinceBoot() < this.checked.at + RECHECK_MS)) return;
    this.error = this.parsed.error ?? (await errorIn(this.layout, this.source));
    // The verdict may be about a later edit.
    if (key !== keyOf(this.read())) return;
    this.checked = { key, at: sinceBoot() };
    if (this.error !== undefined) return;
    this.applied = added;
    try {
      if (readIfReadable(this.copies.config) !== config) writeDurably(this.copies.config, config, 0o600);
      if (readIfReadable(this.copies.auto) !== auto) writeDurably(this.copies.auto, auto, 0o600);
    } catch (error) {
      // The earlier copy stays.
      if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
    }
  }

  /** A server always reads postgresql.auto.conf, so one that does not load must make way for the last that did. */
  async makeLoadable(): Promise<void> {
    const loaded = readIfReadable(this.copies.auto);
    if (this.error === undefined || loaded === undefined || loaded === readIfReadable(this.auto)) return;
    if ((await errorIn(this.layout, this.path)) === undefined) return;
    rmSync(this.rejected, { force: true });
    renameSync(this.auto, this.rejected);
    writeDurably(this.auto, loaded, 0o600);
  }
}
