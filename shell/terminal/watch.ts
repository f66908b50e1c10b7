/** Runs a command again whenever the cluster changes, and shows its latest output. */

import { spawnSync } from 'node:child_process';
import { CibError } from '../../cib/result/error.js';
import { clockTextOf } from '../../cib/time/text.js';
import { Changes } from '../../lib/clients/cib/changes.js';
import type { LiveClient } from '../../lib/clients/cib/client.js';
import { pendingTrial } from '../../lib/clients/cib/trial.js';
import { MAX_INPUT_BYTES, tooLarge } from '../../lib/os/fs/read.js';
import { printable } from '../../lib/os/logging/printable.js';
import { queryingCluster } from '../connection.js';
import { type Console, redirected } from '../console.js';
import { onlyReports } from '../effect.js';
import type { Session } from '../session.js';
import { effectOfLine, targetOf } from '../target.js';
import { Editor } from './editor/editor.js';
import { clipped } from './editor/width.js';
import { outputFor, type Pipeline, pipelineOf } from './pipeline.js';
import { runRouted } from './route.js';
import { Viewport } from './viewport.js';

/** The minimum interval between runs, which coalesces bursts of changes. */
const MIN_PAUSE_MS = 250;
/** The polling interval for a CIB file, for an ACL-restricted user, and during a rollback countdown. */
const POLL_MS = 2000;
/** The refresh interval when subscribed to changes, which keeps time-dependent output current. */
const IDLE_MS = 30_000;

const inverse = (text: string): string => `\u001b[7m${text}\u001b[0m`;

/** @throws CibError unless the line is a read-only command */
export async function watch(session: Session, line: string): Promise<void> {
  const pipeline = await pipelineOf(session, line);
  const target = await targetOf(pipeline.route.level, pipeline.route.line);
  if (!target.command) {
    if (target.words.length === 0) throw new CibError('EINVAL', `${line} is a level: expected a command`);
    throw new CibError('EINVAL', `unknown or ambiguous command '${target.words[0]?.text}'`);
  }
  if (!onlyReports(effectOfLine(session, target)))
    throw new CibError('EINVAL', `cannot repeat '${line}': expected a command that only reports`);
  const editor = session.editor ?? new Editor(process.stdin, process.stdout, session.env);
  const events = new Events(session);
  try {
    await events.connect();
    const viewport = new Viewport(() => editor.size, session.console.color ? inverse : (text) => text);
    let heading = '';
    const update = async (): Promise<void> => {
      viewport.update(await outputOf(session, pipeline));
      heading = `${clockTextOf(session.now())}  q quits  watch ${printable(line)}`;
    };
    await update();
    const rows = (): string[] => [clipped(heading, editor.size.columns - 1), ...viewport.frame()];
    const stopped = editor.display(rows, (key) => viewport.press(key)).then(() => events.stop());
    try {
      while (await events.next()) {
        await update();
        editor.refresh();
      }
    } finally {
      editor.endDisplay();
      await stopped;
    }
  } finally {
    await events.close();
    if (editor !== session.editor) editor.close();
  }
}

/** Everything that one run prints. */
async function outputOf(session: Session, { route, program }: Pipeline): Promise<string> {
  let text = '';
  const append = (more: string): string => (text += more);
  const { paint, color, rows = 0 } = session.console;
  const console: Console = { out: append, err: append, paint, color, rows };
  const run = () => runRouted(session, route);
  if (!session.openWorkspace?.isChanged) session.dropWorkspace();
  if (program === undefined) await redirected(console, run);
  else {
    const { text: input } = await redirected(console, () => outputFor(session, program, run));
    const { stdout, stderr, error } = spawnSync('/bin/sh', ['-c', program], { input, maxBuffer: MAX_INPUT_BYTES });
    if ((error as NodeJS.ErrnoException | undefined)?.code === 'ENOBUFS') throw tooLarge(program);
    append(`${stdout}${stderr}`);
  }
  return text;
}

/** CIB change notifications, on a separate connection that reconnects. */
class Events {
  private source: { readonly client: LiveClient; readonly changes: Changes } | undefined;
  private readonly stopping = new AbortController();

  constructor(private readonly session: Session) {}

  async connect(): Promise<void> {
    const { env } = this.session;
    if (this.source || env['CIB_shadow'] || env['CIB_file']) return;
    let client: LiveClient | undefined;
    try {
      client = await queryingCluster(env);
      const changes = await Changes.of(client);
      client.onClosed(() => {
        this.source = undefined;
        changes.wake();
      });
      this.source = { client, changes };
    } catch (error) {
      await client?.close();
      if (!(error instanceof CibError)) throw error;
    }
  }

  /** @returns false once it is stopped */
  async next(): Promise<boolean> {
    const { signal } = this.stopping;
    const pause = this.source ? MIN_PAUSE_MS : POLL_MS;
    await this.session.sleep(pause, signal).catch((error) => {
      if (!signal.aborted) throw error;
    });
    const { source } = this;
    if (signal.aborted) return false;
    if (!source) await this.connect();
    else await source.changes.next((await pendingTrial(source.client).catch(() => true)) ? POLL_MS : IDLE_MS);
    return !signal.aborted;
  }

  stop(): void {
    this.stopping.abort();
    this.source?.changes.wake();
  }

  async close(): Promise<void> {
    this.source?.changes.end();
    await this.source?.client.close();
  }
}
