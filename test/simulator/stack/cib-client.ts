import type { Request, Version } from '../../../cib/operations/request.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { Driver } from '../../../daemon/cib/driver.js';
import type { LiveClient, Notification } from '../../../lib/clients/cib/client.js';
import { HEADER_SIZE } from '../../../lib/ipc/frame.js';
import type { Socket } from './process.js';

interface Answer {
  readonly version: Version;
  readonly text: string;
}

/** A client of a simulated node's real CIB daemon. @param id unique among that daemon's clients */
export function cibClient(driver: Driver, socket: Socket, id: number, program: string): LiveClient {
  const waiting = new Map<number, { reply(answer: Answer): void; fail(error: unknown): void }>();
  const listeners = new Set<(change: Notification) => void>();
  let lastRequest = 0;
  const take = (request: number) => {
    const waiter = waiting.get(request);
    waiting.delete(request);
    return waiter;
  };
  driver.attach(id, {
    done: (request, version, output) => take(request)?.reply({ version, text: output?.join('') ?? '' }),
    failed: (request, error) => take(request)?.fail(error),
    event: (frame) =>
      socket.toClient.send(() => {
        const text = frame.subarray(HEADER_SIZE).toString();
        const end = text.indexOf('\n');
        const change = { patch: parseXml(text.slice(end + 1)), ...JSON.parse(text.slice(0, end)) };
        for (const listener of listeners) listener(change);
      }),
    flush() {},
  });
  const origin = { user: 'root', client: program };
  const ask = (request: Request) =>
    socket.call<Answer>((reply, fail) => {
      waiting.set(++lastRequest, { reply, fail });
      driver.submit(id, lastRequest, { ...request, origin });
    });
  return {
    backend: 'live',
    location: 'simulated',
    async call(request) {
      const { version, text } = await ask(request);
      return { version, output: text === '' ? undefined : parseXml(text) };
    },
    queryText: async (request) => (await ask(request)).text,
    async subscribe(listener, interest) {
      listeners.add(listener);
      await socket.call<void>((reply) => reply(driver.subscribe(id, interest)));
      return () => {};
    },
    history: async () => [],
    onClosed: (listener) => socket.onClosed(listener),
    close: async () => {},
  };
}
