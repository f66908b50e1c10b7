import { findNode } from '../../../cib/cluster/nodes.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { promisedWatchdogSeconds, WATCHDOG_ATTRIBUTE } from '../../../cib/options/remote-watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { RunningOperation } from '../../../lib/agents/execute.js';
import type { Interest, LiveClient } from '../../../lib/clients/cib/client.js';
import { removeNodeAttribute, setNodeAttribute } from '../../../lib/clients/cib/start-state.js';
import { concerns } from '../../../lib/clients/cib/touches.js';
import type { ControllerClient } from '../../../lib/clients/controller/controller.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { Fencer } from '../../../lib/clients/fencer/fencer.js';
import type { Log } from '../../../lib/os/logging/log.js';
import type { Clock } from '../../../lib/os/time/clock.js';
import { LEASE_MS, Lease, type LeaseState } from './lease.js';

const TICK_MS = 1000;
const CONFIGURATION: Interest = { parts: ['configuration'] };

/** The daemons of the connected cluster node. */
export interface ClusterLink {
  readonly cib: Pick<LiveClient, 'call' | 'subscribe'>;
  readonly controller: Pick<ControllerClient, 'nodes'>;
  readonly fencer: Pick<Fencer, 'history'>;
  close(): void;
}

export interface WatchdogHost {
  readonly clock: Clock;
  readonly log: Log;
  /** `SBD_WATCHDOG_TIMEOUT` */
  readonly seconds: number;
  /** @throws CibError */
  connect(): Promise<ClusterLink>;
  /** Whether sbd monitors this daemon, and has a watchdog device open. */
  isMonitored(): boolean;
  /** Tells sbd whether to feed the watchdog. */
  reportHealth(isHealthy: boolean): void;
  /** Records whether the host must be reset if this process dies. */
  markNeeded(isNeeded: boolean): void;
  panic(reason: string): void;
}

/**
 * Only managed remote nodes self-fence. In maintenance mode, resources must survive a restart of the cluster, and a
 * guest node is fenced through its resource.
 */
function canSelfFence(cib: Element, name: string, now: number): boolean {
  const node = findNode(unpack(cib, { now, noCounts: true }), name);
  return node?.kind === 'remote' && node.remote?.managed === true && !isTrue(node.attributes.get('maintenance'));
}

/** One connection to a cluster node. Replies that arrive after it has been replaced have no effect. */
interface Session {
  readonly link: ClusterLink;
  readonly node: string;
  /** The latest update of the watchdog attribute. Updates run one at a time. */
  update: Promise<void>;
  isUpdateQueued: boolean;
}

/**
 * Diskless SBD on a remote node. Sets the watchdog attribute in the CIB, which declares that the node self-fences, and
 * resets the host when its lease runs out.
 */
export class RemoteWatchdog {
  private readonly lease: Lease;
  private state: LeaseState = 'valid';
  private link: ClusterLink | undefined;
  private session: Session | undefined;
  private generation = 0;
  private isMarked = false;
  private isLeaving = false;

  constructor(private readonly host: WatchdogHost) {
    this.lease = new Lease(1000 * host.seconds);
  }

  tick(): void {
    const { clock, log, reportHealth, panic } = this.host;
    clock.after(TICK_MS, () => this.tick());
    const state = this.lease.check(clock.monotonic());
    if (state === this.state) return;
    this.state = state;
    reportHealth(state === 'valid');
    if (state === 'valid') log('notice', 'Self-fencing cancelled');
    else if (state === 'expired')
      log('warning', 'Lost contact with the quorate partition; self-fencing unless it returns');
    else panic('no contact with the quorate partition');
  }

  /** Runs a resource action, and notes whether the resource is active. */
  track(action: ResourceAction, start: () => RunningOperation): RunningOperation {
    this.lease.began(action);
    this.updateResetMarker();
    const running = start();
    void running.ended.then((execution) => {
      this.lease.ended(action, execution);
      this.updateResetMarker();
    });
    return running;
  }

  /** Local clients are now proxied to another cluster node, or to none. */
  hostChanged(isConnected: boolean): void {
    this.disconnect();
    this.generation++;
    if (isConnected) void this.maintainConnection(this.generation);
  }

  /** Removes the watchdog attribute before a shutdown, if the cluster replies in time. */
  async withdraw(): Promise<void> {
    this.isLeaving = true;
    await Promise.race([this.queueAttributeUpdate(), this.pause(LEASE_MS)]);
  }

  /** Called at exit. sbd stops with this daemon, so self-fence now if active resources still depend on the watchdog. */
  close(): void {
    if (this.lease.isNeeded) this.host.panic('exiting with active resources, unknown to the cluster');
  }

  private disconnect(): void {
    this.link?.close();
    this.link = undefined;
    this.session = undefined;
  }

  private async maintainConnection(generation: number): Promise<void> {
    while (generation === this.generation) {
      try {
        const link = await this.host.connect();
        if (generation !== this.generation) return link.close();
        this.link = link;
        await this.renewLease(link);
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        this.host.log('debug', `Could not renew the watchdog lease: ${error.message}`);
      }
      if (generation === this.generation) this.disconnect();
      await this.pause(TICK_MS);
    }
  }

  private async renewLease(link: ClusterLink): Promise<void> {
    const { name: node } = (await link.controller.nodes()).self;
    await link.cib.subscribe(({ patch }) => {
      if (concerns(patch, CONFIGURATION)) void this.queueAttributeUpdate();
    }, CONFIGURATION);
    if (link !== this.link) return;
    this.session = { link, node, update: Promise.resolve(), isUpdateQueued: false };
    for (let wasMonitored: boolean | undefined; link === this.link; await this.pause(TICK_MS)) {
      const requestedAt = this.host.clock.monotonic();
      const [{ isQuorate }, history] = await Promise.all([link.controller.nodes(), link.fencer.history(node)]);
      if (history.some(({ state, action }) => state === 'pending' && action !== 'on')) {
        if (this.lease.isPromised) this.host.panic('the cluster is fencing this node');
      } else if (isQuorate) {
        this.lease.renew(requestedAt);
        const isMonitored = this.host.isMonitored();
        if (isMonitored !== wasMonitored) void this.queueAttributeUpdate();
        wasMonitored = isMonitored;
      }
    }
  }

  private async queueAttributeUpdate(): Promise<void> {
    const { session } = this;
    if (!session || session.isUpdateQueued) return session?.update;
    session.isUpdateQueued = true;
    session.update = session.update.then(async () => {
      session.isUpdateQueued = false;
      try {
        await this.writeAttribute(session);
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        if (session !== this.session) return;
        this.host.log('info', `Could not update ${WATCHDOG_ATTRIBUTE} (will retry): ${error.message}`);
        this.disconnect();
      }
    });
    return session.update;
  }

  private async writeAttribute(session: Session): Promise<void> {
    const { clock, seconds, isMonitored } = this.host;
    const { link, node } = session;
    const { output: cib } = await link.cib.call({ operation: 'query' });
    if (!cib || session !== this.session) return;
    const recorded = promisedWatchdogSeconds(cib.child('configuration')?.child('nodes'), node);
    if (!this.isLeaving && isMonitored() && canSelfFence(cib, node, clock.now())) {
      this.setSelfFencing(true);
      if (recorded !== seconds)
        await link.cib.call(setNodeAttribute({ id: node, name: node }, WATCHDOG_ATTRIBUTE, String(seconds)));
      return;
    }
    if (recorded !== undefined) await link.cib.call(removeNodeAttribute(node, WATCHDOG_ATTRIBUTE));
    // Without quorum the removal is provisional: the quorate partition still has the attribute.
    const { isQuorate } = await link.controller.nodes();
    if (!isQuorate) throw new CibError('no_quorum');
    if (session === this.session) this.setSelfFencing(false);
  }

  private setSelfFencing(isPromised: boolean): void {
    if (isPromised === this.lease.isPromised) return;
    this.lease.isPromised = isPromised;
    this.updateResetMarker();
    this.host.log('notice', `Watchdog self-fencing is ${isPromised ? 'enabled' : 'disabled'}`);
  }

  private updateResetMarker(): void {
    const { isNeeded } = this.lease;
    if (isNeeded !== this.isMarked) this.host.markNeeded(isNeeded);
    this.isMarked = isNeeded;
  }

  private pause(milliseconds: number): Promise<void> {
    return new Promise((resolve) => this.host.clock.after(milliseconds, resolve));
  }
}
