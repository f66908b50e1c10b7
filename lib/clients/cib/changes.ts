import { setTimeout } from 'node:timers/promises';
import type { CibClient, LiveClient } from './client.js';

/** Rejects if the signal aborts the wait. */
export type Sleep = (milliseconds: number, signal?: AbortSignal) => Promise<void>;

export const realSleep: Sleep = (milliseconds, signal) => setTimeout(milliseconds, undefined, signal ? { signal } : {});

/** Waiters also wake without a change, because rules can depend on the time. */
export const POLL_INTERVAL_MS = 2000;

/** Waits for CIB changes, for commands that wait until the cluster reaches some state. */
export class Changes {
  private hasChanged = false;
  private resolveWait = (): void => {};
  /** Stop listening. */
  end = (): void => {};

  private constructor(private readonly sleep: Sleep) {}

  /** Subscribes until `end` is called. A file sends no notifications, so waits on it only time out. */
  static async of(client: CibClient, sleep: Sleep = realSleep): Promise<Changes> {
    const changes = new Changes(sleep);
    if (client.backend === 'live') changes.end = await (client as LiveClient).subscribe(() => changes.wake());
    return changes;
  }

  /** End the current or next wait, as a change does. */
  wake(): void {
    this.hasChanged = true;
    this.resolveWait();
  }

  /** Wait for a change, unless one came since the last call. */
  async next(timeoutMs = POLL_INTERVAL_MS): Promise<void> {
    if (!this.hasChanged) {
      const pause = new AbortController();
      const change = new Promise<void>((resolve) => {
        this.resolveWait = resolve;
      });
      await Promise.race([change, this.sleep(timeoutMs, pause.signal)]);
      pause.abort();
    }
    this.hasChanged = false;
  }
}
