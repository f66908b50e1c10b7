import { AsyncLocalStorage } from 'node:async_hooks';
import { withSignalCleanup } from '../lib/os/before-signal.js';

/** Ctrl-C: the command is left, and what it still wants to do is not done. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted';
}

interface Run {
  left: boolean;
  readonly cleanups: (() => Promise<void>)[];
}

const current = new AsyncLocalStorage<Run>();

/** Run something that can be left. `leave` waits for its cleanups, but not a second time. */
export function interruptible<T>(act: () => Promise<T>): { readonly result: Promise<T>; leave(): Promise<void> } {
  const run: Run = { left: false, cleanups: [] };
  return {
    result: current.run(run, act),
    async leave() {
      run.left = true;
      await Promise.allSettled(run.cleanups.splice(0).map((cleanUp) => cleanUp()));
    },
  };
}

/** Have something done before the prompt returns, if the running command is left. */
export function whenLeft(cleanUp: () => Promise<void>): void {
  current.getStore()?.cleanups.push(cleanUp);
}

/**
 * To be called before anything is asked of the cluster, and after each wait: a command that was left
 * ends there, and does not go on behind the back of who left it.
 * @throws Interrupted
 */
export function throwIfInterrupted(): void {
  if (current.getStore()?.left) throw new Interrupted();
}

/** For a command that handles Ctrl-C itself: `act` goes on, and the prompt or the exit waits for `onInterrupt`. */
export function withOwnInterruption<T>(act: () => Promise<T>, onInterrupt: () => Promise<unknown>): Promise<T> {
  throwIfInterrupted();
  let isRunning = true;
  whenLeft(async () => {
    if (isRunning) await onInterrupt();
  });
  return withSignalCleanup(() => interruptible(act).result, onInterrupt).finally(() => {
    isRunning = false;
  });
}
