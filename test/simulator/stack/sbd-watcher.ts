import { Element } from '../../../cib/xml/element.js';
import type { QbClient, QbService } from '../../../lib/ipc/libqb/server.js';
import type { Process } from './process.js';

/** sbd's Pacemaker watcher, connected to one launcher. */
export class SbdWatcher {
  /** Whether the last CIB has quorum; undefined if it names no DC, or a newer one is awaited. */
  isQuorate: boolean | undefined;
  private isSubscribed = false;
  private isDismissed = false;

  /** @param services by the names of their sockets */
  constructor(
    private readonly launcher: Process,
    private readonly services: Readonly<Record<string, QbService>>,
  ) {}

  private readonly pingClient: QbClient = {
    reply: (_, message) => {
      this.isDismissed = message.some((element) => element.get('pacemakerd_state') === 'shutdown_complete');
    },
    sendEvent() {},
    close() {},
  };

  private readonly cibClient: QbClient = {
    reply: (_, message) => {
      const cib = message.child('cib_calldata')?.child('cib');
      if (cib) this.isQuorate = cib.has('dc-uuid') ? cib.get('have-quorum') === '1' : undefined;
    },
    sendEvent: () => this.query(),
    close: () => this.unsubscribe(),
  };

  /** @param readsCib false for a watcher that does not work */
  poll(readsCib: boolean): void {
    if (!this.launcher.isRunning) return;
    if (this.isDismissed) {
      this.services['pacemakerd']?.closed(this.pingClient);
      return;
    }
    this.send('pacemakerd', this.pingClient, { crm_task: 'ping' });
    if (!readsCib) this.unsubscribe();
    else if (!this.isSubscribed) {
      this.isSubscribed = true;
      this.send('cib_ro', this.cibClient, { cib_op: 'cib_notify' });
      this.query();
    }
  }

  private query(): void {
    this.isQuorate = undefined;
    this.send('cib_ro', this.cibClient, { cib_op: 'cib_query' });
  }

  /** It does not subscribe again to the same launcher. */
  private unsubscribe(): void {
    this.isQuorate = undefined;
    this.services['cib_ro']?.closed(this.cibClient);
  }

  private send(socket: string, client: QbClient, attributes: Record<string, string>): void {
    const packet = { id: 1, layout: 'current', waits: true, message: new Element('request', attributes) };
    this.services[socket]?.received(client, packet as Parameters<QbService['received']>[1]);
  }
}
