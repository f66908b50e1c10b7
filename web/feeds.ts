import { CibError } from '../cib/result/error.js';
import type { LiveClient } from '../lib/clients/cib/client.js';
import { pendingTrial } from '../lib/clients/cib/trial.js';
import type { Fencer } from '../lib/clients/fencer/fencer.js';
import type { Clock } from '../lib/os/time/clock.js';
import { answered, type ClusterAccess } from './access.js';
import { Feed } from './feed.js';

/** Milliseconds between tries to connect, and between looks whether the daemon still answers. */
const RETRY = 500;
const CHECK = 2000;

/** Watches a cluster, and tells each user who looks at it what that user may see. */
export class ClusterFeeds {
  private readonly feeds = new Map<string, Feed>();
  private watching: Promise<void> | undefined;
  private fencer: Fencer | undefined;

  constructor(
    private readonly access: ClusterAccess,
    private readonly clock: Clock,
  ) {}

  /** @param user undefined: who this process runs as */
  of(user: string | undefined): Feed {
    const key = user ?? '';
    let feed = this.feeds.get(key);
    if (!feed) {
      feed = new Feed(this.access, user, this.clock);
      this.feeds.set(key, feed);
    }
    this.watching ??= this.watch();
    return feed;
  }

  /** Whom ACLs bind cannot subscribe: changes are heard of once, for all. */
  private async watch(): Promise<void> {
    const again = (): void => {
      this.watching = this.watch();
    };
    try {
      const client = await this.access.cib();
      await answered(client.subscribe(this.changed), this.clock);
      // Another node may be there at once
      client.onClosed(again);
      this.check(client, again);
      void this.watchFencing();
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.clock.after(RETRY, again);
    }
    this.changed();
  }

  readonly changed = (): void => {
    for (const feed of this.feeds.values()) feed.changed();
  };

  /** A daemon that hangs tells of no changes, and does not close its connections either. */
  private check(client: LiveClient, lost: () => void): void {
    this.clock.after(CHECK, async () => {
      if (![...this.feeds.values()].some(({ isWatched }) => isWatched)) return this.rest(client);
      try {
        const trial = await answered(pendingTrial(client), this.clock);
        // A confirmation changes no CIB, so no notification tells of it.
        for (const feed of this.feeds.values()) if (feed.trial && feed.trial.id !== trial?.revision) feed.changed();
        this.check(client, lost);
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        // One that has ended has been told of already
        if (error.code !== 'ETIME') return;
        await client.close();
        lost();
      }
    });
  }

  /** Nobody looks any more; who comes next has it begin anew. */
  private async rest(client: LiveClient): Promise<void> {
    this.watching = undefined;
    this.fencer?.close();
    this.fencer = undefined;
    await client.close();
    this.changed();
  }

  /** What the fencers do is in no CIB. */
  private async watchFencing(): Promise<void> {
    this.fencer?.close();
    this.fencer = await this.access.fencer().catch(() => undefined);
    this.fencer?.onEvent(this.changed);
  }
}
