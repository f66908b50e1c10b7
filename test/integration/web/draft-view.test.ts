/** How the web UI shows a draft, drops its changes and resolves its conflicts, on a CIB file. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { unpack } from '../../../cib/cluster/unpack.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { openCib } from '../../../lib/clients/cib/open.js';
import { stage } from '../../../web/change/plan.js';
import { Previews } from '../../../web/change/previews.js';
import type { Choices } from '../../../web/change/request.js';
import { UserShadow } from '../../../web/change/shadow.js';
import { type StagedView, withDraft } from '../../../web/draft/shown.js';
import { describeAgent } from '../../../web/queries/agents.js';
import { configured } from '../../../web/queries/configured.js';
import { draftSummary } from '../../../web/queries/draft.js';
import { viewOf } from '../../../web/view/cluster.js';
import { meta, primitive } from '../../harness/cib.js';
import { clusterOf, location, NOW } from '../../harness/histories.js';
import { bench } from '../../shell/harness.js';

const cibWith = (...history: string[]): string =>
  clusterOf({
    resources: primitive('a', meta('a', { priority: 1 })) + primitive('b', meta('b', { priority: 1 })) + primitive('c'),
    constraints: location('a-off-n2', 'a', 'n2'),
    history,
  });
const RUNNING = ['n1 a start old', 'n1 b start old', 'n3 c start old'];
const planner = { previews: new Previews(), now: () => NOW, mayGrant: true };

function setUp(t: Test) {
  const directory = t.testdir();
  const shell = bench(directory, { cib: cibWith(...RUNNING), now: NOW });
  t.intercept(process, 'env', { value: { ...process.env, CIB_shadow_dir: directory } });
  const open = async () => (await openCib({ CIB_file: join(directory, 'cib.xml') }, 'test')) as LiveClient;
  const summary = async (choices?: Choices) => draftSummary(await open(), undefined, NOW, choices);
  const shadow = async () => UserShadow.open(await open(), undefined);
  return {
    directory,
    shell,
    summary,
    add: async (...lines: string[]) => stage(await open(), { lines: lines }, planner),
    /** By its position in the list. */
    drop: async (at: number) => (await shadow()).drop((await summary()).steps?.[at]?.id ?? '', planner),
    steps: async () => (await summary()).steps?.map(({ objects }) => objects.join(' ')),
    resolve: async (choices: Choices) => (await shadow()).resolve(choices, new Date(NOW)),
    form: async (id: string) => configured(await open(), id),
    ids: async () => (await summary()).changes.map(({ id }) => id),
    /** The draft over a cluster with this history. */
    async shown(history = RUNNING) {
      const live = viewOf(unpack(parseXml(cibWith(...history)), { now: NOW }), []);
      const view = withDraft(live, (await summary()).view as StagedView);
      const rows = view.resources.map(({ id, depth, state, places, flags }) =>
        ['>'.repeat(depth) + id, state, ...places.map(({ node }) => node), ...flags].join(' '),
      );
      return { live, view, rows };
    },
  };
}

t.test("the view has the draft's settings, and the cluster's states", async (t) => {
  const { add, shown } = setUp(t);
  await add('resource disable a', 'resource delete c', 'resource create d ocf:pacemaker:Dummy --force');
  await add('node standby n1', 'property set maintenance-mode=false', 'constraint location d prefers n2');
  await add('constraint delete a-off-n2');
  const { live, view, rows } = await shown();
  t.same(rows, ['a running n1 disabled', 'b running n1', 'power down', 'd stopped', 'c running n3']);
  t.same(view.services, [{ id: 'd', state: 'stopped', holds: [] }, ...live.services]);
  t.match(view.nodes[0], { id: 'n1', standby: true, state: 'online' });
  t.ok(view.summary[0]?.options.some(({ name }) => name === 'maintenance-mode'));
  t.same(
    view.constraints.map(({ id }) => id),
    ['a-off-n2', 'location-d-n2-INFINITY'],
  );
  t.equal(view.resources[1], live.resources[1], 'an unchanged row is not drawn again');
});

t.test("a form has the draft's values, and the cluster's for what the draft deletes", async (t) => {
  const { add, form } = setUp(t);
  await add('resource meta a priority=2', 'resource delete b');
  t.same([(await form('a')).meta, (await form('b')).meta], [{ priority: '2' }, { priority: '1' }]);
});

t.test('a new container has the state of its members, as that changes', async (t) => {
  const { add, shown, summary } = setUp(t);
  await add('resource group add g a b', 'resource clone c', 'resource meta b priority=5');
  t.same((await shown()).rows, ['power down', 'g running n1', '>a running n1', '>b running n1', 'c-clone running n3']);
  const { view, rows } = await shown(['n1 a start old', 'n3 c start old']);
  t.same(rows.slice(1, 4), ['g degraded n1', '>a running n1', '>b down']);
  t.same(view.services.map(({ id, state }) => `${id} ${state}`).sort(), ['c-clone running', 'g down', 'power down']);
  t.same((await summary()).changes.find(({ id }) => id === 'b')?.within, ['g']);
});

t.test('a change is dropped with its side effects, unless a later one needs it', async (t) => {
  const { add, drop, ids, steps } = setUp(t);
  for (const line of ['resource group add g a b', 'resource meta b priority=5', 'constraint order c then g'])
    await add(line);
  await t.rejects(drop(0), /later change of order-c-g-mandatory depends on it/);
  await drop(2);
  await drop(0);
  t.same(await ids(), ['b'], "a member's own change stays");
  await add('resource delete a');
  await add('resource meta b priority=6');
  await drop(1);
  t.same(await ids(), ['b'], 'a deleted resource returns with its constraints');
  await drop(0);
  t.same(await steps(), ['b'], 'a later value stands by itself');
  await drop(0);
  t.same(await ids(), []);
  await t.rejects(
    add('resource disable c').then(() => drop(1)),
    /no longer has/,
  );
});

t.test('a dropped deletion brings back what a later deletion has only emptied', async (t) => {
  const { shell, add, drop, summary } = setUp(t);
  await shell.run('configure group g a b', 'configure commit');
  for (const id of ['a', 'b']) await add(`resource delete ${id}`);
  await drop(0);
  t.same(
    (await summary()).changes.map(({ change, id }) => `${change} ${id}`),
    ['delete b', 'update g'],
  );
});

t.test("the shell's edits of a draft are one change, which other drops keep", async (t) => {
  const { shell, add, drop, steps } = setUp(t);
  await add('resource disable c');
  await shell.run('cib use web-ui', 'resource meta a set priority 2', 'resource meta b set priority 2');
  await add('node standby n1');
  t.same(await steps(), ['c', 'a b', 'n1']);
  await drop(0);
  t.same(await steps(), ['a b', 'n1']);
});

t.test('a drop brings back neither side of a resolved conflict', async (t) => {
  const { shell, add, drop, summary, resolve, form, steps } = setUp(t);
  await add('resource disable c');
  await add('resource meta a priority=2');
  await add('resource meta b priority=2');
  for (const id of ['a', 'b']) await shell.run(`resource meta ${id} set priority 3`);
  const [onA = '', onB = ''] = (await summary()).conflicts?.map(({ key }) => key) ?? [];
  await resolve({ [onA]: 'mine', [onB]: 'theirs' });
  await drop(0);
  t.same(
    [await steps(), (await form('a')).meta, (await form('b')).meta],
    [['a'], { priority: '2' }, { priority: '3' }],
  );
  await drop(0);
  t.same((await form('a')).meta, { priority: '3' });
});

t.test('a change in conflict stays a step of its own, wherever a colleague moves its object', async (t) => {
  const { shell, add, drop, summary, resolve, form, steps } = setUp(t);
  await add('resource meta a priority=2');
  await add('resource meta b priority=2');
  await add('resource disable c');
  await shell.run('configure group g a b', 'resource meta a set priority 3', 'resource meta b set priority 3');
  t.same(await steps(), ['a', 'b', 'c']);
  await drop(0);
  await resolve({ [(await summary()).conflicts?.[0]?.key ?? '']: 'mine' });
  t.same(await steps(), ['b', 'c']);
  t.same([(await form('a')).meta, (await form('b')).meta], [{ priority: '3' }, { priority: '2' }]);
});

for (const ending of ['commit', 'reset'])
  t.test(`a ${ending} in the shell leaves no steps`, async (t) => {
    const { shell, add, steps, directory } = setUp(t);
    await add('resource meta a priority=2');
    await shell.run(`cib ${ending} web-ui`, 'resource meta a set priority 1');
    t.notOk(existsSync(join(directory, '.steps.web-ui')), 'the record can hold passwords');
    await shell.run('cib use web-ui', 'resource meta b set priority 2');
    t.same(await steps(), ['b']);
  });

t.test('conflicts leave the draft visible, and each is resolved on its own', async (t) => {
  const { shell, add, summary, resolve, ids } = setUp(t);
  await add('resource meta a priority=2', 'resource meta b priority=2', 'resource disable c');
  for (const id of ['a', 'b']) await shell.run(`resource meta ${id} set priority 3`);
  const { conflicts = [] } = await summary();
  t.match(conflicts, [{ id: 'a', text: /was 1, mine is 2, theirs is 3/ }, { id: 'b' }]);
  t.same(await ids(), ['a', 'b', 'c']);
  const [onA = '', onB = ''] = conflicts.map(({ key }) => key);
  await resolve({ [onA]: 'mine', [onB]: 'neither' });
  t.equal((await summary()).conflicts?.length, 2, 'nothing is written while a choice is missing');
  t.same((await summary({ [onA]: 'mine' })).conflicts, [conflicts[1]]);
  await resolve({ [onA]: 'mine', [onB]: 'theirs' });
  t.match(await summary(), { problem: undefined, conflicts: { length: 0 } });
  t.same(await ids(), ['a', 'c']);
});

t.test('a choice does not cover a later change, and a drop resolves no other conflict', async (t) => {
  const { shell, add, summary, resolve, drop, ids } = setUp(t);
  await add('resource meta a priority=2');
  await add('resource disable c');
  await shell.run('resource meta a set priority 3');
  const key = (await summary()).conflicts?.[0]?.key ?? '';
  await shell.run('resource meta a set priority 4');
  await resolve({ [key]: 'mine' });
  await drop(1);
  t.match((await summary()).conflicts, [{ text: /theirs is 4/ }]);
  t.same(await ids(), ['a']);
});

t.test("a fence device has the fencer's parameters, and its agent's deprecated names", async (t) => {
  const directory = join(t.testdir(), 'fence');
  mkdirSync(directory);
  const metadata = `<resource-agent name="fence_pdu"><parameters>
    <parameter name="ip" required="1" obsoletes="ipaddr"/><parameter name="ipaddr" deprecated="1"/>
    <parameter name="password"/></parameters><actions/></resource-agent>`;
  writeFileSync(join(directory, 'fence_pdu'), `#!/bin/sh\necho '${metadata}'\n`, { mode: 0o755 });
  const { parameters } = await describeAgent('stonith:fence_pdu', {
    METRONOME_FENCE_AGENTS: directory,
    HOME: directory,
  });
  t.match(parameters, [
    { name: 'ip', aliases: ['ipaddr'], secret: false },
    { name: 'password', secret: true },
    { name: 'pcmk_host_map', suggested: true },
  ]);
});
