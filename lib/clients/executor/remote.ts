import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { CibError, fromSystemError } from '../../../cib/result/error.js';
import { encodeFrame, FRAME, FrameReader } from '../../ipc/frame.js';
import { helloId } from '../../ipc/handshake.js';
import { type DaemonName, type LocationEnvironment, socketPaths } from '../../ipc/location.js';
import { secure } from '../../ipc/remote/secure-stream.js';
import type { Environment } from '../../os/environment.js';
import type { SocketConnection } from '../../os/net/socket-listener.js';
import type { Stream } from '../../os/net/stream.js';
import { withTimeout } from '../../os/time/timeout.js';
import type { VersionRange } from '../../os/versions.js';
import { type Connection, connectionOver } from '../connection.js';
import { connectToDaemon } from '../listener.js';
import type { Executor } from './executor.js';
import { executorOver, type RemoteEvent, type RemoteGreeting } from './live.js';

export const REMOTE_PORT = 3121;

/** The default port of both ends of a connection. An invalid `PCMK_remote_port` is ignored, as in Pacemaker. */
export function defaultRemotePort(env: Environment): number {
  const port = Number(env['PCMK_remote_port']);
  return Number.isInteger(port) && port > 0 && port <= 0xffff ? port : REMOTE_PORT;
}

/** Where the cluster's key is, on all nodes. */
export const remoteKeyFile = (env: Environment): string => env['PCMK_authkey_location'] || '/etc/pacemaker/authkey';

/** @throws CibError */
export function readRemoteKey(env: Environment): Buffer {
  try {
    return readFileSync(remoteKeyFile(env));
  } catch (error) {
    throw fromSystemError(error, `Could not read ${remoteKeyFile(env)}`);
  }
}

/** The address of a node, from the parameters of its connection. */
export const endpointOf = (
  node: string,
  { server, addr, port }: Readonly<Record<string, string>>,
  defaultPort: number,
): Pick<RemoteNode, 'host' | 'port'> => ({ host: server ?? addr ?? node, port: Number(port ?? defaultPort) });

const PROBE_TIMEOUT_MS = 10_000;
const MAX_WELCOME_BYTES = 4096;

export interface RemoteNode {
  /** The node name; by default `host`. */
  readonly name?: string;
  /** Name or address. */
  readonly host: string;
  readonly port: number;
  /** Content of the cluster's key file, which the node must have, too. */
  readonly key: Buffer;
}

/** The executor of a node without the cluster stack (`pacemaker-remoted`). */
export interface RemoteExecutor extends Executor, RemoteGreeting {
  /**
   * Resolves if the node still answers.
   * @throws CibError
   */
  ping(): Promise<void>;
  /** The node requests its shutdown, and exits when this connection is closed. */
  onShutdown(listener: () => void): void;
}

/**
 * Connect to a remote node. As long as the connection lasts, commands that agents run there reach the
 * daemons of this node.
 * @param program the client's name
 * @throws CibError `ENOTCONN` if it cannot be reached, `EACCES` if it has another key
 */
export async function connectRemoteExecutor(
  node: RemoteNode,
  env: LocationEnvironment,
  program: string,
): Promise<RemoteExecutor> {
  const socket = await openSecureSocket(node);
  const connection = await attach(socket, node, env, program);
  const ping = async () => {
    await connection.request({ kind: 'agent', resource: '' });
  };
  const greeting = await connection.request<RemoteGreeting>({ kind: 'greet' }).catch((error: unknown) => {
    connection.close();
    throw error;
  });
  return {
    ...greeting,
    ...executorOver(connection),
    ping,
    // A node that hangs never completes an orderly close: open requests must fail, and relayed clients be dropped.
    close: () => socket.destroy(),
    onShutdown(listener) {
      connection.onEvent((event) => {
        if ((event as RemoteEvent).kind !== 'shutdown') return;
        // The acknowledgement. A lost connection is reported by `onClosed`.
        ping().catch(() => {});
        listener();
      });
    },
  };
}

/**
 * As `connectRemoteExecutor`, but returns the raw connection.
 * @throws CibError
 */
export async function connectRemote(node: RemoteNode, env: LocationEnvironment, program: string): Promise<Connection> {
  return attach(await openSecureSocket(node), node, env, program);
}

/**
 * Whether a node speaks one of these versions. This sends no request, so the node keeps its host.
 * @throws CibError if it does not answer
 */
export async function acceptsVersions(node: RemoteNode, versions: VersionRange): Promise<boolean> {
  const socket = await openSecureSocket(node, AbortSignal.timeout(PROBE_TIMEOUT_MS));
  const answer = new Promise<boolean>((resolve) => {
    const reader = new FrameReader(MAX_WELCOME_BYTES, (kind) => resolve(kind === FRAME.welcome));
    socket.onData((chunk) => reader.push(chunk));
  });
  socket.send(encodeFrame(FRAME.hello, helloId(versions), 'version check'));
  return withTimeout(PROBE_TIMEOUT_MS, answer).finally(() => socket.destroy());
}

async function attach(
  socket: SocketConnection,
  node: RemoteNode,
  env: LocationEnvironment,
  program: string,
): Promise<Connection> {
  const connection = connectionOver(streamOver(socket), program);
  relay(connection, node.name ?? node.host, env);
  // From now on, clients on the remote node are relayed to this node's daemons.
  await connection.request({ kind: 'agent', resource: '' });
  return connection;
}

async function openSecureSocket({ host, port, key }: RemoteNode, signal?: AbortSignal): Promise<SocketConnection> {
  const socket = await new Promise<Socket>((resolve, reject) => {
    const connecting = connect({ port, host, ...(signal && { signal }) }, () => resolve(connecting));
    connecting.once('error', (error) =>
      reject(new CibError('ENOTCONN', `cannot reach ${host}:${port}: ${error.message}`)),
    );
  });
  try {
    return await secure(socket, key, 'initiator');
  } catch (error) {
    throw new CibError(
      'EACCES',
      `cannot establish a secure connection to ${host}:${port}: ${(error as Error).message}`,
    );
  }
}

/** `ref` and `unref` do nothing, since the calling daemon stays alive anyway. */
const streamOver = (connection: SocketConnection): Stream => ({
  listen(data, closed) {
    connection.onData(data);
    connection.onClose(closed);
  },
  write: (data) => connection.send(data),
  end: () => connection.end(),
  destroy: () => connection.destroy(),
  ref: () => {},
  unref: () => {},
});

/** Relays between clients on the remote node and local daemons. An empty frame closes a channel. */
function relay(connection: Connection, node: string, env: LocationEnvironment): void {
  const channels = new Map<number, Stream>();
  const buffered = new Map<number, Buffer[]>();
  const open = async (channel: number, daemon: DaemonName) => {
    buffered.set(channel, []);
    const closeChannel = () => {
      if (channels.delete(channel)) connection.send(channel, Buffer.alloc(0));
    };
    try {
      const { stream } = await connectToDaemon(socketPaths(daemon, env));
      channels.set(channel, stream);
      stream.listen((data) => connection.send(channel, data), closeChannel);
      stream.write(encodeFrame(FRAME.relayed, 0, node));
      for (const data of buffered.get(channel) ?? []) forward(channel, data);
    } catch {
      connection.send(channel, Buffer.alloc(0));
    }
    buffered.delete(channel);
  };
  const forward = (channel: number, data: Buffer) => {
    const stream = channels.get(channel);
    if (!stream) buffered.get(channel)?.push(Buffer.from(data));
    else if (data.length > 0) stream.write(Buffer.from(data));
    else {
      channels.delete(channel);
      stream.end();
    }
  };
  connection.onEvent((received) => {
    const event = received as RemoteEvent;
    if (event.kind === 'open') void open(event.channel, event.daemon);
  });
  connection.onData(forward);
  connection.onClosed(() => {
    for (const stream of channels.values()) stream.end();
    channels.clear();
  });
}
