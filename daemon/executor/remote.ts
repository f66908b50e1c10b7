import { type AddressInfo, createServer, type Socket } from 'node:net';
import type { RemoteGreeting } from '../../lib/clients/executor/live.js';
import { identify } from '../../lib/ipc/identity.js';
import type { DaemonName } from '../../lib/ipc/location.js';
import { secure } from '../../lib/ipc/remote/secure-stream.js';
import { type Caller, type DaemonService, type ServiceOptions, serveTrusted } from '../../lib/ipc/service.js';
import type { Log } from '../../lib/os/logging/log.js';
import { loadCredentials } from '../../lib/os/net/credentials.js';
import type { SocketConnection } from '../../lib/os/net/socket-listener.js';
import { listen } from '../../lib/os/net/sockets.js';
import { nextSerial } from '../../lib/os/serial.js';
import { type Clock, systemClock } from '../../lib/os/time/clock.js';
import type { ExecutorDriver } from './driver.js';

/** On a remote node, clients of these daemons are proxied to the connected cluster node. */
const PROXIED: readonly DaemonName[] = ['attributes', 'cib', 'controller', 'fencer'];

/**
 * A shutdown request is repeated at this interval; a cluster node that has not acknowledged the last one is dropped.
 * Its executor acknowledges without Corosync, so a stall does not count.
 */
const SHUTDOWN_RETRY_INTERVAL_MS = 20_000;

/** Serves a remote node's executor to cluster nodes, and proxies local clients to them. */
export class RemoteService implements DaemonService {
  /** The connected cluster nodes. Local clients are proxied to the last, which is the newest. */
  private readonly hosts: Caller[] = [];
  private readonly channels = new Map<number, { readonly connection: SocketConnection; readonly host: Caller }>();
  /** Cluster nodes that can acknowledge shutdown requests. `unacknowledged` holds the nodes whose reply is pending. */
  private readonly supportsShutdownAck = new WeakSet<Caller>();
  private readonly unacknowledged = new WeakSet<Caller>();
  /** Called when local clients are proxied to another cluster node, or to none. */
  onHostChanged: (isConnected: boolean) => void = () => {};
  private hasHadListener = false;
  private lastChannel = 0;
  private onAllDisconnected: (() => void) | undefined;

  constructor(
    private readonly driver: ExecutorDriver,
    private readonly log: Log,
    private readonly clock: Clock = systemClock,
    private readonly startState?: string,
  ) {}

  request(body: unknown, caller: Caller): unknown {
    if (!this.hosts.includes(caller)) {
      this.hosts.push(caller);
      this.onHostChanged(true);
    }
    this.unacknowledged.delete(caller);
    const kind = (body as { kind?: unknown } | null)?.kind;
    if (kind === 'greet') {
      this.supportsShutdownAck.add(caller);
      return {
        isResumed: this.hasHadListener,
        isHandover: this.hasHadListener && this.hosts.length > 1,
        startState: this.hasHadListener ? undefined : this.startState,
      } satisfies RemoteGreeting;
    }
    if (kind === 'listen') this.hasHadListener = true;
    return this.driver.request(body, caller);
  }

  data(channel: number, body: Buffer, caller: Caller): void {
    const open = this.channels.get(channel);
    if (open?.host !== caller) return;
    if (body.length > 0) open.connection.send(Buffer.from(body));
    else {
      this.channels.delete(channel);
      open.connection.end();
    }
  }

  gone(caller: Caller): void {
    const at = this.hosts.indexOf(caller);
    if (at >= 0) this.hosts.splice(at, 1);
    // When a connection moves, the new one opens before the old one closes, and takes over its monitors.
    this.driver.gone(caller, this.hosts.at(-1));
    for (const [channel, { connection, host }] of this.channels) {
      if (host !== caller) continue;
      this.channels.delete(channel);
      connection.destroy();
    }
    if (at === this.hosts.length) this.onHostChanged(at > 0);
    if (this.hosts.length === 0) this.onAllDisconnected?.();
  }

  /** Proxies a local client to a daemon of the cluster node. */
  accept(connection: SocketConnection, daemon: DaemonName): void {
    const host = this.hosts.at(-1);
    if (!host) {
      connection.destroy();
      return;
    }
    let channel = nextSerial(this.lastChannel);
    while (this.channels.has(channel)) channel = nextSerial(channel);
    this.lastChannel = channel;
    this.channels.set(channel, { connection, host });
    host.send({ kind: 'open', channel, daemon });
    connection.onData((chunk) => host.sendData(channel, chunk));
    connection.onClose(() => {
      if (this.channels.delete(channel)) host.sendData(channel);
    });
  }

  /** Requests a shutdown from the cluster. Resolves when no cluster node is connected. */
  leave(): Promise<void> {
    if (this.hosts.length === 0) return Promise.resolve();
    this.log('info', 'Sending shutdown request to cluster');
    return new Promise((resolve) => {
      let cancel = () => {};
      this.onAllDisconnected = () => {
        cancel();
        resolve();
      };
      const round = () => {
        cancel = this.clock.after(SHUTDOWN_RETRY_INTERVAL_MS, round);
        for (const host of [...this.hosts]) this.requestShutdown(host);
      };
      round();
    });
  }

  /** Drops a cluster node that ignored the previous request: after a power loss, its connection is never closed. */
  private requestShutdown(host: Caller): void {
    if (this.unacknowledged.has(host)) {
      this.log('warning', 'A cluster node did not acknowledge the shutdown request; no longer waiting for it');
      this.gone(host);
      return;
    }
    if (this.supportsShutdownAck.has(host)) this.unacknowledged.add(host);
    host.send({ kind: 'shutdown' });
  }
}

export interface RemoteOptions extends Omit<ServiceOptions, 'path'> {
  readonly directory: string;
  /**
   * Reads the authentication key, which may be installed after the daemon starts.
   * @throws system errors
   */
  readonly key: () => Buffer;
  /** 0 selects a free port. */
  readonly port: number;
  /** All addresses of this host if absent. */
  readonly address?: string | undefined;
}

const MAX_PENDING_HANDSHAKES = 64;
/** Refusals are logged at most once per interval, because unauthenticated peers could flood the log. */
const REFUSAL_LOG_INTERVAL_MS = 60_000;

/** Authenticates incoming connections with the shared key. */
class Authenticator {
  private readonly pending = new Set<Socket>();
  private quietUntil = -Infinity;

  constructor(private readonly options: Pick<RemoteOptions, 'key' | 'log'>) {}

  /** @returns undefined if authentication fails */
  async admit(socket: Socket): Promise<SocketConnection | undefined> {
    const { pending } = this;
    pending.add(socket);
    // A real handshake is quick, so dropping the oldest keeps idle connections from locking out a cluster node.
    const [oldest] = pending;
    if (pending.size > MAX_PENDING_HANDSHAKES) oldest?.destroy();
    socket.once('close', () => pending.delete(socket));
    const from = socket.remoteAddress;
    try {
      const connection = await secure(socket, this.options.key(), 'responder');
      this.options.log('notice', `Remote client connection accepted from ${from}`);
      return connection;
    } catch (error) {
      socket.destroy();
      this.logRefusal(`Refused a connection from ${from}: ${(error as Error).message}`);
      return undefined;
    } finally {
      pending.delete(socket);
    }
  }

  private logRefusal(text: string): void {
    const now = systemClock.monotonic();
    if (now < this.quietUntil) return;
    this.quietUntil = now + REFUSAL_LOG_INTERVAL_MS;
    this.options.log('warning', text);
  }
}

/** Listens for cluster nodes, and on the proxied daemons' sockets. */
export async function serveRemote(
  service: RemoteService,
  options: RemoteOptions,
): Promise<{ readonly port: number; readonly close: () => void }> {
  const { directory, key, port, address, log, accounts, mode } = options;
  const credentialsOf = await loadCredentials();
  const servers: { close(): void }[] = [];
  for (const daemon of PROXIED) {
    const accept = (connection: SocketConnection) => {
      try {
        // The daemon will treat this client as root on the cluster node.
        if (!connection.credentials || !identify(connection.credentials, process.geteuid?.() ?? 0, accounts).privileged)
          connection.destroy();
        else service.accept(connection, daemon);
      } catch {
        connection.destroy();
      }
    };
    servers.push(await listen(`${directory}/${daemon}`, mode, accept, credentialsOf));
  }
  const authenticator = new Authenticator({ key, log });
  const server = createServer(async (socket) => {
    const connection = await authenticator.admit(socket);
    if (connection) serveTrusted(service, connection, log);
  });
  servers.push(server);
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, address, resolve);
  });
  return {
    port: (server.address() as AddressInfo).port,
    close: () => {
      for (const each of servers) each.close();
    },
  };
}
