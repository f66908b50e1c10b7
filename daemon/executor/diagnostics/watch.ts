/** Collects the messages of a service whose operation has failed or is slow. They go only to the event log. */
import { Exit } from '../../../cib/cluster/history/operation.js';
import type { Execution, RunningOperation } from '../../../lib/agents/execute.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { Log } from '../../../lib/os/logging/log.js';
import { condense } from '../../../lib/os/logging/printable.js';
import type { Clock } from '../../../lib/os/time/clock.js';

export interface MessageSource {
  /**
   * Reads a log. It may fail or hang.
   * @param hasEnded whether the operation has its result
   */
  refresh(hasEnded: boolean): Promise<void>;
  /** The messages known so far, oldest first. */
  lines(result?: Execution): readonly string[];
}

export interface WatchOptions {
  readonly clock: Clock;
  readonly log: Log;
}

/** How long a failure's result may wait for a local log. */
export const READ_TIMEOUT_MS = 500;
/** The interval between the checks of a running operation doubles. */
const CHECK_INTERVAL_MS = { first: 3000, longest: 60_000 } as const;
const MAX_SLOW_EVENTS = 10;
const MAX_LENGTH = { result: 16 * 1024, slow: 2048 } as const;

/** Adds `diagnostics` to a failed result, and logs the new messages of a slow operation while it runs. */
export function withDiagnostics(
  action: ResourceAction,
  running: RunningOperation,
  source: MessageSource,
  options: WatchOptions,
): RunningOperation {
  const stopWatching = action.interval === 0 ? watchWhileRunning(action, source, options) : undefined;
  let isKilled = false;
  return {
    get pid() {
      return running.pid;
    },
    ended: running.ended.finally(stopWatching).then(async (result) => {
      if (isKilled || !isFailure(action, result)) return result;
      await new Promise<void>((resolve) => {
        const cancel = options.clock.after(READ_TIMEOUT_MS, resolve);
        void source.refresh(true).then(resolve, resolve).finally(cancel);
      });
      const diagnostics = condense(source.lines(result), MAX_LENGTH.result);
      return diagnostics === '' ? result : { ...result, diagnostics };
    }),
    kill() {
      isKilled = true;
      running.kill();
    },
  };
}

function isFailure({ action, interval, parameters }: ResourceAction, { status, exit }: Execution): boolean {
  if (status !== 'done') return status === 'error' || status === 'timeout';
  if (action !== 'monitor') return exit !== Exit.ok;
  if (exit === Exit.notRunning) return interval > 0 && !/^stopped$/i.test(parameters['CRM_meta_role'] ?? '');
  return exit !== Exit.ok && exit !== Exit.runningPromoted;
}

/** @returns a function that stops the checks */
function watchWhileRunning(
  { resource, action }: ResourceAction,
  source: MessageSource,
  { clock, log }: WatchOptions,
): () => void {
  const began = clock.monotonic();
  let logged = '';
  let count = 0;
  let hasEnded = false;
  const checkAfter = (delay: number): (() => void) =>
    clock.after(delay, async () => {
      await source.refresh(false).catch(() => {});
      if (hasEnded) return;
      const output = condense(source.lines(), MAX_LENGTH.slow);
      if (output !== logged && ++count <= MAX_SLOW_EVENTS) {
        const took = Math.round(clock.monotonic() - began);
        const event = { kind: 'slow', resource, action, took, output } as const;
        log('info', `${resource} ${action} is still running after ${took}ms`, event);
        logged = output;
      }
      cancel = checkAfter(Math.min(2 * delay, CHECK_INTERVAL_MS.longest));
    });
  let cancel = checkAfter(CHECK_INTERVAL_MS.first);
  return () => {
    hasEnded = true;
    cancel();
  };
}
