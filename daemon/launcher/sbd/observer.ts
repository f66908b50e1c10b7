import { isDeepStrictEqual } from 'node:util';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import type { Request } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { type NodeHealth, nodeHealthIn, UNKNOWN } from '../../../lib/clients/sbd/minimal-cib.js';
import type { Clock } from '../../../lib/os/time/clock.js';

/** The pause between two reads of a CIB that keeps changing. */
const MIN_PAUSE_MS = 100;
const MAX_PAUSE_MS = 1000;
/** Within those bounds, the pause is this multiple of the last read's duration. */
const PAUSE_FACTOR = 9;

export type ObservedCib = Pick<LiveClient, 'call' | 'subscribe' | 'onClosed' | 'close'>;

/** Tracks a node's health in the CIB, across restarts of the CIB manager. */
export class Observer {
  private lastHealth = UNKNOWN;
  private client: ObservedCib | undefined;
  private wake = (): void => {};

  /**
   * @param changed is called when the node's health changes
   * @param correction returns the update that the CIB needs, if any; called after every read
   */
  constructor(
    private readonly node: string,
    private readonly clock: Clock,
    private readonly changed: () => void,
    private readonly correction: (cluster: Cluster) => Request | undefined = () => undefined,
  ) {}

  get hasCib(): boolean {
    return this.client !== undefined;
  }

  readAgain(): void {
    this.wake();
  }

  /** Blocks while the CIB manager hangs, so that the node is not reported as healthy. */
  async health(): Promise<NodeHealth> {
    try {
      await this.client?.call({ operation: 'query', options: { noChildren: true } });
      return this.lastHealth;
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      return UNKNOWN;
    }
  }

  async follow(connect: () => Promise<ObservedCib>): Promise<never> {
    for (;;) {
      try {
        this.client = await connect();
        await this.read(this.client);
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
      }
      await this.client?.close();
      this.client = undefined;
      this.updateHealth(UNKNOWN);
      await this.pause(MIN_PAUSE_MS);
    }
  }

  /** @throws CibError when the CIB manager exits */
  private async read(client: ObservedCib): Promise<never> {
    const { clock, node } = this;
    client.onClosed(() => this.wake());
    await client.subscribe(() => this.wake());
    for (;;) {
      const woken = new Promise<void>((resolve) => {
        this.wake = resolve;
      });
      const began = clock.monotonic();
      const { output } = await client.call({ operation: 'query' });
      const cluster = output && unpack(output, { now: clock.now(), noCounts: true });
      this.updateHealth(cluster ? nodeHealthIn(cluster, node) : UNKNOWN);
      const request = cluster && this.correction(cluster);
      // Not awaited: sbd must learn of a loss of quorum at once. Without quorum the change is refused.
      if (request) client.call(request).catch(() => {});
      await this.pause(Math.min(Math.max(MIN_PAUSE_MS, PAUSE_FACTOR * (clock.monotonic() - began)), MAX_PAUSE_MS));
      await woken;
    }
  }

  private updateHealth(health: NodeHealth): void {
    if (isDeepStrictEqual(health, this.lastHealth)) return;
    this.lastHealth = health;
    this.changed();
  }

  private pause(milliseconds: number): Promise<void> {
    return new Promise((resolve) => this.clock.after(milliseconds, resolve));
  }
}
