/**
 * Runs crm's code for a program: silently, with the JSON document as the result. A call opens its own connections and
 * closes them, so calls share no state, and an idle handle holds nothing.
 */

import { AsyncLocalStorage } from 'node:async_hooks';
import { setMaxListeners } from 'node:events';
import { basename } from 'node:path';
import { CibError, fromFileError } from '../../cib/result/error.js';
import { withAbort, withCleanupGrace } from '../../lib/clients/abort.js';
import { realSleep } from '../../lib/clients/cib/changes.js';
import { onUnstoredChange } from '../../lib/clients/cib/unstored.js';
import { allowPacemaker } from '../../lib/clients/pacemaker/fallback.js';
import { withoutSignalHandlers } from '../../lib/os/before-signal.js';
import { MissingAddon } from '../../lib/os/executable.js';
import { systemClock } from '../../lib/os/time/clock.js';
import { useSystemZone } from '../../lib/os/time/zone.js';
import { type Console, redirected, SILENT } from '../console.js';
import { Interrupted, interruptible } from '../interruption.js';
import type { CommandResult } from '../level.js';
import { report } from '../report.js';
import { answer, concluded, show } from '../run.js';
import { type Environment, localHost, type Outside, Session } from '../session.js';
import type { Answer, CommitOptions } from './api.js';
import { type ErrorCode, MetronomeError } from './error.js';

interface Document extends Partial<Answer>, Pick<MetronomeError, 'plan'> {
  readonly status: { readonly message: string; readonly reason?: ErrorCode; readonly errors?: readonly string[] };
}

interface Call {
  readonly ending: AbortController;
  /** The error for a change that is in effect, but not on enough disks. */
  unstored?: string;
}

const current = new AsyncLocalStorage<Call>();

/** Prints one JSON document. */
export type Action = (session: Session) => Promise<unknown>;

/** Does for a function what `runLine` does for a command. */
export const asCommand =
  (run: (session: Session) => Promise<CommandResult | undefined> | CommandResult | undefined): Action =>
  (session) =>
    answer(session, '', () =>
      concluded(session, async () => {
        if (session.answer) session.answer.ran = true;
        try {
          const result = (await run(session)) ?? {};
          if (result.failed) session.answer?.failWith(result.reason);
          await show(session, {}, result);
          return { ok: !result.failed, status: result.failed ? 1 : 0 };
        } catch (error) {
          report(session, fromFileError(error));
          return { ok: false, status: 1 };
        }
      }),
    );

/** @returns a function that ends the link. `AbortSignal.any` leaks with a long-lived signal on Node 20. */
function abortWith(controller: AbortController, signal: AbortSignal | undefined): () => void {
  const abort = (): void => controller.abort(signal?.reason);
  if (signal?.aborted) abort();
  // Node prints a warning if more than ten calls share a signal.
  if (signal) setMaxListeners(0, signal);
  signal?.addEventListener('abort', abort);
  return () => signal?.removeEventListener('abort', abort);
}

/** Ends early with its call. The session then notices the interruption. */
async function sleep(milliseconds: number, signal?: AbortSignal): Promise<void> {
  const waking = new AbortController();
  const links = [signal, current.getStore()?.ending.signal].map((each) => abortWith(waking, each));
  try {
    await realSleep(milliseconds, waking.signal);
  } catch (error) {
    if (signal?.aborted) throw error;
  } finally {
    for (const unlink of links) unlink();
  }
}

/**
 * Waits for a promise that never rejects.
 * @throws the reason of the signal
 */
export async function unlessAborted(waiting: Promise<unknown>, signal: AbortSignal | undefined): Promise<void> {
  const ending = new AbortController();
  const aborted = new Promise((resolve) => ending.signal.addEventListener('abort', resolve));
  const unlink = abortWith(ending, signal);
  await Promise.race([waiting, aborted]);
  unlink();
  signal?.throwIfAborted();
}

const closed = (): MetronomeError => new MetronomeError('not-connected', 'the handle is closed');

/** The calls on one CIB. */
export class Calls {
  private readonly endings = new Set<AbortController>();
  private readonly running = new Set<Promise<unknown>>();
  private isClosed = false;

  constructor(
    private readonly env: Environment,
    private readonly outside: Outside = {},
  ) {
    useSystemZone();
    allowPacemaker();
    onUnstoredChange((unstored) => Object.assign(current.getStore() ?? {}, { unstored }));
  }

  /** @param command for the journal, which must not record the program's own arguments */
  session(command = 'configure commit'): Session {
    const commandLine = `crm ${command} (from ${basename(process.argv[1] ?? 'a program')})`;
    return new Session(
      { ...this.env },
      SILENT,
      { force: false, no: false, wait: false, format: 'json' },
      localHost(this.env),
      () => new Date(systemClock.now()),
      { sleep, commandLine, ...this.outside },
    );
  }

  /** Until `release`, the signal and `close` abort `ending`. */
  scope(signal: AbortSignal | undefined): { ending: AbortController; release(): void } {
    if (this.isClosed) throw closed();
    const ending = new AbortController();
    const unlink = abortWith(ending, signal);
    this.endings.add(ending);
    return {
      ending,
      release: () => {
        unlink();
        this.endings.delete(ending);
      },
    };
  }

  /** @throws MetronomeError, or the reason of the signal */
  async run(action: Action, options: CommitOptions = {}, session = this.session()): Promise<Answer> {
    const { ending, release } = this.scope(options.signal);
    const call: Call = { ending };
    const running = current.run(call, () => withoutSignalHandlers(() => perform(session, action, options, call)));
    this.running.add(running);
    try {
      return answerOf(await running, call);
    } finally {
      this.running.delete(running);
      release();
    }
  }

  async close(): Promise<void> {
    this.isClosed = true;
    for (const ending of this.endings) ending.abort(closed());
    await Promise.allSettled(this.running);
  }
}

/** An aborted call settles only when its action has ended, so that it sends nothing afterwards. */
async function perform(session: Session, action: Action, options: CommitOptions, { ending }: Call): Promise<Document> {
  const { signal, comment, force = false, override: overrides = [], ...others } = options;
  await session.applyPreferences();
  // A saved `core.force` or `core.wait` is meant for the user's shell.
  session.options = { ...session.options, ...others, force, overrides, wait: false };
  session.env['CIB_comment'] = comment;
  session.messages.errors = [];
  ending.signal.throwIfAborted();
  let printed = '';
  const console: Console = { ...SILENT, out: (text) => void (printed = text) };
  const limited = () => withAbort(ending.signal, () => action(session));
  const { result, cancel } = redirected(console, () => interruptible(limited));
  const cleanUp = () => withAbort(ending.signal, () => withCleanupGrace(cancel));
  let cancelling: Promise<unknown[]> | undefined;
  ending.signal.addEventListener('abort', () => void (cancelling = cleanUp()));
  try {
    await result;
  } catch (error) {
    if (error instanceof MissingAddon) throw new MetronomeError('failed', error.message);
    await refuseUnclean(cancelling, ending.signal);
    throw error instanceof Interrupted ? ending.signal.reason : error;
  } finally {
    await cancelling;
    await session.close();
  }
  await refuseUnclean(cancelling, ending.signal);
  const document: Document = JSON.parse(printed);
  if (document.status.reason) ending.signal.throwIfAborted();
  return document;
}

/** @throws MetronomeError if an aborted call has left something behind, such as a stopped resource */
async function refuseUnclean(cancelling: Promise<unknown[]> | undefined, { reason }: AbortSignal): Promise<void> {
  const error = (await cancelling)?.find((each) => each instanceof CibError);
  if (error) throw Object.assign(new MetronomeError('failed', error.message), { changed: true, cause: reason });
}

function answerOf(document: Document, { unstored }: Call): Answer {
  const { status, result, plan, outcome, changed = false, messages = [], findings = [] } = document;
  const data = { ...(result !== undefined && { result }), changed, ...(outcome && { outcome }), findings };
  if (status.reason === undefined && unstored === undefined) return { ...data, messages };
  const lines = [...new Set([...(status.errors ?? []), ...(unstored === undefined ? [] : [unstored])])];
  const message = lines.join('\n') || messages.map(({ text }) => text).join('\n') || status.message;
  throw Object.assign(new MetronomeError(status.reason ?? 'failed', message), data, plan && { plan });
}
