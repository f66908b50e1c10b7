import { invariant } from '../../../lib/os/invariant.js';
import type { Machine, Tick } from '../../../lib/os/machine.js';

/** sbd restarts a failed watcher about every 6 s. */
export const WATCHER_TIMEOUT_MS = 30_000;
/** A watcher that stays subscribed for this long is not in a crash loop. */
const STABLE_SUBSCRIPTION_MS = 10_000;

/** Whether sbd's Pacemaker watcher is subscribed to the CIB, which implies that it has read the CIB successfully. */
export interface WatcherEvent {
  readonly kind: 'watcher';
  readonly isSubscribed: boolean;
}

export type WatchState = 'watched' | 'unwatched';

/**
 * Decides whether sbd watches this node. sbd feeds the watchdog unconditionally until its Pacemaker watcher has worked
 * once, so a running sbd proves nothing. Its only effects are changes of the watch state.
 */
export class SbdGuard implements Machine<WatcherEvent, WatchState> {
  /** Undefined until the first decision, so that the watch state recorded by an earlier launcher stays in force. */
  watchState: WatchState | undefined;
  private isSubscribed = false;
  /** Set from the loss of the watcher until a later one is stable. Both times are on the monotonic clock. */
  private overdueAt: number | undefined;
  private stableAt: number | undefined;

  /** @param timeout milliseconds that a watcher may take to appear */
  constructor(private readonly timeout = WATCHER_TIMEOUT_MS) {}

  get deadline(): number | undefined {
    return this.isSubscribed ? this.stableAt : this.overdueAt;
  }

  step(event: WatcherEvent | Tick, now: number): readonly WatchState[] {
    if (event.kind === 'watcher') this.isSubscribed = event.isSubscribed;
    if (!this.isSubscribed) {
      this.stableAt = undefined;
      if (this.watchState !== 'unwatched') this.overdueAt ??= now + this.timeout;
    } else if (this.watchState !== 'watched' || this.overdueAt !== undefined) {
      this.stableAt ??= now + STABLE_SUBSCRIPTION_MS;
    }
    invariant(this.isSubscribed || this.watchState === 'unwatched' || this.deadline !== undefined, 'a loss is timed');
    if (now < (this.deadline ?? Infinity)) return [];
    const before = this.watchState;
    this.watchState = this.isSubscribed ? 'watched' : 'unwatched';
    this.overdueAt = undefined;
    this.stableAt = undefined;
    return this.watchState === before ? [] : [this.watchState];
  }
}
