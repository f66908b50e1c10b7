import t from 'tap';
import { CibError } from '../../../../cib/result/error.js';
import type { LiveClient } from '../../../../lib/clients/cib/client.js';
import { ReconnectingClient } from '../../../../lib/clients/cib/reconnecting.js';

/** A daemon that answers with its own name until it ends. */
function daemon(location: string): { readonly client: LiveClient; end(): void } {
  const listeners: (() => void)[] = [];
  let isOver = false;
  const queryText = async (): Promise<string> => {
    if (isOver) throw new CibError('ENOTCONN');
    return location;
  };
  const client = { location, queryText, onClosed: (listener: () => void) => listeners.push(listener) };
  return {
    client: client as unknown as LiveClient,
    end() {
      isOver = true;
      for (const listener of listeners) listener();
    },
  };
}

t.test('the next request reconnects after the daemon has exited', async (t) => {
  const one = daemon('node1');
  const two = daemon('node2');
  const left = [two.client];
  const client = new ReconnectingClient(one.client, async () => {
    const next = left.shift();
    if (!next) throw new CibError('ENOTCONN');
    return next;
  });
  const ask = () => client.queryText({ operation: 'query' });
  t.equal(await ask(), 'node1');
  one.end();
  t.equal(await ask(), 'node2');
  t.equal(client.location, 'node2');
  two.end();
  await t.rejects(ask(), { code: 'ENOTCONN' });
});

t.test('concurrent requests share one new connection', async (t) => {
  const first = daemon('old');
  let opened = 0;
  const client = new ReconnectingClient(first.client, async () => daemon(`new${++opened}`).client);
  first.end();
  t.same(await Promise.all([1, 2].map(() => client.queryText({ operation: 'query' }))), ['new1', 'new1']);
});
