import { CHANGED, cibReply, pingReply } from '../../../lib/clients/sbd/messages.js';
import { minimalCib } from '../../../lib/clients/sbd/minimal-cib.js';
import type { Packet } from '../../../lib/ipc/libqb/packet.js';
import { type QbClient, type QbService, serveLibqb } from '../../../lib/ipc/libqb/server.js';
import type { Log } from '../../../lib/os/logging/log.js';
import { isSbdWatcher } from '../../../lib/os/processes/panic.js';
import type { Clock } from '../../../lib/os/time/clock.js';

/** Answers sbd's Pacemaker watcher on a remote node. If this process hangs or dies, sbd resets the host. */
export class SbdService {
  /** The subscription request of each client. */
  private readonly subscribers = new Map<QbClient, Packet>();
  private isHealthy = true;

  /** @param node the name that sbd looks for in the CIB */
  constructor(private readonly node: string) {}

  get hasWatcher(): boolean {
    return this.subscribers.size > 0;
  }

  reportHealth(isHealthy: boolean): void {
    this.isHealthy = isHealthy;
    for (const [client, request] of this.subscribers) client.sendEvent(request, CHANGED);
  }

  /** @throws CibError as `serveLibqb` */
  async serve(clock: Clock, log: Log): Promise<void> {
    const launcher: QbService = {
      admits: isSbdWatcher,
      received: (client, request) => client.reply(request, pingReply(request.message, 'running', clock.now())),
      closed: () => {},
    };
    await serveLibqb({ cib_ro: this.cib, pacemakerd: launcher }, log);
  }

  private readonly cib: QbService = {
    admits: isSbdWatcher,
    received: (client, request) => {
      const operation = request.message.get('cib_op');
      if (operation === 'cib_notify') this.subscribers.set(client, request);
      const health = { hasDc: true, quorate: true, state: this.isHealthy ? 'online' : 'unclean' } as const;
      client.reply(
        request,
        cibReply(request.message, operation === 'cib_query' ? minimalCib(health, this.node) : undefined),
      );
    },
    closed: (client) => this.subscribers.delete(client),
  };
}
