import { createSocket } from 'node:dgram';
import { isIPv6 } from 'node:net';

export interface Endpoint {
  readonly address: string;
  readonly port: number;
}

/** Datagrams that are sent and received at one address. */
export interface Datagrams {
  /** What cannot be sent is lost, as on any network. */
  send(to: Endpoint, data: Buffer): void;
  close(): void;
}

/** Bytes that may wait to be read: bursts of a whole ring. */
const RECEIVE_BUFFER = 4 * 1024 * 1024;

/** Each stopped node can make one attempt fail. */
const MAX_ATTEMPTS = 64;

/** @throws the system's error: `EADDRINUSE`, `EADDRNOTAVAIL` … */
export async function openDatagrams(at: Endpoint, receive: (from: Endpoint, data: Buffer) => void): Promise<Datagrams> {
  const socket = createSocket(isIPv6(at.address) ? 'udp6' : 'udp4');
  await new Promise<void>((resolve, reject) => {
    socket.once('error', reject);
    socket.bind(at.port, at.address, resolve);
  });
  socket.removeAllListeners('error');
  // A port where nobody listens is reported; the protocol finds out by itself.
  socket.on('error', () => {});
  socket.on('message', (data, from) => receive(from, data));
  try {
    socket.setRecvBufferSize(RECEIVE_BUFFER);
  } catch {
    // A smaller one only costs retransmissions.
  }
  let isClosed = false;
  const send = ({ port, address }: Endpoint, data: Buffer, attempt: number): void =>
    socket.send(data, port, address, (error) => {
      // Bun says here that an earlier datagram found nobody, and does not send this one.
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
