import { createSocket } from 'node:dgram';
import { isIPv6 } from 'node:net';

export interface Endpoint {
  readonly address: string;
  readonly port: number;
}

/** A bound UDP socket. */
export interface Datagrams {
  /** Drops a datagram that cannot be sent. */
  send(to: Endpoint, data: Buffer): void;
  close(): void;
}

/** Large enough for a burst from the whole ring. */
const RECEIVE_BUFFER_BYTES = 4 * 1024 * 1024;

/** Send attempts per datagram. Each stopped node can fail one attempt with a delayed "port unreachable" error. */
const MAX_ATTEMPTS = 64;

/** @throws the system's error: `EADDRINUSE`, `EADDRNOTAVAIL` … */
export async function openDatagrams(at: Endpoint, receive: (from: Endpoint, data: Buffer) => void): Promise<Datagrams> {
  const socket = createSocket(isIPv6(at.address) ? 'udp6' : 'udp4');
  await new Promise<void>((resolve, reject) => {
    socket.once('error', (error) => {
      socket.close();
      reject(error);
    });
    socket.bind(at.port, at.address, resolve);
  });
  socket.removeAllListeners('error');
  // Ignores "port unreachable": the protocol detects lost peers itself.
  socket.on('error', () => {});
  socket.on('message', (data, from) => receive(from, data));
  try {
    socket.setRecvBufferSize(RECEIVE_BUFFER_BYTES);
  } catch {
    // A smaller buffer only causes more retransmissions.
  }
  let isClosed = false;
  const send = ({ port, address }: Endpoint, data: Buffer, attempt: number): void =>
    socket.send(data, port, address, (error) => {
      // Bun reports an earlier datagram's "port unreachable" here, and does not send this one.
      if (error && !isClosed && attempt < MAX_ATTEMPTS) send({ port, address }, data, attempt + 1);
    });
  return {
    send: (to, data) => send(to, data, 1),
    close() {
      isClosed = true;
      socket.close();
    },
  };
}
