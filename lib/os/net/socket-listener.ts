import { connect, createServer, type Socket } from 'node:net';
import type { Credentials, ReadCredentials } from './credentials.js';

/** A connected client, as a stream of bytes. */
export interface SocketConnection {
  /** The process at the other end, if the listener was told how to ask. */
  readonly credentials: Credentials | undefined;
  /** Bytes that were sent but that the client has not taken yet. */
  readonly backlog: number;
  send(data: Buffer): void;
  /** Send what is waiting, then close. */
  end(): void;
  destroy(): void;
  /** Take no more data, or go on. */
  pause(): void;
  resume(): void;
  onData(listener: (chunk: Buffer) => void): void;
  /** Called once, however the connection ends. */
  onClose(listener: () => void): void;
}

export interface Listener {
  /** Take no more clients. */
  close(): void;
}

/**
 * Take clients at a path where no file is. The executable is built with `build/bun/socket-listener.js` in the place
 * of this file, which does the same at less cost.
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

/** Does anybody take clients there? */
export function answers(path: string): Promise<boolean> {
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
