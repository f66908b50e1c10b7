import { CibError } from '../cib/result/error.js';
import type { LiveClient } from '../lib/clients/cib/client.js';
import { pendingTrial } from '../lib/clients/cib/trial.js';
import type { Fencer } from '../lib/clients/fencer/fencer.js';
import type { Clock } from '../lib/os/time/clock.js';
import { type ClusterAccess, withTimeout } from './access.js';
import { Feed } from './feed.js';

const RECONNECT_DELAY_MS = 500;
const POLL_INTERVAL_MS = 2000;

/** Watches the cluster, and keeps a feed for each user. */
export class ClusterFeeds {
  private readonly feeds = new Map<string, Feed>();
  private watching: Promise<void> | undefined;
  private fencer: Fencer | undefined;

  constructor(
    private readonly access: ClusterAccess,
    private readonly clock: Clock,
  ) {}

  /** @param user undefined for this process's own rights */
  feedFor(user: string | undefined): Feed {
    const key = user ?? '';
    let feed = this.feeds.get(key);
    if (!feed) {
      feed = new Feed(this.access, user, this.clock);
      this.feeds.set(key, feed);
    }
    this.watching ??= this.watch();
    return feed;
  }

  /** Users restricted by ACLs cannot subscribe, so one privileged subscription serves all feeds. */
  private async watch(): Promise<void> {
    const reconnect = (): void => {
      this.watching = this.watch();
    };
    try {
      const client = await this.access.cib();
      await withTimeout(client.subscribe(this.changed), this.clock);
      // Reconnect immediately, because another node of a lab may be available.
      client.onClosed(reconnect);
      this.poll(client, reconnect);
      void this.watchFencing();
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.clock.after(RECONNECT_DELAY_MS, reconnect);
    }
    this.changed();
  }

  readonly changed = (): void => {
    for (const feed of this.feeds.values()) feed.changed();
  };

  /** Polls the daemon, because a hung one neither sends notifications nor closes its connections. */
  private poll(client: LiveClient, onHung: () => void): void {
    this.clock.after(POLL_INTERVAL_MS, async () => {
      if (![...this.feeds.values()].some(({ isWatched }) => isWatched)) return this.disconnect(client);
      try {
        const trial = await withTimeout(pendingTrial(client), this.clock);
        // A confirmation does not change the CIB, so it causes no notification.
        for (const feed of this.feeds.values()) if (feed.trial && feed.trial.id !== trial?.revision) feed.changed();
        this.poll(client, onHung);
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        // `onClosed` has already handled a daemon that exited.
        if (error.code !== 'ETIME') return;
        await client.close();
        onHung();
      }
    });
  }

  /** Closes the connections. The next call of `feedFor` reconnects. */
  private async disconnect(client: LiveClient): Promise<void> {
    this.watching = undefined;
    this.fencer?.close();
    this.fencer = undefined;
    await client.close();
    this.changed();
  }

  /** Fencing events are not recorded in the CIB. */
  private async watchFencing(): Promise<void> {
    this.fencer?.close();
    this.fencer = await this.access.fencer().catch(() => undefined);
    this.fencer?.onEvent(this.changed);
  }
}
