import { hostname } from 'node:os';
import { booleanValue } from '../../../cib/options/boolean.js';
import { WATCHER_REMEDY } from '../../../cib/options/self-fencing.js';
import { CibError } from '../../../cib/result/error.js';
import { openLive } from '../../../lib/clients/cib/live.js';
import type { LauncherState } from '../../../lib/clients/launcher/launcher.js';
import { CHANGED, cibReply, pingReply } from '../../../lib/clients/sbd/messages.js';
import { minimalCib, type NodeHealth } from '../../../lib/clients/sbd/minimal-cib.js';
import { hasSbdDisks, sbdOption } from '../../../lib/clients/sbd/settings.js';
import type { Packet } from '../../../lib/ipc/libqb/packet.js';
import { type QbClient, type QbService, serveLibqb } from '../../../lib/ipc/libqb/server.js';
import type { Log } from '../../../lib/os/logging/log.js';
import { type Running, runMachine } from '../../../lib/os/machine.js';
import { isSbdWatcher } from '../../../lib/os/processes/panic.js';
import type { Clock } from '../../../lib/os/time/clock.js';
import type { LauncherEvent } from '../core.js';
import { SbdGuard, WATCHER_TIMEOUT_MS, type WatcherEvent, type WatchState } from './guard.js';
import { type ObservedCib, Observer } from './observer.js';
import { recordWatchState } from './record.js';

export interface SbdHost {
  readonly env: NodeJS.ProcessEnv;
  readonly clock: Clock;
  readonly log: Log;
  /** Name of this node. */
  readonly node: string;
  state(): LauncherState;
  /** Whether the controller has shut down cleanly. */
  hasLeftCleanly(): boolean;
  /** Quorum as the cluster layer reports it. The CIB's value is stale if the controller hangs. */
  isQuorate(): boolean;
  post(event: LauncherEvent): void;
}

export interface SbdConnections {
  /** @throws CibError as `serveLibqb` */
  listen(services: Readonly<Record<string, QbService>>, log: Log): Promise<unknown>;
  openCib(env: NodeJS.ProcessEnv): Promise<ObservedCib>;
}

const SOCKETS: SbdConnections = { listen: serveLibqb, openCib: (env) => openLive(env, 'pacemakerd') };

/** Serves sbd's Pacemaker watcher. sbd feeds the watchdog only while that watcher reports a healthy node. */
export class SbdDriver {
  private readonly observer: Observer;
  private readonly guard: Running<WatcherEvent>;
  /** Each subscriber with its subscription request. */
  private readonly subscribers = new Map<QbClient, Packet>();
  /** The watcher that has been notified of the completed shutdown. */
  private notifiedWatcher: QbClient | undefined;

  constructor(private readonly host: SbdHost) {
    const { env, node, clock } = host;
    const guard = new SbdGuard(booleanValue(env['SBD_PACEMAKER']) === false ? 0 : WATCHER_TIMEOUT_MS);
    this.guard = runMachine(guard, clock, (watchState) => this.handleWatchState(watchState));
    this.observer = new Observer(
      node,
      clock,
      () => this.changed(),
      (cluster) => recordWatchState(cluster, node, guard.watchState, !hasSbdDisks(env)),
    );
  }

  get hasWatcher(): boolean {
    return this.subscribers.size > 0;
  }

  /** @throws CibError as `serveLibqb` */
  async serve({ listen, openCib }: SbdConnections = SOCKETS): Promise<void> {
    const { env, log } = this.host;
    await listen({ cib_ro: this.cib, pacemakerd: this.launcher }, log);
    void this.observer.follow(() => openCib(env));
  }

  /** Notifies sbd at once, since peers start counting the watchdog timeout at about this moment. */
  changed(): void {
    for (const [client, request] of this.subscribers) {
      if (this.isCibStopped) client.close();
      else client.sendEvent(request, CHANGED);
    }
    this.updateGuard();
  }

  private updateGuard(): void {
    // While the launcher waits for sbd's first ping, there is no CIB to subscribe to.
    if (['init', 'wait_for_ping'].includes(this.host.state())) return;
    this.guard.post({ kind: 'watcher', isSubscribed: this.hasWatcher });
  }

  private handleWatchState(watchState: WatchState): void {
    const { env, log } = this.host;
    if (watchState === 'watched') log('info', 'sbd watches this node');
    else {
      const text = 'sbd has no working Pacemaker watcher, so watchdog fencing does not apply to this node';
      log(hasSbdDisks(env) ? 'notice' : 'error', `${text}; to change that, ${WATCHER_REMEDY}`);
    }
    this.observer.readAgain();
  }

  /**
   * The names under which this node is reported. sbd looks for its `-n` option or else the host name, and never arms
   * itself if that node is missing from the CIB.
   */
  private get nodeNames(): string[] {
    const { env, node } = this.host;
    return [node, sbdOption(env, 'n') ?? hostname().toLowerCase()];
  }

  /** The CIB manager has exited, and will not be respawned. */
  private get isCibStopped(): boolean {
    const state = this.host.state();
    return state === 'shutdown_complete' || (state === 'shutting_down' && !this.observer.hasCib);
  }

  /**
   * The state to report in a ping reply. A completed shutdown is withheld while the watcher is connected to the CIB:
   * the watcher would crash, and sbd would reset the host.
   */
  private stateFor(client: QbClient): LauncherState {
    const state = this.host.state();
    if (state !== 'shutdown_complete') return state;
    if (this.subscribers.size > 0) {
      this.changed();
      return 'shutting_down';
    }
    this.notifiedWatcher = client;
    return state;
  }

  private readonly cib: QbService = {
    admits: (peer) => isSbdWatcher(peer) && !this.isCibStopped,
    received: (client, request) => {
      const operation = request.message.get('cib_op');
      // Treat every `cib_notify` as a subscription: sbd only unsubscribes just before it subscribes again.
      if (operation === 'cib_notify') {
        this.subscribers.set(client, request);
        this.updateGuard();
      }
      if (operation === 'cib_query') void this.query(client, request);
      else client.reply(request, cibReply(request.message));
    },
    closed: (client) => {
      this.subscribers.delete(client);
      this.updateGuard();
    },
  };

  private async query(client: QbClient, request: Packet): Promise<void> {
    const health = this.reportedHealth(await this.observer.health());
    client.reply(request, cibReply(request.message, minimalCib(health, ...this.nodeNames)));
  }

  /**
   * During a shutdown, the node is offline once its controller has left. sbd would stop feeding the watchdog at once,
   * while the other daemons are still stopping. For a pending node it first waits as long as for a lost quorum.
   */
  private reportedHealth(health: NodeHealth): NodeHealth {
    const { host } = this;
    if (host.hasLeftCleanly() && health.state !== 'unclean') return { hasDc: true, quorate: true, state: 'online' };
    const state = health.state === 'offline' && host.state() === 'shutting_down' ? 'pending' : health.state;
    return { ...health, quorate: health.quorate && host.isQuorate(), state };
  }

  private readonly launcher: QbService = {
    // After reporting shutdown, refuse new watchers: their first ping must reach the next launcher.
    admits: (peer) => isSbdWatcher(peer) && !this.notifiedWatcher,
    received: (client, request) => {
      const { clock, post } = this.host;
      if (request.message.get('crm_task') !== 'ping') throw new CibError('ENOTSUP');
      post({ kind: 'sbd-ping' });
      client.reply(request, pingReply(request.message, this.stateFor(client), clock.now()));
    },
    closed: (client) => {
      if (client === this.notifiedWatcher) this.host.post({ kind: 'sbd-disconnected' });
    },
  };
}
