/** The user's WAL archive: the timelines that it has, and the segments that a former primary owes it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listDirectory } from '../../../lib/os/fs/read.js';
import { syncDirectory, writeDurably } from '../../../lib/os/fs/write.js';
import { homeOf, type Layout } from '../layout.js';
import { sinceBoot } from '../run-files.js';
import { environmentOf } from './environment.js';
import type { SettingReader } from './limits.js';
import { ServerLog } from './log.js';
import { signal } from './processes.js';
import { copyDurably, directoryOf, historyName, newestTimeline } from './wal.js';

const HISTORY_TIMEOUT_MS = 5000;
const ARCHIVE_TIMEOUT_MS = 300_000;
const RETRY_MS = 5000;
const STATUS = 'archive_status';

/**
 * Runs archive_command or restore_command as a server does. Its messages go only to the log, since they can contain any
 * of the backup tool's passwords.
 * @returns why it has failed
 */
async function runCommand(layout: Layout, command: string, name: string, path: string, timeoutMs: number) {
  const { datadir } = layout;
  const values: Record<string, string> = { '%f': name, '%p': path, '%r': '0'.repeat(24), '%%': '%' };
  const script = command.replaceAll(/%[fpr%]/g, (key) => values[key] ?? key);
  const env = { ...environmentOf(layout), PGDATA: datadir };
  const log = new ServerLog(layout);
  const child = log.withDescriptor((output) =>
    spawn('/bin/sh', ['-c', script], { cwd: datadir, env, stdio: ['ignore', 'ignore', output], detached: true }),
  );
  const timer = setTimeout(() => child.pid && signal(-child.pid, 'SIGKILL'), timeoutMs);
  const [status] = await once(child, 'exit').finally(() => clearTimeout(timer));
  if (status === 0) return undefined;
  return `${status === null ? 'timed out' : `failed with exit status ${status}`}: see ${log.path}`;
}

/** The timelines after the node's newest that the archive has, as far as it answers in time. */
export async function archivedTimelines(layout: Layout, configured: SettingReader): Promise<number[]> {
  const command = await configured('restore_command').catch(() => '');
  // A standby would archive the reservation in the place of the real file.
  if (!command || (await configured('archive_mode')) === 'always') return [];
  const target = join(homeOf(layout), 'history');
  const deadline = sinceBoot() + HISTORY_TIMEOUT_MS;
  const found: number[] = [];
  for (let timeline = newestTimeline(layout) + 1; sinceBoot() < deadline; timeline++) {
    rmSync(target, { force: true });
    const error = await runCommand(layout, command, historyName(timeline), target, deadline - sinceBoot());
    if (error !== undefined || !existsSync(target)) break;
    found.push(timeline);
  }
  return found;
}

const LOST = '.lost';

const range = (names: string[]): string => [...new Set([names[0], names.at(-1)])].join(' to ').replaceAll(LOST, '');

/** A standby would discard the files that it had not archived as a primary. */
export class Backlog {
  private readonly directory: string;
  private isRunning = false;
  private failed: { readonly error: string; readonly at: number } | undefined;

  constructor(private readonly layout: Layout) {
    this.directory = join(homeOf(layout), 'unarchived');
  }

  /**
   * Takes them over from a stopped server.
   * @param hasRoom whether another one may be copied. Otherwise only its name is kept
   */
  async takeOver(configured: SettingReader, hasRoom: () => boolean): Promise<void> {
    const status = this.statusDirectory();
    const names = this.ready();
    if (names.length === 0 || (await configured('archive_mode')) !== 'on') return;
    mkdirSync(this.directory, { recursive: true });
    syncDirectory(homeOf(this.layout));
    for (const name of names) {
      if (!hasRoom()) {
        writeDurably(join(this.directory, name + LOST), '');
        continue;
      }
      const temporary = join(homeOf(this.layout), 'segment');
      await copyDurably(join(directoryOf(this.layout), name), temporary);
      renameSync(temporary, join(this.directory, name));
      syncDirectory(this.directory);
      // If the server becomes a primary again, it must not archive the file a second time.
      renameSync(join(status, `${name}.ready`), join(status, `${name}.done`));
    }
    syncDirectory(status);
  }

  private statusDirectory = (): string => join(directoryOf(this.layout), STATUS);

  /** The files that the server has marked for its archiver. */
  private ready(): string[] {
    const marks = new Set(listDirectory(this.statusDirectory()));
    return listDirectory(directoryOf(this.layout)).filter((name) => marks.has(`${name}.ready`));
  }

  private files = (isLost: boolean): string[] =>
    listDirectory(this.directory).filter((name) => name !== STATUS && name.endsWith(LOST) === isLost);

  /** Archives them in the background. */
  drain(configured: SettingReader): void {
    if (this.isRunning || sinceBoot() < (this.failed?.at ?? -RETRY_MS) + RETRY_MS || this.files(false).length === 0)
      return;
    this.isRunning = true;
    this.archive(configured)
      .then(
        () => (this.failed = undefined),
        ({ message }: Error) => (this.failed = { error: message, at: sinceBoot() }),
      )
      .finally(() => (this.isRunning = false));
  }

  private async archive(configured: SettingReader): Promise<void> {
    const command = await configured('archive_command');
    if (['', '(disabled)'].includes(command))
      throw new Error('archive_command is not set, and the agent cannot use archive_library');
    // Tools such as pgBackRest look for the marks beside the file, as in pg_wal.
    const marks = join(this.directory, STATUS);
    rmSync(marks, { recursive: true, force: true });
    mkdirSync(marks);
    const names = this.files(false);
    for (const name of names) writeFileSync(join(marks, `${name}.ready`), '');
    for (const name of names) {
      const path = join(this.directory, name);
      const error = await runCommand(this.layout, command, name, path, ARCHIVE_TIMEOUT_MS);
      if (error !== undefined) throw new Error(`archive_command ${error}`);
      rmSync(join(marks, `${name}.ready`), { force: true });
      rmSync(path);
      syncDirectory(this.directory);
    }
    // 0.10.0 would take the directory for a segment.
    rmSync(marks, { recursive: true });
  }

  /** While the resource is stopped here, nothing archives them. */
  gapWhileStopped(wasPrimary: boolean): string | undefined {
    const owed = [...this.files(false), ...(wasPrimary ? this.ready() : [])];
    return owed.length > 0 ? `the archive lacks ${range(owed)} until the resource runs on this node again` : undefined;
  }

  warnings(): string[] {
    const waiting = this.files(false);
    const lost = this.files(true);
    const cause = this.failed ? `: ${this.failed.error}` : '';
    return [
      ...(waiting.length > 0 ? [`the archive lacks ${range(waiting)}, kept in ${this.directory}${cause}`] : []),
      ...(lost.length > 0
        ? [`the archive may lack ${range(lost)} for good: take a new backup, and delete ${this.directory}/*${LOST}`]
        : []),
    ];
  }
}
