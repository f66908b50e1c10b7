/**
 * `lib/os/net/socket-listener.ts` on Bun's sockets. Each tool run opens a connection, and creating a `node:net` stream
 * takes longer than answering its request.
 */
import { connectTo } from './daemon-stream.js';

/** A client connection, with its listeners and unsent data. */
class Connection {
  sendQueue = [];
  backlog = 0;
  ending = false;
  receive = () => {};
  closeListeners = [];

  constructor(socket, credentials) {
    this.socket = socket;
    this.credentials = credentials;
  }

  send(data) {
    if (this.ending) return;
    this.sendQueue.push(data);
    this.backlog += data.length;
    if (this.sendQueue.length === 1) this.write();
  }

  end() {
    this.ending = true;
    if (this.sendQueue.length === 0) this.socket.shutdown();
  }

  destroy = () => this.socket.terminate();
  pause = () => this.socket.pause();
  resume = () => this.socket.resume();

  onData(listener) {
    this.receive = listener;
  }

  onClose(listener) {
    this.closeListeners.push(listener);
  }

  write() {
    while (this.sendQueue.length > 0) {
      const [first] = this.sendQueue;
      const written = this.socket.write(first);
      // Negative if the connection is closed: `close` follows.
      if (written > 0) this.backlog -= written;
      if (written < first.length) {
        if (written > 0) this.sendQueue[0] = first.subarray(written);
        return;
      }
      this.sendQueue.shift();
    }
    if (this.ending) this.socket.shutdown();
  }

  closed() {
    for (const listener of this.closeListeners.splice(0)) listener();
  }
}

const handlers = {
  data: ({ data: connection }, chunk) => connection.receive(chunk),
  drain: ({ data: connection }) => connection.write(),
  // As with Node's streams, a half-closed connection gets no further replies.
  end: (socket) => socket.end(),
  close: ({ data: connection }) => connection.closed(),
  error: (socket) => socket.terminate(),
};

export async function acceptAt(path, accept, credentialsOf) {
  const open = (socket) => {
    socket.data = new Connection(socket, credentialsOf({ _handle: socket }));
    accept(socket.data);
  };
  const listener = Bun.listen({ unix: path, socket: { ...handlers, open } });
  return { close: () => listener.stop() };
}

export async function isListening(path) {
  const stream = await connectTo(path);
  if (typeof stream === 'string') return false;
  stream.destroy();
  return true;
}
