/** Some mistakes show only at a start. A server then gets the values with which the last one ran. */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { readIfReadable } from '../../../lib/os/fs/read.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import { homeOf, type Layout } from '../layout.js';
import { type RunFiles, readJson, replace } from '../run-files.js';
import type { Query } from './session.js';

type Values = Readonly<Record<string, string>>;

/** They go on a command line, so none may hold a secret. */
const START_SETTINGS = `SELECT name, setting FROM pg_settings
  WHERE (context = 'postmaster' OR context = 'sighup' AND name ~ '^ssl' AND name !~ 'passphrase')
    AND source <> 'override' AND category <> 'File Locations' AND name !~ '[.]|^recovery_target|_command$'`;
const ACCESS_ERROR = 'SELECT line_number AS line, error FROM pg_hba_file_rules WHERE error IS NOT NULL LIMIT 1';

export class Fallback {
  private readonly settingsFile: string;
  private readonly accessFile: string;
  /** Why the running server has a fallback. */
  private readonly causeFile: string;
  private seen: { pid?: number; access?: string | undefined } = {};
  private accessError: string | undefined;

  constructor(layout: Layout, files: RunFiles) {
    this.settingsFile = join(homeOf(layout), 'started.json');
    this.accessFile = join(homeOf(layout), 'loaded.hba.conf');
    this.causeFile = join(files.own, 'fallback');
  }

  /** Keeps what works on a running server. */
  async learn(pid: number, accessFile: string, query: Query): Promise<void> {
    const keep = (path: string, text: string): void => {
      if (readIfReadable(path) !== text) writeDurably(path, text, 0o600);
    };
    const before = this.seen;
    const access = readIfReadable(accessFile);
    if (pid !== before.pid) {
      const rows = await query<{ name: string; setting: string }>(START_SETTINGS);
      keep(this.settingsFile, JSON.stringify(Object.fromEntries(rows.map(({ name, setting }) => [name, setting]))));
    }
    if (access !== before.access && access !== undefined) {
      const [found] = await query<{ line: number; error: string }>(ACCESS_ERROR);
      this.accessError = found && `${accessFile} does not load: ${found.error} in line ${found.line}`;
      if (!found && access === readIfReadable(accessFile)) keep(this.accessFile, access);
    }
    this.seen = { pid, access };
  }

  /** The values for each try of a launch. A log does not tell which is needed: it may be translated, or elsewhere. */
  choices(): Values[] {
    const access: Values | undefined = existsSync(this.accessFile) ? { hba_file: this.accessFile } : undefined;
    const settings = readJson<Values>(this.settingsFile);
    const both = access && settings && { ...access, ...settings };
    return [{}, access, settings, both].filter((values) => values !== undefined);
  }

  /** @param error why the server has not started without a fallback */
  note = (error: string | undefined): void => replace(this.causeFile, error ?? 'see its log');

  /** Call it before a launch. */
  clear = (): void => rmSync(this.causeFile, { force: true });

  warnings(): string[] {
    const cause = readIfReadable(this.causeFile);
    const instead = 'the server did not start with its configuration, and has the last working one until its restart';
    return [...(cause === undefined ? [] : [`${instead}: ${cause}`]), ...(this.accessError ? [this.accessError] : [])];
  }
}
