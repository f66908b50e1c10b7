import t from 'tap';
import { Cib } from '../../../cib/document/cib.js';
import { perform } from '../../../cib/operations/perform.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { type AttributeTable, applyUpdate } from '../../../daemon/attributes/attribute.js';
import { Delays } from '../../../daemon/attributes/delays.js';
import { AttributesDriver } from '../../../daemon/attributes/driver.js';
import { KnownNodes } from '../../../daemon/attributes/nodes.js';
import { narrowedRequest } from '../../../daemon/attributes/permission.js';
import { writeRequest } from '../../../daemon/attributes/status.js';
import { Writes } from '../../../daemon/attributes/writes.js';
import type { AttributeUpdate } from '../../../lib/clients/attributes/attributes.js';
import type { AttributesRequest } from '../../../lib/clients/attributes/live.js';
import { aloneMembership } from '../../../lib/clients/membership/alone.js';
import { systemClock } from '../../../lib/os/time/clock.js';

const CIB =
  '<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9"><configuration><crm_config/>' +
  '<nodes/><resources/><constraints/></configuration><status><node_state id="7" uname="node7">' +
  '<transient_attributes id="7"><instance_attributes id="status-7"><nvpair id="old" name="old" value="1"/>' +
  '</instance_attributes></transient_attributes></node_state></status></cib>';

/** A manager without peers, its log, and the CIB that it writes to. */
async function start() {
  const cib = new Cib(parseXml(CIB));
  const log: string[] = [];
  const driver = await AttributesDriver.start({
    membership: aloneMembership({ id: 7, name: 'node7' }, 1),
    clock: systemClock,
    log: (_level, text) => void log.push(text),
    pid: 1,
    isRespawned: false,
    standAlone: false,
    findRemote: async (node) => (node.toLowerCase() === 'guest' ? 'guest' : undefined),
    write: async (write) => {
      await perform(cib, writeRequest(write), { now: 0 });
    },
  });
  const set = async (...updates: AttributeUpdate[]) => {
    await driver.ask({ kind: 'update', updates, wait: 'cluster' }, 'test');
    // The CIB write does no I/O, so one turn of the event loop completes it.
    await new Promise((resolve) => setImmediate(resolve));
  };
  const status = () => serialize([...cib.root.elements('status')][0] ?? cib.root);
  return { driver, log, set, status };
}

t.test('values are written to the CIB, and deleted when they are unset', async (t) => {
  const { driver, set, status } = await start();
  await set({ name: 'pgsql-status', value: 'PRI' }, { name: 'cpu', value: '4', set: { type: 'utilization' } });
  await set({ name: 'ping', value: '100', node: 'far', remote: true }, { name: 'secret', value: '1', private: true });
  t.equal(
    status(),
    '<status><node_state id="7" uname="node7"><transient_attributes id="7"><instance_attributes id="status-7">' +
      '<nvpair id="status-7-pgsql-status" name="pgsql-status" value="PRI"/></instance_attributes><utilization id="status-7">' +
      '<nvpair id="status-7-cpu" name="cpu" value="4"/></utilization></transient_attributes></node_state>' +
      '<node_state id="far"><transient_attributes id="far"><instance_attributes id="status-far">' +
      '<nvpair id="status-far-ping" name="ping" value="100"/></instance_attributes></transient_attributes></node_state></status>',
  );
  await set({ name: 'here', value: '1', node: 'guest' }, { name: 'here', value: '1', node: 'stranger' });
  t.match(status(), 'status-guest-here');
  t.notMatch(status(), 'stranger');
  await set({ name: 'pgsql-status' }, { name: '^p.ng$', pattern: true, node: 'far' });
  t.notMatch(status(), /PRI|100/);
  driver.stop();
});

t.test('names that give the same XML id keep their own values', async (t) => {
  const names = ['a#b', 'a.b', 'a/b'];
  const steps = names.flatMap((name) => [{ name, value: 'set' }, { name }]);
  for (const updates of steps.flatMap((a) => steps.flatMap((b) => steps.map((c) => [a, b, c])))) {
    const { driver, set, status } = await start();
    const expected = new Map<string, string>();
    for (const [at, update] of updates.entries()) {
      await set('value' in update ? { ...update, value: String(at) } : update);
      if ('value' in update) expected.set(update.name, `${update.name}=${at}`);
      else expected.delete(update.name);
    }
    const stored = [...status().matchAll(/name="(a.b)" value="(\d)"/g)].map(([, name, value]) => `${name}=${value}`);
    t.same(stored.sort(), [...expected.values()].sort(), JSON.stringify(updates));
    driver.stop();
  }
});

t.test("a name has Pacemaker's id again, and only that, once its namesake is forgotten", async (t) => {
  const cib = new Cib(parseXml(CIB));
  const written = { nodeId: '7', setType: 'instance_attributes', setId: undefined, name: 'a#b', value: '1' } as const;
  for (const each of [{ ...written, hasNamesake: true }, written])
    await perform(cib, writeRequest({ erased: [], alerts: [], values: [each] }), { now: 0 });
  t.same(serialize(cib.root).match(/id="[^"]*" name="a#b"/g), ['id="status-7-a.b" name="a#b"']);
});

t.test('a pattern is a POSIX extended regular expression', async (t) => {
  const { driver, set, status } = await start();
  for (const name of ['^xa**$', '^xa)?$', '^[[.x.]]a$', '^[[=x=]]a$']) {
    await set({ name: 'xa', value: 'matched' }, { name: 'ya', value: 'other' });
    await t.resolves(set({ name, pattern: true }), name);
    t.same(status().match(/matched|other/g), ['other'], name);
  }
  await t.rejects(set({ name: '(', pattern: true }), /Bad regex/);
  driver.stop();
});

t.test("removing a node's attributes keeps one that appears while the user's rights are checked", async (t) => {
  const { driver, set, status } = await start();
  const forget = () =>
    narrowedRequest(driver)({ kind: 'forget-node', node: 'node7', purge: true }) as AttributesRequest;
  await set({ name: 'checked', value: '1' });
  const request = forget();
  await set({ name: 'late', value: '1' });
  await driver.ask(request, 'test');
  await set();
  t.notMatch(status(), 'checked');
  t.match(status(), 'late');
  await driver.ask(forget(), 'test');
  await set();
  t.notMatch(status(), 'late');
  driver.stop();
});

t.test('increments, and clearing failures', async (t) => {
  const { driver, set } = await start();
  const names = [
    'fail-count-db#monitor_10000',
    'last-failure-db#monitor_10000',
    'fail-count-db#start_0',
    'fail-count-dbx#start_0',
  ];
  const count = () =>
    names.map((name) => {
      const [found] = driver.ask({ kind: 'query', name }, 'test') as { value: string }[];
      return found?.value;
    });
  const rows: [value: string, sum: string][] = [
    ['value++', '1'],
    ['value++', '2'],
    ['value+=5', '7'],
    ['value+=INFINITY', '1000000'],
    ['clang++', 'clang++'],
    ['text', 'text'],
    ['value++', '0'],
  ];
  for (const [value, sum] of rows) {
    await set(...names.map((name) => ({ name, value })));
    t.same(
      count(),
      names.map(() => sum),
      value,
    );
  }
  await driver.ask(
    { kind: 'clear-failures', filter: { resource: 'db', operation: 'monitor', interval: 10_000 } },
    'test',
  );
  await set();
  t.same(count(), [undefined, undefined, '0', '0']);
  await driver.ask({ kind: 'clear-failures', filter: { resource: 'db' } }, 'test');
  await set();
  t.same(count(), [undefined, undefined, undefined, '0']);
  driver.stop();
});

t.test('changes are logged in the format of Pacemaker', async (t) => {
  const { driver, log, set } = await start();
  log.length = 0;
  await set({ name: 'a', value: '1', dampening: 90_000 });
  await set({ name: 'a', changes: 'dampening', dampening: 5000 });
  await set({ name: 'a', node: 'node7' });
  t.same(
    log.filter((line) => !line.startsWith('Writing')),
    [
      'Setting a[node7] in instance_attributes: (unset) -> 1 | from node7 with 1m30s write delay and node XML ID 7',
      'Alerting client test for reached cluster sync point',
      'Update attribute a delay to 5000ms (5)',
      'Alerting client test for reached cluster sync point',
      'Setting a[node7] in instance_attributes: 1 -> (unset) | from node7 with 5s write delay and node XML ID 7',
      'Alerting client test for reached cluster sync point',
    ],
  );
  driver.stop();
});

t.test('node names match in any case', async (t) => {
  const { driver, set, status } = await start();
  await set({ name: 'k', value: '1', node: 'NODE7' }, { name: 'k', value: '2', node: 'GUEST' });
  t.match(status(), /status-7-k.*status-guest-k/);
  t.same(driver.ask({ kind: 'query', name: 'k', node: 'Guest' }, 'test'), [{ name: 'k', node: 'guest', value: '2' }]);
  driver.stop();
});

t.test('a node that takes over an id is known by its own name, whatever others remember', async (t) => {
  const nodes = new KnownNodes();
  nodes.update('nodelist', [{ id: 3, name: 'old' }]);
  nodes.learn({ covers: ['3:9'], names: [[3, 'new']] });
  nodes.learn({ covers: ['1:9'], names: [[3, 'old']] });
  t.equal(nodes.nameOf(3), 'new');
  nodes.purge('NEW');
  t.equal(nodes.resolve('new'), undefined);
});

t.test('the table is bounded, except for the attributes that the cluster depends on', async (t) => {
  const { driver, set, status } = await start();
  const large = (name: string) => ({ name, value: 'x'.repeat(6 << 20), private: true });
  const asUser = async (update: AttributeUpdate) =>
    driver.ask({ kind: 'update', updates: [update], wait: 'local' }, 'test', false);
  await asUser(large('a'));
  await t.rejects(asUser(large('b')), /limit of 8 MiB/);
  await set(large('b'));
  await t.rejects(set(large('c')), /limit of 16 MiB/);
  await set({ name: 'shutdown', value: '1' });
  t.match(status(), 'shutdown');
  await asUser({ name: 'a' });
  await t.resolves(set(large('c')), 'deleting makes room');
  driver.stop();
});

t.test('a failed write is retried with its alerts', async (t) => {
  const table: AttributeTable = new Map();
  const writes = new Writes(
    () => {},
    () => '7',
    false,
    new Delays(),
  );
  for (const { attribute } of applyUpdate(table, { name: 'k', value: '1', node: 'node7' }))
    writes.change(attribute, 'node7', 0);
  const first = writes.next(table, 0);
  t.equal(first?.alerts.length, 1);
  writes.done('busy', table, 0);
  t.same(writes.next(table, writes.deadline ?? 0), first);
});
