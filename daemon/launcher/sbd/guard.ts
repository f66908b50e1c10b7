import { earliest } from '../../host/machine.js';

/** sbd restarts a failed watcher about every 6 s. */
export const WATCHER_TIMEOUT_MS = 30_000;
/** A watcher that stays subscribed for this long is not in a crash loop. */
const STABLE_SUBSCRIPTION_MS = 10_000;
/** sbd feeds the watchdog for this long after the last good report. */
const SBD_NOTICE_MS = 4000;

export interface SbdStatus {
  /** sbd's Pacemaker watcher is subscribed to the CIB. It subscribes only once it has been able to read it. */
  readonly hasWatcher: boolean;
  /** The cluster counts on this node to self-fence; undefined until the CIB has been read. */
  readonly mustSelfFence: boolean | undefined;
  readonly isQuorate: boolean;
  /** `SBD_WATCHDOG_TIMEOUT` */
  readonly watchdogMs: number;
}

/**
 * Checks that sbd watches a node that counts as self-fencing. sbd feeds the watchdog unconditionally until its
 * Pacemaker watcher has worked once, so a running sbd proves nothing.
 */
export class SbdGuard {
  /** Undefined on a host without sbd, which the controller refuses if it must self-fence. */
  private status: SbdStatus | undefined;
  private hadQuorum = false;
  /** Set from the loss of the watcher until a later one is stable. All times are on the monotonic clock. */
  private overdueAt: number | undefined;
  private isOverdue = false;
  private stableAt: number | undefined;
  private resetAt: number | undefined;

  get deadline(): number | undefined {
    return earliest(this.resetAt, this.stableAt ?? (this.isOverdue ? undefined : this.overdueAt));
  }

  get hasWatcher(): boolean {
    return this.status?.hasWatcher ?? false;
  }

  get admitsController(): boolean {
    return this.status === undefined || this.status.hasWatcher || this.status.mustSelfFence === false;
  }

  update(status: SbdStatus): void {
    this.status = status;
    this.hadQuorum ||= status.isQuorate;
  }

  clearTimers(): void {
    this.overdueAt = undefined;
    this.isOverdue = false;
    this.stableAt = undefined;
    this.resetAt = undefined;
  }

  /**
   * @param mayRunResources a controller runs, or the last one failed
   * @returns `overdue` once when the watcher has been missing for too long; `reset` when a working sbd would reset
   * the host for the loss of quorum
   */
  review(mayRunResources: boolean, now: number): 'overdue' | 'reset' | undefined {
    const { status } = this;
    if (!status?.mustSelfFence) {
      this.clearTimers();
      return undefined;
    }
    this.trackWatcher(status.hasWatcher, now);
    // A watcher that returns does not cancel the reset: it takes a node that it has never seen quorate for healthy.
    if (status.isQuorate || !mayRunResources) this.resetAt = undefined;
    else if (this.hadQuorum && this.overdueAt !== undefined) this.resetAt ??= now + SBD_NOTICE_MS + status.watchdogMs;
    if (now >= (this.resetAt ?? Infinity)) {
      this.clearTimers();
      return 'reset';
    }
    if (status.hasWatcher || this.isOverdue || now < (this.overdueAt ?? Infinity)) return undefined;
    this.isOverdue = true;
    return 'overdue';
  }

  private trackWatcher(hasWatcher: boolean, now: number): void {
    if (!hasWatcher) {
      this.stableAt = undefined;
      this.overdueAt ??= now + WATCHER_TIMEOUT_MS;
    } else if (this.overdueAt !== undefined) {
      this.stableAt ??= now + STABLE_SUBSCRIPTION_MS;
      if (now < this.stableAt) return;
      this.stableAt = undefined;
      this.overdueAt = undefined;
      this.isOverdue = false;
    }
  }
}
