import type { Request } from '../../../cib/operations/request.js';
import type { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { Driver } from '../../../daemon/cib/driver.js';
import { type Daemon, Session } from '../../../daemon/cib/session.js';
import { LIMITS } from '../../../daemon/cib/settings.js';
import type { LiveClient, Notification } from '../../../lib/clients/cib/client.js';
import { getVersion, readEntries, writeHello, writeRequest } from '../../../lib/clients/cib/protocol.js';
import type { AdmittedClient } from '../../../lib/ipc/admission.js';
import { encodeFrame, FRAME, type FrameKind, FrameReader } from '../../../lib/ipc/frame.js';
import { helloId } from '../../../lib/ipc/handshake.js';
import { readError } from '../../../lib/ipc/message.js';
import type { SocketConnection } from '../../../lib/os/net/socket-listener.js';
import type { Socket } from './process.js';

export interface ClientSocket extends Pick<Socket, 'call' | 'onClosed'> {
  readonly toClient: { send(deliver: () => void): void };
}

interface Answer {
  readonly done: Buffer;
  readonly text: string;
}

interface Waiter {
  readonly chunks: Buffer[];
  reply(answer: Answer): void;
  fail(error: CibError): void;
}

const daemonOf = (driver: Driver): Daemon => ({
  limits: LIMITS,
  node: 'simulated',
  submit: (client, id, request) => driver.submit(client, id, request),
  subscribe: (client, interest) => driver.subscribe(client, interest),
  gone: (client) => driver.gone(client),
  history: (range) => driver.history(range),
  isUnrestricted: (user) => driver.isUnrestricted(user),
  actingAs: ({ user }) => ({ user }),
  take: (_, work) => work(),
});

/**
 * Attaches root's session to the daemon.
 * @param send receives its output
 * @returns what feeds it input
 */
function openSession(driver: Driver, id: number, send: (data: Buffer) => void): (chunk: Buffer) => void {
  let feed = (_chunk: Buffer): void => {};
  const connection: SocketConnection = {
    credentials: undefined,
    backlog: 0,
    send,
    end() {},
    destroy() {},
    pause() {},
    resume() {},
    onClose() {},
    onData(listener) {
      feed = listener;
    },
  };
  const identity = { uid: 0, user: 'root', groups: [], privileged: true };
  const admitted = { connection, identity, log() {}, onHandshake() {}, setBuffered: () => true };
  driver.attach(id, new Session(id, admitted as unknown as AdmittedClient, daemonOf(driver)));
  return feed;
}

/**
 * A client of a simulated node's real CIB daemon, over its real protocol. The product's client loads modules on demand,
 * which takes real time and would make runs irreproducible.
 * @param id unique among that daemon's clients
 */
export function cibClient(
  driver: Driver,
  socket: ClientSocket,
  id: number,
  program: string,
  remoteNode?: string,
  command?: string,
): LiveClient {
  const waiting = new Map<number, Waiter>();
  const listeners = new Set<(change: Notification) => void>();
  let lastRequest = 0;
  const notify = (text: string) => {
    const end = text.indexOf('\n');
    const change = { patch: parseXml(text.slice(end + 1)), ...JSON.parse(text.slice(0, end)) };
    for (const listener of listeners) listener(change);
  };
  const reader = new FrameReader(LIMITS.messageBytes, (kind, request, frame) => {
    const waiter = waiting.get(request);
    const body = Buffer.from(frame);
    if (kind === FRAME.event) socket.toClient.send(() => notify(body.toString()));
    else if (kind === FRAME.chunk) waiter?.chunks.push(body);
    else if (kind !== FRAME.delayed && waiter && waiting.delete(request)) {
      if (kind === FRAME.done) waiter.reply({ done: body, text: Buffer.concat(waiter.chunks).toString() });
      else waiter.fail(readError(body.toString()));
    }
  });
  const feed = openSession(driver, id, (data) => reader.push(data));
  if (remoteNode) feed(encodeFrame(FRAME.relayed, 0, remoteNode));
  feed(encodeFrame(FRAME.hello, helloId(), writeHello({ program, ...(command && { command }) })));
  const exchange = (kind: FrameKind, body: string) =>
    socket.call<Answer>((reply, fail) => {
      waiting.set(++lastRequest, { chunks: [], reply, fail });
      feed(encodeFrame(kind, lastRequest, body));
    });
  const ask = (request: Request) => exchange(FRAME.request, writeRequest(request));
  return {
    backend: 'live',
    location: 'simulated',
    async call(request) {
      const { done, text } = await ask(request);
      return { version: getVersion(done), output: text === '' ? undefined : parseXml(text) };
    },
    queryText: async (request) => (await ask(request)).text,
    async subscribe(listener, interest) {
      listeners.add(listener);
      await exchange(FRAME.subscribe, interest ? JSON.stringify(interest) : '');
      return () => {};
    },
    history: async (range) => readEntries((await exchange(FRAME.history, JSON.stringify(range))).text),
    onClosed: (listener) => socket.onClosed(listener),
    close: async () => {},
  };
}
