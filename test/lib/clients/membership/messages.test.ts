import { setImmediate as delivery } from 'node:timers/promises';
import t from 'tap';
import { agreeOnVersion } from '../../../../lib/clients/membership/agreement.js';
import { listOf, text, variants } from '../../../../lib/shape/shape.js';
import { GroupBus } from './bus.js';

const NOTE = { kind: 'note' as const, lines: ['hello'] };
const newBus = () => new GroupBus({ group: 'test', shape: variants({ note: { lines: listOf(text()) } }) });

t.test('a group works at the version of its oldest build', async (t) => {
  const bus = newBus();
  const newer = await bus.join(1, { min: 1, max: 3 });
  t.equal(newer.group.version, 3);
  const older = await bus.join(2, { min: 1, max: 2 });
  newer.group.send(NOTE);
  await delivery();
  t.same(older.received, [[NOTE, 2]]);
  older.group.leave();
  t.equal(newer.group.version, 3);
  bus.add(3);
  t.equal(newer.group.version, 3, 'a member that hangs before it has announced its versions lowers nothing');
});

t.test('incompatible members agree on one version, and ignore each other', async (t) => {
  const bus = newBus();
  const first = await bus.join(1, { min: 1, max: 1 });
  const second = await bus.join(2, { min: 2, max: 2 });
  second.group.send(NOTE);
  await delivery();
  for (const { agreements } of [first, second]) t.equal(agreements.at(-1)?.version, 1);
  t.same(first.received, []);
});

t.test('a member without headers speaks no version', async (t) => {
  const bus = newBus();
  const { agreements, received } = await bus.join(1, { min: 1, max: 1 });
  bus.add(2);
  bus.deliver(2, JSON.stringify(NOTE));
  t.equal(agreements.at(-1)?.version, 0);
  t.same(received, []);
});

t.test('the majority decides, then seniority', async (t) => {
  const agreed = (...ranges: [number, number][]) =>
    agreeOnVersion(ranges.map(([min, max], since) => ({ min, max, since })));
  t.equal(agreed([0, 0], [1, 1], [1, 2]), 1);
  t.equal(agreed([1, 2], [1, 1], [2, 3]), 1);
  t.equal(agreed([1, 2], [2, 3], [1, 1]), 2);
});

t.test('unknown and malformed messages are dropped; unknown fields are not', async (t) => {
  const bus = newBus();
  const { received, logged } = await bus.join(1, { min: 1, max: 1 });
  const header = '{"kind":"protocol","min":1,"max":1,"since":1,"version":1}\n';
  for (const body of ['{"kind":"note","lines":[1]}', '{"kind":"note"}', '{"kind":"constructor"}', 'null', '[]', '{'])
    for (const start of [header, '', 'null\n']) bus.deliver(1, start + body);
  t.same(received, []);
  t.equal(logged[0], 'Ignoring a message from node 1: invalid or unknown message.lines.0');
  t.equal(logged.length, 10);
  bus.deliver(1, header + JSON.stringify({ ...NOTE, colour: 'red' }));
  t.match(received, [[NOTE, 1]]);
});
