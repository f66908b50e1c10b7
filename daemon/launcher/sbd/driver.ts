import { booleanValue } from '../../../cib/options/boolean.js';
import { CibError } from '../../../cib/result/error.js';
import { openLive } from '../../clients/cib/live.js';
import type { LauncherState } from '../../clients/launcher/launcher.js';
import { CHANGED, cibReply, pingReply } from '../../clients/sbd/messages.js';
import { cibOf } from '../../clients/sbd/standing.js';
import type { Log } from '../../host/logging/log.js';
import { isSbdWatcher } from '../../host/processes/panic.js';
import type { Clock } from '../../host/time/clock.js';
import type { Packet } from '../../ipc/libqb/packet.js';
import { type QbClient, type QbService, serveLibqb } from '../../ipc/libqb/server.js';
import type { LauncherEvent } from '../core.js';
import { Observer } from './observer.js';

export interface SbdWorld {
  readonly env: NodeJS.ProcessEnv;
  readonly clock: Clock;
  readonly log: Log;
  /** Name of this node. */
  readonly node: string;
  state(): LauncherState;
  /** By the cluster layer. The CIB learns of a loss from a controller, which may hang. */
  isQuorate(): boolean;
  post(event: LauncherEvent): void;
}

/** Answers sbd's watcher of Pacemaker, which lets the watchdog be fed only while it hears that all is well. */
export class SbdDriver {
  private readonly observer: Observer;
  /** With the requests by which they have subscribed. */
  private readonly subscribers = new Map<QbClient, Packet>();
  /** Who has been told that all has stopped. */
  private dismissed: QbClient | undefined;

  constructor(private readonly world: SbdWorld) {
    this.observer = new Observer(world.node, world.clock, () => this.changed());
  }

  /** Whether daemons are to wait for sbd. Both settings are on unless they are switched off (sbd(8)). */
  get syncsStart(): boolean {
    return ['SBD_PACEMAKER', 'SBD_SYNC_RESOURCE_STARTUP'].every((name) => booleanValue(this.world.env[name]) !== false);
  }

  /** @throws CibError as `serveLibqb` */
  async serve(): Promise<void> {
    const { env, log } = this.world;
    await serveLibqb({ cib_ro: this.cib, pacemakerd: this.launcher }, log);
    void this.observer.follow(() => openLive(env, 'pacemakerd'));
  }

  /** Have sbd look again now: others begin to count its time at about this moment. */
  changed(): void {
    for (const [client, request] of this.subscribers) {
      if (this.isCibOver) client.close();
      else client.tell(request, CHANGED);
    }
  }

  /** The CIB daemon has ended, and will not be started again. */
  private get isCibOver(): boolean {
    const state = this.world.state();
    return state === 'shutdown_complete' || (state === 'shutting_down' && !this.observer.hasCib);
  }

  /** A watcher that hears of the end while it still has a CIB crashes, and then sbd resets the host. */
  private stateFor(client: QbClient): LauncherState {
    const state = this.world.state();
    if (state !== 'shutdown_complete') return state;
    if (this.subscribers.size > 0) {
      this.changed();
      return 'shutting_down';
    }
    this.dismissed = client;
    return state;
  }

  private readonly cib: QbService = {
    admits: (peer) => isSbdWatcher(peer) && !this.isCibOver,
    received: (client, request) => {
      const operation = request.message.get('cib_op');
      // sbd takes a subscription back only to make it anew.
      if (operation === 'cib_notify') this.subscribers.set(client, request);
      if (operation === 'cib_query') void this.query(client, request);
      else client.reply(request, cibReply(request.message));
    },
    closed: (client) => this.subscribers.delete(client),
  };

  private async query(client: QbClient, request: Packet): Promise<void> {
    const standing = await this.observer.standing();
    const quorate = standing.quorate && this.world.isQuorate();
    client.reply(request, cibReply(request.message, cibOf({ ...standing, quorate }, this.world.node)));
  }

  private readonly launcher: QbService = {
    // The watcher that follows one that was dismissed is for the next launcher, which waits for its first ping.
    admits: (peer) => isSbdWatcher(peer) && !this.dismissed,
    received: (client, request) => {
      const { clock, post } = this.world;
      if (request.message.get('crm_task') !== 'ping') throw new CibError('ENOTSUP');
      post({ kind: 'sbd-asked' });
      client.reply(request, pingReply(request.message, this.stateFor(client), clock.now()));
    },
    closed: (client) => {
      if (client === this.dismissed) this.world.post({ kind: 'sbd-left' });
    },
  };
}
