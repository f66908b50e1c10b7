/** Reads the cluster for the exporter. Concurrent requests share one read, which limits the load on the daemons. */

import { ConfigurationCache } from '../../cib/cluster/model/configuration-cache.js';
import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { unpack } from '../../cib/cluster/unpack.js';
import type { Trial } from '../../cib/document/trial.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient, ClientEnvironment, LiveClient } from '../../lib/clients/cib/client.js';
import { openCib } from '../../lib/clients/cib/open.js';
import { pendingTrial } from '../../lib/clients/cib/trial.js';
import { type ControllerClient, connectController } from '../../lib/clients/controller/controller.js';
import type { FencingAction } from '../../lib/clients/fencer/fencer.js';
import { connectFencer } from '../../lib/clients/fencer/live.js';
import { withClient } from '../../lib/clients/with-client.js';
import type { Clock } from '../../lib/os/time/clock.js';
import { isInProgress } from '../../lib/setup/migration/record.js';
import { CibMirror, type MirroredCib } from './mirror.js';

const PROGRAM = 'crm_exporter';
const READ_SPACING_MS = 100;
const ANSWER_TIMEOUT_MS = 2000;
/** Rules and failure timeouts depend on the time, so an unchanged CIB is also unpacked again. */
const UNPACK_LIFETIME_MS = 10_000;

export interface ClusterReading {
  /** The next read may update `cluster.cib` in place. */
  readonly cluster: PresentCluster;
  /** The name of this node in the cluster. */
  readonly node: string;
  readonly isQuorate: boolean;
  readonly trial: Trial | undefined;
}

/**
 * Lets concurrent callers share one read. A caller never gets a read that began before its call: a cached role could
 * have moved to another node.
 * @returns a function whose result is undefined if the read fails or is late. It passes on errors other than CibError
 */
export function sharedReads<Value>(clock: Clock, read: () => Promise<Value>): () => Promise<Value | undefined> {
  type Waiter = (value: Promise<Value | undefined> | undefined) => void;
  let waiting = new Set<Waiter>();
  let isReading = false;
  const serve = async (): Promise<void> => {
    isReading = true;
    while (waiting.size > 0) {
      const served = waiting;
      waiting = new Set();
      const value = read().catch(ignoreCibError);
      await value.catch(() => {});
      for (const waiter of served) waiter(value);
      await new Promise<void>((resolve) => clock.after(READ_SPACING_MS, resolve));
    }
    isReading = false;
  };
  return () =>
    new Promise((resolve) => {
      const waiter: Waiter = (value) => {
        cancel();
        waiting.delete(waiter);
        resolve(value);
      };
      const cancel = clock.after(ANSWER_TIMEOUT_MS, () => waiter(undefined));
      waiting.add(waiter);
      if (!isReading) void serve();
    });
}

export interface Watcher {
  changed(patch: Element): void;
  /** Called when notifications stop. Changes are missed until the next snapshot. */
  disconnected(): void;
}

/** Keeps its connections, and opens new ones after an error. */
export class ClusterReader {
  /** Receives CIB changes, starting with the next snapshot. */
  watcher: Watcher | undefined;
  /** In the last CIB that was read, an upgrade or migration holds the cluster in maintenance mode. */
  isRestartPlanned = false;
  private watched: CibClient | undefined;
  private cib: CibClient | undefined;
  private controller: ControllerClient | undefined;
  private mirror: CibMirror | undefined;
  private last: { readonly mirrored: MirroredCib; readonly cluster: PresentCluster; readonly at: number } | undefined;

  constructor(
    private readonly env: ClientEnvironment,
    private readonly clock: Clock,
  ) {}

  /** @throws CibError */
  async snapshot(): Promise<ClusterReading> {
    try {
      this.cib ??= await openCib(this.env, PROGRAM);
      await this.watch(this.cib);
      const trial = await pendingTrial(this.cib);
      this.mirror ??= await CibMirror.of(this.cib);
      const cluster = await this.unpacked(await this.mirror.read());
      this.isRestartPlanned = isInProgress(cluster.cib);
      this.controller ??= await connectController(this.env, PROGRAM);
      const { self, isQuorate } = await this.controller.nodes();
      return { cluster, node: self.name, isQuorate: isQuorate && cluster.quorate, trial };
    } catch (error) {
      this.watcher?.disconnected();
      this.controller?.close();
      await this.cib?.close().catch(() => {});
      this.cib = this.mirror = this.controller = undefined;
      throw error;
    }
  }

  /** @throws CibError */
  async fencingHistory(): Promise<readonly FencingAction[]> {
    return withClient(connectFencer(this.env, PROGRAM), (fencer) => fencer.history());
  }

  private async watch(client: CibClient): Promise<void> {
    const { watcher } = this;
    if (!watcher || client === this.watched || client.backend !== 'live') return;
    const live = client as LiveClient;
    try {
      await live.subscribe(({ patch }) => watcher.changed(patch));
    } catch (error) {
      if (!(error instanceof CibError && error.code === 'EACCES')) throw error;
      // A user under ACLs gets no notifications, so each read may have missed changes.
      return watcher.disconnected();
    }
    this.watched = client;
    live.onClosed(() => {
      if (this.watched === client) this.watched = undefined;
      watcher.disconnected();
    });
  }

  private async unpacked(mirrored: MirroredCib): Promise<PresentCluster> {
    const { last, clock } = this;
    const at = clock.monotonic();
    if (last?.mirrored === mirrored && at - last.at <= UNPACK_LIFETIME_MS) return last.cluster;
    const root = last?.mirrored === mirrored ? last.cluster.cib : (await upgradeConfigured(mirrored.root)).root;
    const isSameConfiguration = last?.cluster.cib === root && last.mirrored.configuration === mirrored.configuration;
    const configurationCache = isSameConfiguration ? last.cluster.configurationCache : new ConfigurationCache();
    this.last = { mirrored, at, cluster: unpack(root, { now: clock.now(), configurationCache }) };
    return this.last.cluster;
  }
}
