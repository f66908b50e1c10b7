/** `lib/clients/daemon-stream.ts` on Bun's sockets, because `node:net` would use half of a tool's 8 ms budget. */
export async function connectTo(path) {
  let data = (_chunk) => {};
  let closed = () => {};
  /** Unsent chunks. */
  const sendQueue = [];
  let ending = false;
  const send = (socket) => {
    while (sendQueue.length > 0) {
      const [first] = sendQueue;
      const written = socket.write(first);
      if (written < first.length) {
        // Negative if the connection is closed: `close` follows.
        if (written > 0) sendQueue[0] = first.subarray(written);
        return;
      }
      sendQueue.shift();
    }
    if (ending) socket.end();
  };
  const handlers = {
    data: (_, chunk) => data(chunk),
    drain: send,
    close: () => closed(),
    end: (socket) => socket.end(),
    error: (socket) => socket.terminate(),
    connectError() {},
  };
  let socket;
  try {
    socket = await Bun.connect({ unix: path, socket: handlers });
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code ?? 'ENOTCONN';
  }
  return {
    listen(onData, onClosed) {
      data = onData;
      closed = onClosed;
    },
    write(chunk) {
      sendQueue.push(chunk);
      if (sendQueue.length === 1) send(socket);
    },
    end() {
      ending = true;
      send(socket);
    },
    destroy: () => socket.terminate(),
    ref: () => socket.ref(),
    unref: () => socket.unref(),
  };
}
