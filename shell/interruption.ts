import { AsyncLocalStorage } from 'node:async_hooks';
import { CibError } from '../cib/result/error.js';
import { withSignalCleanup } from '../lib/os/before-signal.js';

/** Thrown inside a command that Ctrl-C has cancelled. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted';
}

interface Run {
  isCancelled: boolean;
  readonly cleanups: (() => Promise<void>)[];
}

const current = new AsyncLocalStorage<Run>();

/** Within `withOwnInterruption`: resolves at the interruption. */
const ownInterruption = new AsyncLocalStorage<Promise<void>>();

/** Run a cancellable command. Only the first call of `cancel` waits for its cleanups, and returns their errors. */
export function interruptible<T>(action: () => Promise<T>): {
  readonly result: Promise<T>;
  cancel(): Promise<unknown[]>;
} {
  const run: Run = { isCancelled: false, cleanups: [] };
  return {
    result: current.run(run, action),
    async cancel() {
      run.isCancelled = true;
      const results = await Promise.allSettled(run.cleanups.splice(0).map((cleanUp) => cleanUp()));
      return results.flatMap((each) => (each.status === 'rejected' ? [each.reason] : []));
    },
  };
}

/** Register a cleanup that runs before the prompt returns, if the current command is cancelled. */
export function onCancel(cleanUp: () => Promise<void>): void {
  current.getStore()?.cleanups.push(cleanUp);
}

/**
 * Call before each cluster request and after each wait, so that a cancelled command does not continue in the
 * background.
 * @throws Interrupted
 */
export function throwIfInterrupted(): void {
  if (current.getStore()?.isCancelled) throw new Interrupted();
}

/** For a command that handles Ctrl-C itself: `action` continues, and the prompt or the exit waits for `onInterrupt`. */
export function withOwnInterruption<T>(action: () => Promise<T>, onInterrupt: () => Promise<unknown>): Promise<T> {
  throwIfInterrupted();
  let isRunning = true;
  let announce = (): void => {};
  const interrupted = new Promise<void>((resolve) => {
    announce = resolve;
  });
  const interrupt = (): Promise<unknown> => {
    announce();
    return onInterrupt();
  };
  onCancel(async () => {
    if (isRunning) await interrupt();
  });
  const act = (): Promise<T> => ownInterruption.run(interrupted, () => interruptible(action).result);
  return withSignalCleanup(act, interrupt).finally(() => {
    isRunning = false;
  });
}

/**
 * Waits for the user's answer. A command that handles the interruption itself would otherwise go on waiting for it.
 * @throws CibError `ECANCELED`
 */
export function unlessInterrupted<T>(answer: Promise<T>): Promise<T> {
  const interrupted = ownInterruption.getStore();
  if (!interrupted) return answer;
  return Promise.race([answer, interrupted.then(() => Promise.reject(new CibError('ECANCELED', 'Interrupted')))]);
}
