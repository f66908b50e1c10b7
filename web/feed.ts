import { randomBytes } from 'node:crypto';
import { unpack } from '../cib/cluster/unpack.js';
import { waitsOf } from '../cib/cluster/waits/waits.js';
import { CibError } from '../cib/result/error.js';
import { upgradeConfigured } from '../cib/upgrade/configured.js';
import type { LiveClient } from '../lib/clients/cib/client.js';
import { READING_STATES } from '../lib/clients/cib/guard.js';
import { pendingTrial } from '../lib/clients/cib/trial.js';
import type { Cancel, Clock } from '../lib/os/time/clock.js';
import { unpackConstraints } from '../lib/scheduler/constraints/constraints.js';
import { pendingTransition } from '../lib/status/rows/transition.js';
import { type ClusterAccess, readCib, withTimeout } from './access.js';
import { viewOf } from './view/cluster.js';
import { difference } from './view/difference.js';
import type { State, Update } from './view/update.js';
import type { ClusterView, TrialView } from './view/view.js';
import { withWaits } from './view/waits.js';

/** Changes come in bursts. */
const DEBOUNCE_MS = 25;
/** Limits refreshing to 1/N of the elapsed time, up to the longest rest. */
const DUTY_CYCLE_DIVISOR = 4;
/** A refresh can be slow only because it waited, as for a busy daemon. */
const MAX_REST_MS = 500;
/** How long the connection stays open after the last listener leaves. */
const IDLE_TIMEOUT_MS = 60_000;
/** A wait grows longer, and an activity can end, without any change of the CIB. */
const WAIT_REFRESH_MS = 5000;

/** One user's view of the cluster. It is refreshed only on request, or while it has listeners. */
export class Feed {
  private readonly listeners = new Set<(update: Update) => void>();
  private readonly id = randomBytes(6).toString('hex');
  private count = 0;
  private state: State | undefined;
  private refreshing: Promise<void> | undefined;
  private refreshTimer: Cancel | undefined;
  private waitTimer: Cancel | undefined;
  private isStale = true;
  /** On the monotonic clock. */
  private restsUntil = 0;
  private idleAt = 0;
  private client: LiveClient | undefined;

  constructor(
    private readonly access: ClusterAccess,
    private readonly user: string | undefined,
    private readonly clock: Clock,
  ) {}

  get isWatched(): boolean {
    return this.listeners.size > 0;
  }

  /** The unconfirmed commit in the last view. */
  get trial(): TrialView | undefined {
    return this.state?.kind === 'view' ? this.state.view.trials[0] : undefined;
  }

  /** The current view, or the reason why it is unavailable. */
  async current(): Promise<State> {
    if (this.isStale || !this.state) await this.refresh();
    return this.state as State;
  }

  /** Subscribes to updates. The listener first gets the whole view, unless `since` is the current version. */
  listen(since: string | undefined, listener: (update: Update) => void): () => void {
    this.listeners.add(listener);
    const { state } = this;
    if (state && (state.kind === 'lost' || state.version !== since)) listener(state);
    if (this.isStale) this.changed();
    return () => {
      this.listeners.delete(listener);
      this.clock.after(IDLE_TIMEOUT_MS, () => {
        if (!this.isWatched) this.disconnect();
      });
    };
  }

  private disconnect(): void {
    void this.client?.close();
    this.client = undefined;
    this.isStale = true;
  }

  /** Marks the view as stale, and schedules a refresh if it has listeners. */
  changed(): void {
    this.isStale = true;
    if (!this.isWatched || this.refreshTimer) return;
    this.refreshTimer = this.clock.after(Math.max(DEBOUNCE_MS, this.restsUntil - this.clock.monotonic()), () => {
      this.refreshTimer = undefined;
      void this.refresh();
    });
  }

  private refresh(): Promise<void> {
    this.refreshing ??= this.refreshOnce().finally(() => {
      this.refreshing = undefined;
      if (this.isStale) this.changed();
    });
    return this.refreshing;
  }

  private async refreshOnce(): Promise<void> {
    this.isStale = false;
    const startedAt = this.clock.monotonic();
    try {
      this.publish(await this.readView());
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      void this.client?.close();
      this.client = undefined;
      // No notification announces that a hung daemon has recovered.
      if (error.code === 'ETIME') this.isStale = true;
      const message = error.code === 'ENOTCONN' ? 'the cluster is not running on this host' : error.message;
      this.notify((this.state = { kind: 'lost', message }));
    }
    const endedAt = this.clock.monotonic();
    this.restsUntil = endedAt + Math.min(MAX_REST_MS, (endedAt - startedAt) * (DUTY_CYCLE_DIVISOR - 1));
  }

  private async readView(): Promise<ClusterView> {
    const client = (this.client ??= await this.connect());
    const readAt = this.clock.now();
    const cib = await withTimeout(readCib(client), this.clock);
    const trial = await withTimeout(pendingTrial(client), this.clock);
    const { root } = await upgradeConfigured(cib);
    const cluster = unpack(root, { now: this.clock.now() });
    unpackConstraints(cluster);
    const scheduled = await withTimeout(pendingTransition(client, cluster, { explain: true }), this.clock);
    const waits = waitsOf(cluster, { isLive: true, program: 'pcs' });
    const view = viewOf(cluster, await this.fencing(client), { trial, scheduled, idleAt: this.idleAt });
    const isBusy = view.services.some(({ activity }) => activity !== undefined);
    if (!isBusy && waits.every(({ kind }) => kind === 'provisional')) this.idleAt = readAt;
    this.waitTimer?.();
    if (isBusy || waits.some(({ since }) => since))
      this.waitTimer = this.clock.after(WAIT_REFRESH_MS, () => this.changed());
    return withWaits(view, waits);
  }

  private async connect(): Promise<LiveClient> {
    const client = await this.access.cib(this.user);
    client.onClosed(() => {
      if (this.client === client) this.client = undefined;
    });
    return client;
  }

  /** The fencing history, which is empty for a user who may not read node states. */
  private async fencing(client: LiveClient) {
    try {
      if (this.user !== undefined) await withTimeout(client.call(READING_STATES), this.clock);
      const fencer = await this.access.fencer();
      return await withTimeout(fencer.history(), this.clock).finally(() => fencer.close());
    } catch (error) {
      if (error instanceof CibError) return [];
      throw error;
    }
  }

  private publish(view: ClusterView): void {
    const before = this.state?.kind === 'view' ? this.state : undefined;
    const change = before && difference(before.view, view);
    if (before && !change) return;
    const version = `${this.id}.${++this.count}`;
    this.state = { kind: 'view', version, view };
    this.notify(change ? { kind: 'change', version, change } : this.state);
  }

  private notify(update: Update): void {
    for (const listener of this.listeners) listener(update);
  }
}
