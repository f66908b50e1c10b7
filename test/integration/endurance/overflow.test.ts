import t from 'tap';
import { compareAge } from '../../../cib/cluster/history/order.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { NO_TERM, readKey, writeKey } from '../../../daemon/controller/transition/key.js';
import { nextSerial } from '../../../lib/os/serial.js';
import { systemClock } from '../../../lib/os/time/clock.js';
import { FakeMembership } from '../../simulator/membership.js';
import { startCib } from '../../simulator/replicated-cib.js';
import { Timeline } from '../../simulator/timeline.js';
import { Cluster, MEMBERS } from './cluster.js';

const DAY_MS = 86_400_000;

t.test('a timer beyond 24.8 days fires on time, and can be cancelled late', async (t) => {
  const timeline = new Timeline();
  const fired: number[] = [];
  const real = { setTimeout, clearTimeout };
  Object.assign(globalThis, {
    setTimeout: (callback: () => void, delay: number) => timeline.after(delay < 2 ** 31 ? delay : 1, callback),
    clearTimeout: (cancel: () => void) => cancel(),
  });
  try {
    systemClock.after(60 * DAY_MS, () => fired.push(timeline.now));
    timeline.after(
      30 * DAY_MS,
      systemClock.after(40 * DAY_MS, () => fired.push(timeline.now)),
    );
    timeline.run(365 * DAY_MS);
  } finally {
    Object.assign(globalThis, real);
  }
  t.same(fired, [60 * DAY_MS]);
});

t.test('message ids stay within 32 bits', async (t) => {
  t.same([0, 2 ** 31 - 1, 2 ** 32 - 2, 2 ** 32 - 1].map(nextSerial), [1, 2 ** 31, 2 ** 32 - 1, 1]);
});

t.test('call ids and transition numbers go beyond 2^31', async (t) => {
  const entry = (call: number) => new Element('lrm_rsc_op', { id: `op${call}`, 'call-id': String(call) });
  t.equal(compareAge(entry(2 ** 31 + 1), entry(2 ** 31), { log: [], findings: [], warned: new Set() }), 1);
  const key = { action: 1, transition: 2 ** 31, expected: 0, term: NO_TERM };
  t.same(readKey(writeKey(key)), key);
});

t.test('num_updates starts again after 2^31, in the middle of a transition', async (t) => {
  const cluster = await Cluster.start();
  const { host, random, reality, timeline } = cluster;
  const node = cluster.node(0);
  const ids = ['a', 'b', 'c', 'd'];
  const members = ids.map((id) => `<primitive id="${id}" class="ocf" provider="test" type="Simulated"/>`);
  await cluster.ask(node, {
    operation: 'create',
    section: 'resources',
    input: parseXml(`<group id="g">${members.join('')}</group>`),
  });
  await cluster.ask(node, { operation: 'modify', input: new Element('cib', { num_updates: String(2 ** 31 - 4) }) });
  t.match(await cluster.ask(node, { operation: 'query' }), /num_updates="21474836\d\d"/);
  await cluster.until(() => cluster.isIdle && ids.every((id) => reality.places(id).length === 1));
  await timeline.play(1000);
  const text = await cluster.ask(node, { operation: 'query' });
  t.match(text, /num_updates="\d\d?"/);
  for (const other of cluster.nodes) t.equal(await cluster.ask(other, { operation: 'query' }), text);

  await cluster.ask(node, { operation: 'modify', input: new Element('group', { id: 'g', description: 'later' }) });
  await timeline.play(500);
  const alone = new FakeMembership(timeline, random, MEMBERS.slice(0, 1));
  alone.start(1, host);
  const cib = await cluster.finish(
    startCib(
      host,
      random,
      node.disk.cut(() => 0),
      'next boot',
      alone.connect(1, 1),
      1,
      () => {},
    ),
  );
  t.match(await cluster.ask({ cib }, { operation: 'query' }), 'description="later"', 'a later change survives a crash');
});
