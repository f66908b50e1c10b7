import type { Request } from '../../../cib/operations/request.js';
import type { InstalledScheduler, Missing } from './capabilities.js';
import type { HistoryRange, Interest, JournalEntry, LiveClient, Notification, Reply } from './client.js';

/**
 * A connection for those who stay: when the daemon it leads to has ended, the next request opens another,
 * to any daemon that is there. A request that was under way is not made again, as it may have been performed.
 */
export class SteadyClient implements LiveClient {
  readonly backend = 'live';
  /** Where it led to last. */
  location = '';
  missing: Missing | undefined;
  readsWholeCib: boolean | undefined;
  private current: LiveClient | undefined;
  private connecting: Promise<LiveClient> | undefined;

  /** @param reopen connects anew; @throws CibError if no daemon is there */
  constructor(
    client: LiveClient,
    private readonly reopen: () => Promise<LiveClient>,
  ) {
    this.take(client);
  }

  private take(client: LiveClient): LiveClient {
    client.onClosed(() => {
      if (this.current === client) this.current = undefined;
    });
    this.location = client.location;
    this.missing = client.missing;
    this.readsWholeCib = client.readsWholeCib;
    this.current = client;
    return client;
  }

  private async client(): Promise<LiveClient> {
    if (this.current) return this.current;
    this.connecting ??= this.reopen()
      .then((client) => this.take(client))
      .finally(() => {
        this.connecting = undefined;
      });
    return this.connecting;
  }

  call = async (request: Request): Promise<Reply> => (await this.client()).call(request);
  queryText = async (request: Request): Promise<string> => (await this.client()).queryText(request);
  installedScheduler = async (): Promise<InstalledScheduler | undefined> =>
    (await this.client()).installedScheduler?.();
  history = async (range: HistoryRange): Promise<readonly JournalEntry[]> => (await this.client()).history(range);

  /** Heard of until the daemon ends: `onClosed` tells. */
  subscribe = async (listener: (change: Notification) => void, interest?: Interest): Promise<() => void> =>
    (await this.client()).subscribe(listener, interest);

  onClosed(listener: () => void): void {
    this.current?.onClosed(listener);
  }

  async close(): Promise<void> {
    await this.current?.close();
  }
}
