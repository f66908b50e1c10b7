import { setTimeout } from 'node:timers/promises';
import type { CibClient, LiveClient } from './client.js';

/** Let so many milliseconds pass, or fewer if the signal ends that: then it rejects. */
export type Sleep = (milliseconds: number, signal?: AbortSignal) => Promise<void>;

export const realSleep: Sleep = (milliseconds, signal) => setTimeout(milliseconds, undefined, signal ? { signal } : {});

/** Milliseconds after which the state is looked at although nothing is heard: rules depend on the time, too. */
const LOOK = 2000;

/** For those who wait until a cluster has done something: they look at its CIB whenever that has changed. */
export class Changes {
  private heard = false;
  private tell = (): void => {};
  /** Stop listening. */
  end = (): void => {};

  private constructor(private readonly sleep: Sleep) {}

  /** @param client heard until the end; of changes to a file nobody tells */
  static async of(client: CibClient, sleep: Sleep = realSleep): Promise<Changes> {
    const changes = new Changes(sleep);
    if (client.backend === 'live') changes.end = await (client as LiveClient).subscribe(() => changes.wake());
    return changes;
  }

  /** End the current or next wait, as a change does. */
  wake(): void {
    this.heard = true;
    this.tell();
  }

  /** Wait for a change, unless one came since the last call. */
  async next(timeoutMs = LOOK): Promise<void> {
    if (!this.heard) {
      const pause = new AbortController();
      const change = new Promise<void>((resolve) => {
        this.tell = resolve;
      });
      await Promise.race([change, this.sleep(timeoutMs, pause.signal)]);
      pause.abort();
    }
    this.heard = false;
  }
}
