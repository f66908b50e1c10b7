import { connect, createServer, type Socket } from 'node:net';
import type { Credentials, ReadCredentials } from './credentials.js';

/** A connected client, as a stream of bytes. */
export interface SocketConnection {
  /** The peer's credentials, if the listener reads them. */
  readonly credentials: Credentials | undefined;
  /** Bytes in the send buffer. */
  readonly backlog: number;
  send(data: Buffer): void;
  /** Flushes the send buffer, then closes. */
  end(): void;
  destroy(): void;
  pause(): void;
  resume(): void;
  onData(listener: (chunk: Buffer) => void): void;
  /** Called once, however the connection ends. */
  onClose(listener: () => void): void;
}

export interface Listener {
  /** Stops accepting connections. */
  close(): void;
}

/**
 * Listens on a path that does not exist yet. The executable uses the cheaper `build/bun/socket-listener.js` instead of
 * this file.
 * @throws the system's error
 */
export async function acceptAt(
  path: string,
  accept: (connection: SocketConnection) => void,
  credentialsOf: ReadCredentials,
): Promise<Listener> {
  const server = createServer((socket) => accept(connectionOf(socket, credentialsOf(socket))));
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen({ path, backlog: 511 }, resolve);
  });
  return server;
}

/** Whether a process listens on this socket. */
export function isListening(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(path);
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', () => resolve(false));
  });
}

function connectionOf(socket: Socket, credentials: Credentials | undefined): SocketConnection {
  socket.on('error', () => socket.destroy());
  return {
    credentials,
    get backlog() {
      return socket.writableLength;
    },
    send: (data) => {
      if (!socket.destroyed) socket.write(data);
    },
    end: () => socket.end(),
    destroy: () => socket.destroy(),
    pause: () => socket.pause(),
    resume: () => socket.resume(),
    onData: (listener) => socket.on('data', listener),
    onClose: (listener) => socket.once('close', listener),
  };
}
