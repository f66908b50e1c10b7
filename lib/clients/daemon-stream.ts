import { connect } from 'node:net';
import type { Stream } from '../os/net/stream.js';

/**
 * Connects to a Unix socket. The executable replaces this module with the faster `build/bun/daemon-stream.js`.
 * @returns the error code on failure
 */
export function connectTo(path: string): Promise<Stream | string> {
  return new Promise((resolve) => {
    const socket = connect(path);
    socket.once('connect', () => {
      resolve({
        listen(data, closed) {
          socket.on('data', data);
          socket.on('close', closed);
        },
        write: (data) => void socket.write(data),
        end: () => void socket.end(),
        destroy: () => void socket.destroy(),
        ref: () => void socket.ref(),
        unref: () => void socket.unref(),
      });
    });
    // Once connected, `close` follows.
    socket.on('error', (error: NodeJS.ErrnoException) => {
      socket.destroy();
      resolve(error.code ?? 'ENOTCONN');
    });
  });
}
