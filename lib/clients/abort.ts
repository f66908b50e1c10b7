/** Ends the requests of an aborted action that a daemon does not answer, on whichever connection they are made. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { setMaxListeners } from 'node:events';
import { CibError } from '../../cib/result/error.js';
import { type Cancel, systemClock } from '../os/time/clock.js';
import { limitReplies } from './reply.js';

/** A working daemon answers within this time, so that the caller learns whether its write took effect. */
const GRACE_MS = 2000;
/** This outlasts a change of the membership, during which writes wait. */
const CLEANUP_GRACE_MS = 20_000;

interface Scope {
  readonly signals: readonly AbortSignal[];
  readonly graceMs: number;
}

const current = new AsyncLocalStorage<Scope>();

/** Once the signal has aborted, each request of the action fails with `ETIME` unless its reply comes soon. */
export function withAbort<T>(signal: AbortSignal, action: () => T): T {
  const { signals = [], graceMs = GRACE_MS } = current.getStore() ?? {};
  setMaxListeners(0, signal);
  return current.run({ signals: [...signals, signal], graceMs }, action);
}

/** As `withAbort`, after this time. */
export async function withTimeLimit<T>(milliseconds: number, action: () => Promise<T>): Promise<T> {
  const limit = new AbortController();
  const cancel = systemClock.after(milliseconds, () => limit.abort());
  try {
    return await withAbort(limit.signal, action);
  } finally {
    cancel();
  }
}

/** For requests whose loss would leave a resource stopped: after an abort, they wait longer. */
export function withCleanupGrace<T>(action: () => T): T {
  const scope = current.getStore();
  return scope ? current.run({ ...scope, graceMs: CLEANUP_GRACE_MS }, action) : action();
}

limitReplies((reply, from, onAbandoned) => {
  const scope = current.getStore();
  if (!scope) return reply;
  const { signals, graceMs } = scope;
  return new Promise((resolve, reject) => {
    let cancel: Cancel | undefined;
    let isSettled = false;
    const settle = (): void => {
      isSettled = true;
      cancel?.();
      for (const signal of signals) signal.removeEventListener('abort', onAbort);
    };
    const abandon = (): void => {
      if (isSettled) return;
      settle();
      onAbandoned();
      reject(new CibError('ETIME', `${from} does not answer`));
    };
    const onAbort = (): void => {
      // If this process was busy, the reply may be waiting in the socket.
      cancel ??= systemClock.after(graceMs, () => setImmediate(abandon));
    };
    for (const signal of signals) {
      if (signal.aborted) onAbort();
      else signal.addEventListener('abort', onAbort);
    }
    reply.then(resolve, reject).finally(settle);
  });
});
