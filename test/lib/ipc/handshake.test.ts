import t from 'tap';
import { connectionOver } from '../../../lib/clients/connection.js';
import { encodeFrame, FRAME } from '../../../lib/ipc/frame.js';
import { helloId } from '../../../lib/ipc/handshake.js';
import { serveTrusted } from '../../../lib/ipc/service.js';
import type { SocketConnection } from '../../../lib/os/net/socket-listener.js';
import { PROTOCOL_VERSIONS } from '../../../lib/os/versions.js';

type Receiver = (data: Buffer) => void;
const nothing = () => {};

/** A client whose hello has this id, and a service as a remote node runs it. */
function connect(offer: number) {
  let toClient: Receiver = nothing;
  let toDaemon: Receiver = nothing;
  const served: unknown[] = [];
  const socket: Partial<SocketConnection> = {
    backlog: 0,
    onData: (receiver) => (toDaemon = receiver),
    send: (data) => queueMicrotask(() => toClient(data)),
    onClose: nothing,
    end: nothing,
  };
  serveTrusted({ request: (body) => served.push(body) }, socket as SocketConnection, nothing);
  const stream = {
    listen: (receiver: Receiver) => (toClient = receiver),
    write: (frame: Buffer) => toDaemon(frame[4] === FRAME.hello ? encodeFrame(FRAME.hello, offer, 'test') : frame),
    end: nothing,
    destroy: nothing,
    ref: nothing,
    unref: nothing,
  };
  return { client: connectionOver(stream, 'test'), served, toClient };
}

t.test('a client is served if it has a version in common with the daemon', async (t) => {
  const { max } = PROTOCOL_VERSIONS;
  for (const offer of [helloId({ min: 1, max }), helloId(), helloId({ min: max, max: max + 1 })])
    t.equal(await connect(offer).client.request({}), 1);
  const { client, served } = connect(helloId({ min: 90, max: 91 }));
  await t.rejects(client.request({}), { code: 'EPROTONOSUPPORT', message: /client 90-91/ });
  t.same(served, []);
  await t.rejects(connect(helloId({ min: 1, max: 3 })).client.request({}), { message: /mismatch: .*client 1-3/ });
});

t.test('a malformed reply ends the connection, not the client', async (t) => {
  for (const frame of [encodeFrame(FRAME.done, 1, '{'), encodeFrame(FRAME.event, 0, 'null'), Buffer.alloc(4)]) {
    const { client, toClient } = connect(helloId());
    const reply = client.request({});
    toClient(frame);
    await t.rejects(reply, { code: 'EPROTO' });
  }
});
