import { randomBytes } from 'node:crypto';
import { unpack } from '../cib/cluster/unpack.js';
import { CibError } from '../cib/result/error.js';
import { upgradeConfigured } from '../cib/upgrade/configured.js';
import type { LiveClient } from '../lib/clients/cib/client.js';
import { READING_STATES } from '../lib/clients/cib/guard.js';
import { pendingTrial } from '../lib/clients/cib/trial.js';
import type { Cancel, Clock } from '../lib/os/time/clock.js';
import { answered, type ClusterAccess } from './access.js';
import { viewOf } from './view/cluster.js';
import { difference } from './view/difference.js';
import type { State, Update } from './view/update.js';
import type { ClusterView, TrialView } from './view/view.js';

/** Milliseconds for which changes wait for others: they come in bursts. */
const SETTLE = 25;
/** A look may take up this part of the time. */
const SHARE = 4;
/** Milliseconds for which a connection is kept when nobody looks any more. */
const IDLE = 60_000;

/** What one user sees of the cluster. It is looked at only while somebody listens, or asks. */
export class Feed {
  private readonly listeners = new Set<(update: Update) => void>();
  private readonly id = randomBytes(6).toString('hex');
  private count = 0;
  private state: State | undefined;
  private looking: Promise<void> | undefined;
  private waiting: Cancel | undefined;
  private isStale = true;
  /** Milliseconds that the last look took. */
  private cost = 0;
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

  /** The view as it is now, or why there is none. */
  async current(): Promise<State> {
    if (this.isStale || !this.state) await this.look();
    return this.state as State;
  }

  /** Hear of all changes after a version; of the whole view first, if that is not the current one. */
  listen(since: string | undefined, listener: (update: Update) => void): () => void {
    this.listeners.add(listener);
    const { state } = this;
    if (state && (state.kind === 'lost' || state.version !== since)) listener(state);
    if (this.isStale) this.changed();
    return () => {
      this.listeners.delete(listener);
      this.clock.after(IDLE, () => {
        if (!this.isWatched) this.rest();
      });
    };
  }

  /** Nobody looks any more. */
  private rest(): void {
    void this.client?.close();
    this.client = undefined;
    this.isStale = true;
  }

  /** Something has happened in the cluster. */
  changed(): void {
    this.isStale = true;
    if (!this.isWatched || this.waiting) return;
    this.waiting = this.clock.after(Math.max(SETTLE, this.cost * (SHARE - 1)), () => {
      this.waiting = undefined;
      void this.look();
    });
  }

  private look(): Promise<void> {
    this.looking ??= this.lookOnce().finally(() => {
      this.looking = undefined;
      if (this.isStale) this.changed();
    });
    return this.looking;
  }

  private async lookOnce(): Promise<void> {
    this.isStale = false;
    const begun = this.clock.monotonic();
    try {
      this.show(await this.seen());
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      void this.client?.close();
      this.client = undefined;
      // No notification announces that a hung daemon has recovered.
      if (error.code === 'ETIME') this.isStale = true;
      const message = error.code === 'ENOTCONN' ? 'the cluster is not running on this host' : error.message;
      this.tell((this.state = { kind: 'lost', message }));
    }
    this.cost = this.clock.monotonic() - begun;
  }

  private async seen(): Promise<ClusterView> {
    const client = (this.client ??= await this.connect());
    const { output } = await answered(client.call({ operation: 'query' }), this.clock);
    if (!output) throw new CibError('EACCES', 'permission denied: cannot read the CIB');
    const trial = await answered(pendingTrial(client), this.clock);
    const { root } = await upgradeConfigured(output);
    return viewOf(unpack(root, { now: this.clock.now() }), await this.fencing(client), trial);
  }

  private async connect(): Promise<LiveClient> {
    const client = await this.access.cib(this.user);
    client.onClosed(() => {
      if (this.client === client) this.client = undefined;
    });
    return client;
  }

  /** Who may not see the states of nodes is not told by whom they were fenced. */
  private async fencing(client: LiveClient) {
    try {
      if (this.user !== undefined) await answered(client.call(READING_STATES), this.clock);
      const fencer = await this.access.fencer();
      return await answered(fencer.history(), this.clock).finally(() => fencer.close());
    } catch (error) {
      if (error instanceof CibError) return [];
      throw error;
    }
  }

  private show(view: ClusterView): void {
    const before = this.state?.kind === 'view' ? this.state : undefined;
    const change = before && difference(before.view, view);
    if (before && !change) return;
    const version = `${this.id}.${++this.count}`;
    this.state = { kind: 'view', version, view };
    this.tell(change ? { kind: 'change', version, change } : this.state);
  }

  private tell(update: Update): void {
    for (const listener of this.listeners) listener(update);
  }
}
