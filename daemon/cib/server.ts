import { Admission, admissionLimits } from '../../lib/ipc/admission.js';
import { actingAs } from '../../lib/ipc/identity.js';
import { Turns } from '../../lib/ipc/turns.js';
import { systemAccounts } from '../../lib/os/accounts.js';
import type { Log } from '../../lib/os/logging/log.js';
import { loadCredentials } from '../../lib/os/net/credentials.js';
import type { SocketConnection } from '../../lib/os/net/socket-listener.js';
import { listen } from '../../lib/os/net/sockets.js';
import { descriptorLimit, yieldToEventLoop } from '../../lib/os/processes/process.js';
import { systemClock } from '../../lib/os/time/clock.js';
import type { Driver } from './driver.js';
import { type Daemon, type Limits, Session } from './session.js';

export interface ServerOptions {
  readonly driver: Driver;
  readonly limits: Limits;
  /** The socket's path. */
  readonly path: string;
  /** Name of this node. */
  readonly node: string;
  readonly log: Log;
}

export interface Serving {
  /** Stop accepting clients and requests. */
  close(): void;
  /** Close the connections, once replies have been sent. */
  drop(): void;
}

/** Time for a client to read its last replies at shutdown. */
const DRAIN_TIMEOUT_MS = 1000;

/** Accept clients. Any user can connect, and is identified by the socket's peer credentials. */
export async function serve({ driver, limits, path, node, log }: ServerOptions): Promise<Serving> {
  const admission = new Admission({
    limits: admissionLimits(descriptorLimit()),
    daemon: process.geteuid?.() ?? 0,
    accounts: systemAccounts,
    clock: systemClock,
    log,
  });
  const turns = new Turns({ now: systemClock.monotonic, pause: yieldToEventLoop });
  driver.onBusy = (busy) => (busy ? turns.hold() : turns.release());
  const daemon: Daemon = {
    limits,
    node,
    submit: (client, id, request) => driver.submit(client, id, request),
    subscribe: (client, interest) => driver.subscribe(client, interest),
    gone: (client) => driver.gone(client),
    history: (range) => driver.history(range),
    isUnrestricted: (name) => driver.isUnrestricted(name),
    take: (uid, work) => turns.take(uid, work),
    actingAs: (identity, claimed) => actingAs(identity, claimed, systemAccounts),
  };
  const connections = new Set<SocketConnection>();
  let lastId = 0;
  const accept = (connection: SocketConnection) => {
    const admitted = admission.enter(connection);
    if (!admitted) return;
    connections.add(connection);
    connection.onClose(() => connections.delete(connection));
    const id = ++lastId;
    driver.attach(id, new Session(id, admitted, daemon));
  };
  const server = await listen(path, 0o666, accept, await loadCredentials());
  return {
    close() {
      server.close();
      for (const connection of connections) connection.pause();
    },
    drop() {
      for (const connection of connections) {
        connection.end();
        setTimeout(() => connection.destroy(), DRAIN_TIMEOUT_MS).unref();
      }
    },
  };
}
