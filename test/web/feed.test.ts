/** The status feed when a daemon hangs. */
import t from 'tap';
import { parseXml } from '../../cib/xml/parse.js';
import { type Clock, systemClock } from '../../lib/os/time/clock.js';
import type { ClusterAccess } from '../../web/access.js';
import { Feed } from '../../web/feed.js';
import { cibWith } from '../harness/cib.js';

/** Every timeout expires as soon as the pending promises have settled. */
const clock: Clock = { ...systemClock, after: (_, callback) => systemClock.after(0, callback) };

function feedWith(hung: Set<string>): Feed {
  const reply = (daemon: string, value: unknown) => new Promise((resolve) => hung.has(daemon) || resolve(value));
  const call = ({ operation = '' }) => reply('cib', operation === 'query' ? { output: parseXml(cibWith({})) } : {});
  const access = {
    cib: async () => ({ backend: 'live', call, onClosed() {}, close() {} }),
    fencer: async () => ({ history: () => reply('fencer', []), close() {} }),
  };
  return new Feed(access as unknown as ClusterAccess, undefined, clock);
}

t.test('a query that timed out is repeated without waiting for a CIB change', async (t) => {
  const hung = new Set(['cib']);
  const feed = feedWith(hung);
  t.equal((await feed.current()).kind, 'lost');
  hung.clear();
  t.equal((await feed.current()).kind, 'view');
});

t.test('a hung fencer does not freeze the status', async (t) => {
  t.equal((await feedWith(new Set(['fencer'])).current()).kind, 'view');
});
