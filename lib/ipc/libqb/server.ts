import { constants } from 'node:os';
import { getSystemErrorName } from 'node:util';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { DescriptorWatch } from '../../os/ffi/descriptor-watch.js';
import { loadLibc } from '../../os/ffi/libc.js';
import type { Log } from '../../os/logging/log.js';
import { type Credentials, peerOf } from '../../os/net/credentials.js';
import { type Libqb, loadLibqb } from './library.js';
import { type Packet, readPacket, writePacket } from './packet.js';

/** A client that uses Pacemaker's libraries. Messages are dropped once it has disconnected. */
export interface QbClient {
  /** Send a response if the client waits for one, and otherwise an event. */
  reply(request: Packet, message: Element): void;
  /**
   * Send an event.
   * @param request any request of this client, for its header layout
   */
  sendEvent(request: Packet, message: Element): void;
  close(): void;
}

export interface QbService {
  /** Called before any data is read, because libqb never closes an idle unauthorised connection. */
  admits(peer: Credentials): boolean;
  received(client: QbClient, request: Packet): void;
  closed(client: QbClient): void;
}

/** `QB_IPC_SHM`: messages pass through shared memory, and the socket only signals them. */
const SHARED_MEMORY = 1;

/**
 * Serve clients of Pacemaker's libraries through the host's libqb. The sockets stay open until this process ends.
 * @param services by the names of their sockets, to which anybody can connect
 * @throws CibError `ELIBACC` if libqb is missing, or cannot listen
 */
export async function serveLibqb(
  services: Readonly<Record<string, QbService>>,
  log: Log,
): Promise<Pick<DescriptorWatch, 'stop'>> {
  const qb = await loadLibqb();
  const libc = await loadLibc();
  const watch = new DescriptorWatch(qb, () => log('crit', 'No longer serving libqb clients'));
  for (const [name, service] of Object.entries(services)) {
    const polling = pollHandlers(qb, watch, (fd) => {
      const peer = peerOf(libc, fd);
      return peer !== undefined && (peer.pid === process.pid || service.admits(peer));
    });
    const server = qb.create(name, 0, SHARED_MEMORY, serviceHandlers(qb, service, log));
    qb.setPollHandlers(server, polling);
    const status = qb.run(server);
    if (status < 0) {
      await watch.stop();
      throw new CibError('ELIBACC', `Could not start libqb IPC server ${name}: ${getSystemErrorName(status)}`);
    }
  }
  return watch;
}

/** libqb delegates polling to these handlers, and closes a descriptor that `add` rejects. */
function pollHandlers(qb: Libqb, watch: DescriptorWatch, accepts: (fd: number) => boolean) {
  const { native } = qb;
  const add = (_priority: number, fd: number, _events: number, data: unknown, dispatch: unknown): number => {
    if (!accepts(fd)) return -constants.errno.EACCES;
    watch.addRaw(fd, (events) => native.call(dispatch, qb.dispatch, fd, events, data));
    return 0;
  };
  const remove = (fd: number): number => {
    watch.remove(fd);
    return 0;
  };
  return {
    job: null,
    add: native.register(add, 'qb_watch *'),
    // libqb asks to be woken when a full socket drains, but it also retries with the next event.
    modify: native.register(() => 0, 'qb_watch *'),
    remove: native.register(remove, 'qb_unwatch *'),
  };
}

/** Service calls are deferred until libqb has returned, because they may free a connection that it is using. */
function serviceHandlers(qb: Libqb, service: QbService, log: Log) {
  const { native } = qb;
  const clients = new Map<Address, Connection>();
  const received = (address: Address, data: unknown, size: number): number => {
    const client = clients.get(address) ?? new Connection(qb, address, log);
    clients.set(address, client);
    const bytes = Buffer.from(native.decode(data, 'uint8_t', size));
    setImmediate(() => {
      try {
        service.received(client, readPacket(bytes));
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        client.drop(error.message);
      }
    });
    return 0;
  };
  const closed = (address: Address): number => {
    const client = clients.get(address);
    if (!client) return 0;
    clients.delete(address);
    client.isOpen = false;
    setImmediate(() => service.closed(client));
    return 0;
  };
  return {
    accept: null,
    created: null,
    destroyed: null,
    received: native.register(received, 'qb_received *'),
    closed: native.register(closed, 'qb_closed *'),
  };
}

/** The address of a `qb_ipcs_connection_t`. */
type Address = number | bigint;

class Connection implements QbClient {
  /** False once libqb has closed the connection, after which `address` must not be used. */
  isOpen = true;

  constructor(
    private readonly qb: Libqb,
    private readonly address: Address,
    private readonly log: Log,
  ) {}

  reply(request: Packet, message: Element): void {
    this.send(request.waits ? 'sendResponse' : 'sendEvent', writePacket(request, message));
  }

  sendEvent(request: Packet, message: Element): void {
    this.send('sendEvent', writePacket(request, message));
  }

  close(): void {
    if (this.isOpen) this.qb.disconnect(this.address);
  }

  drop(why: string): void {
    this.log('warning', `Disconnecting libqb client: ${why}`);
    this.close();
  }

  /** A client that misses a message is disconnected, so that it does not act on stale state. */
  private send(how: 'sendResponse' | 'sendEvent', bytes: Buffer): void {
    if (this.isOpen && this.qb[how](this.address, bytes, bytes.length) < 0)
      this.drop('client is not reading its messages');
  }
}
