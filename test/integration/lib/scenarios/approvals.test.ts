/** Scenarios that a real cluster fails, and that a careless prediction would pass. */
import { writeFileSync } from 'node:fs';
import t, { type Test } from 'tap';
import { parameterDigest } from '../../../../cib/cluster/operations/digest.js';
import { Element } from '../../../../cib/xml/element.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { serializePretty } from '../../../../cib/xml/serialize.js';
import { clusterOf, DATABASE, POWER, service, start, type TestedCluster } from '../../../lib/scenarios/cluster.js';

const WEB = [service('web'), 'location l web 50: node1'];
const UNFENCED = 'property stonith-enabled=false';
const directory = t.testdir();

async function running(statements: readonly string[], nodes = 3): Promise<TestedCluster> {
  const cluster = await clusterOf(directory, statements.join('\n'), { nodes });
  start(cluster);
  return cluster;
}

const run = ({ test }: TestedCluster, steps: string) => test(`scenario s\n${steps.replaceAll('; ', '\n')}`);

/** @param problem without it, the scenario passes */
async function check(t: Test, on: TestedCluster, steps: string, problem?: string): Promise<void> {
  t.match(await run(on, steps), { ok: problem === undefined, said: problem ?? 'PASS' }, steps);
}

/** Replaces the state of a node with that after a shutdown of Pacemaker. */
function stopNode(on: TestedCluster, id: string, runsCorosync: boolean): void {
  const cib = parseXml(on.saved());
  const state = { id, uname: `node${id}`, in_ccm: `${runsCorosync}`, crmd: 'offline', join: 'down', expected: 'down' };
  cib.child('status')?.child('node_state', id)?.remove();
  cib.child('status')?.append(new Element('node_state', state));
  writeFileSync(on.file, serializePretty(cib));
  start(on);
}

t.test('standby has its lifetime', async (t) => {
  const on = await running([POWER, ...WEB]);
  await check(t, on, 'standby node1; fail node1; return node1; expect web started not on node1');
  await on.step('node standby node1 reboot');
  await check(t, on, 'fail node1; return node1; expect web not restarted', 'was restarted');
  await check(t, on, 'online node1; expect web started on node1');
  await on.step('node standby node1');
  await check(t, on, 'online node1; fail node1; return node1; expect web started on node1');
});

t.test('a node that is down from the start', async (t) => {
  const on = await running([POWER, service('web'), 'location l web 50: node3', 'location r web rule -inf: bad eq 1']);
  stopNode(on, '3', false);
  await check(t, on, 'return node3; expect web started on node3');
  await check(t, on, 'standby node3; return node3; expect web started not on node3');
  await check(t, on, 'attribute node3 bad=1; return node3; expect web started not on node3');
});

t.test('a node that runs only Corosync votes, but does not fence', async (t) => {
  const on = await running([POWER, ...WEB, 'location p power -inf: node3']);
  stopNode(on, '2', true);
  await check(t, on, 'fail node1; expect web started', 'node1 cannot be fenced');
  await check(t, on, 'fail node3; expect node3 fenced; expect web not restarted');
  await check(t, on, 'fail node1 and node3; expect no node fenced');
  await check(t, on, 'fail node2; expect no node fenced; return node2; fail node1; expect web started');
});

t.test('a failure applies to every container of a bundle', async (t) => {
  const on = await running([POWER, 'bundle b podman image=x replicas=3']);
  await check(t, on, 'fail start of b; stop b; start b; expect b stopped');
  await check(t, on, 'fail resource b on each node; expect b started instances 2');
});

t.test('a cleanup covers the whole group, but repairs only the member', async (t) => {
  const group = [service('a', 'meta migration-threshold=1'), service('b'), 'group g a b', 'location l g 50: node1'];
  const on = await running([POWER, ...group]);
  await check(t, on, 'fail monitor of a; cleanup b; expect g started on node1');
  await check(t, on, 'fail resource a; cleanup b; expect g started not on node1');
});

t.test('a quorum device that returns during a split may vote for either side', async (t) => {
  const on = await running([POWER, ...WEB], 2);
  const steps = 'quorum device; fail quorum device; split node1; return quorum device';
  await check(t, on, `${steps}; expect node2 fenced`, 'node2 is not fenced');
  await check(t, on, `${steps}; expect one node fenced`);
  await check(t, on, 'split node1; quorum device; expect web started', "add 'heal'");
});

t.test('nothing orders the actions of two sides', async (t) => {
  const on = await running([UNFENCED, ...WEB]);
  await check(t, on, 'isolate node1; expect stop of web after start of web', 'does not wait');
  await check(t, on, 'isolate node1; expect start of web after stop of web', 'does not wait');
});

t.test('only an expectation that covers a double run replaces its warning', async (t) => {
  const on = await running([UNFENCED, ...WEB, service('other'), 'location o other 50: node2']);
  const warning = 'WARNING: web runs twice';
  t.match((await run(on, 'isolate node1; expect other not active twice')).said, warning);
  t.match((await run(on, 'expect no resource active twice; isolate node1; expect web started')).said, warning);
  t.notMatch((await run(on, 'isolate node1; expect web active twice; heal; expect web started')).said, warning);
});

t.test('a failure that no monitor reports is not recovered', async (t) => {
  const on = await running([POWER, ...WEB, service('off', 'enabled=false'), service('lax', 'on-fail=ignore')]);
  await check(t, on, 'fail monitor of off; expect off started', 'no recurring monitor');
  await check(t, on, 'fail monitor of lax; expect lax started', 'lax is not running');
  await check(t, on, 'maintenance on for node1; fail monitor of web; expect web started', 'no recurring monitor');
});

t.test('rules and bans apply to later events', async (t) => {
  const on = await running([
    POWER,
    ...WEB,
    DATABASE,
    service('job', 'meta rule date gt 2026-06-01 target-role=Stopped'),
  ]);
  await check(t, on, 'expect job started; time 2026-07-01; expect job stopped');
  await check(t, on, 'ban web from node2; move web to node2; expect web started on node2');
  await check(t, on, 'ban web; clear web; expect web started on node1');
  await check(t, on, 'stop web; start web; expect web not restarted', 'was restarted');
  await check(t, on, 'fail promote of db; standby node of db:Promoted; expect db promoted', 'FAIL');
});

const device = (id: string, hosts: string): string =>
  `primitive ${id} stonith:fence_power params pcmk_host_list="${hosts}"`;

t.test('an aborted transition enforces no order', async (t) => {
  const on = await running([POWER, ...['a', 'x', 'b', 'c'].map((id) => service(id)), 'order o Mandatory: b c']);
  const aborted = 'standby all nodes; fail start of a; online all nodes';
  await check(t, on, `${aborted}; expect start of c after start of x`, 'does not wait');
  await check(t, on, `${aborted}; expect start of c after start of b`);
});

t.test('a start on another node in a later event is a restart', async (t) => {
  const on = await running([POWER, ...WEB]);
  await check(t, on, 'stop web; move web to node2; start web; expect web not restarted on node2', 'was restarted');
});

t.test('a former primary keeps a score that an event has lowered', async (t) => {
  const lowered = 'attribute node1 master-db=1000; attribute node1 master-db=-INFINITY';
  await check(t, await running([POWER, DATABASE]), `${lowered}; standby node2 and node3; expect db not promoted`);
});

t.test('an agent in a promotable group sets its attribute', async (t) => {
  const group = [
    service('db'),
    'primitive at ocf:pacemaker:attribute',
    'group g db at',
    'clone gs g meta promotable=true',
  ];
  const on = await running([POWER, ...group, service('web'), 'location l web rule -inf: opa-at eq 1']);
  await check(t, on, 'expect web stopped');
});

t.test('an interrupted migration is a restart if its target changes', async (t) => {
  const vm = [service('vm', 'meta allow-migrate=true'), 'location home vm 50: node1'];
  await check(t, await running([POWER, DATABASE, ...vm]), 'shutdown node1; return node1; expect vm not restarted');
  const failing = [service('web'), 'location l web 50: node2', 'colocation c inf: vm web'];
  for (const resources of [
    [...vm, ...failing],
    [...failing, ...vm],
  ]) {
    const on = await running([POWER, ...resources, 'location first web 500: node1']);
    await check(
      t,
      on,
      'fail start of web on node2; standby node1; expect vm restarted; expect no resource active twice',
    );
  }
});

t.test('a broken device does not unfence', async (t) => {
  const disk = `${device('disk', 'node1 node2 node3')} meta provides=unfencing`;
  const on = await running([POWER, disk, ...WEB]);
  await check(t, on, 'fail node1; fail device disk; return node1; expect web started on node1', 'cannot be unfenced');
  await check(t, on, 'fail node1; fail device power; return node1; expect web started on node1');
});

t.test('a fenced node fences no other', async (t) => {
  const on = await running(
    [
      device('p1', 'node1'),
      'location a p1 rule -inf: #uname ne node2',
      device('p2', 'node2'),
      'location b p2 rule -inf: #uname ne node1',
      service('c'),
      'clone cs c',
    ],
    5,
  );
  await check(t, on, 'fail stop of c; standby node1 and node2; expect one node fenced');
});

t.test('a permanent attribute selects the fencing level', async (t) => {
  const levels = ['node 1: node1 attributes rack=1', device('other', 'node2'), 'fencing_topology attr:rack=2 other'];
  const on = await running([POWER, ...WEB, ...levels]);
  await check(t, on, 'attribute node1 rack=2; fail node1; expect web started', 'cannot be fenced');
});

t.test('a monitor for the stopped role notices no crash', async (t) => {
  const on = await running([POWER, service('web', 'role=Stopped')]);
  await check(t, on, 'fail monitor of web; expect web started', 'would not notice');
});

t.test('maintenance mode is not reported as a missing device', async (t) => {
  await check(
    t,
    await running([POWER, ...WEB]),
    'maintenance on; fail node1; expect web started',
    'no resource is managed',
  );
});

t.test('the fencing of its source interrupts a migration', async (t) => {
  const on = await running([
    POWER,
    ...WEB,
    service('vm', 'meta allow-migrate=true'),
    'location home vm 50: node1',
    'location next vm 20: node2',
  ]);
  await check(t, on, 'fail stop of web; standby node1; expect vm restarted; expect no resource active twice');
});

t.test('a level that includes fence_kdump does not fence a node without power', async (t) => {
  const withLevels = (levels: string) =>
    running([POWER, ...WEB, 'primitive dump stonith:fence_kdump', `fencing_topology ${levels}`]);
  await check(t, await withLevels('dump,power'), 'fail node1; expect web started', 'cannot be fenced');
  await check(t, await withLevels('dump,power power'), 'fail node1; expect web started');
});

t.test('unfencing needs a device that the node can use', async (t) => {
  const disk = 'primitive disk stonith:fence_scsi params pcmk_host_list="node1 node2" meta provides=unfencing';
  await check(
    t,
    await running([disk, ...WEB]),
    'standby node1 and node2; expect web started',
    'node3 cannot be unfenced',
  );
  const on = await running([disk, ...WEB], 2);
  await check(t, on, 'fail node1; return node1; expect web started on node1');
  for (const event of ['stop disk', 'ban disk from node1'])
    await check(t, on, `fail node1; ${event}; return node1; expect web started on node1`, 'node1 cannot be unfenced');
});

t.test('with on-fail=demote, a crashed primary restarts after its promotion fails', async (t) => {
  const db = service('db', 'op monitor interval=9s role=Promoted on-fail=demote meta migration-threshold=5');
  const on = await running([POWER, db, 'clone dbs db meta promotable=true']);
  await check(
    t,
    on,
    'fail monitor of db:Promoted; expect db promoted; expect db restarted; expect db started instances 3',
  );
});

t.test('a monitor notices a crash only in its own role', async (t) => {
  const clone = [service('db', 'role=Started'), 'clone dbs db meta promotable=true'];
  const on = await running([POWER, ...clone, service('web', 'role=Unpromoted'), service('app', 'role=Started')], 2);
  await check(t, on, 'fail monitor of db:Unpromoted; expect db started instances 2', 'would not notice');
  await check(t, on, 'fail monitor of web; expect web started', 'would not notice');
  await check(t, on, 'fail monitor of app; expect app restarted');
});

t.test('a monitor for the stopped role succeeds after a crash', async (t) => {
  const on = await running([POWER, service('web', 'op monitor interval=11s role=Stopped')]);
  await check(t, on, 'fail resource web; expect web started not on that node');
});

t.test('the history of a node outlasts its shutdown', async (t) => {
  const on = await running([POWER, service('web', 'on-fail=stop'), 'location l web 50: node1']);
  for (const scope of ['', ' for node1', ' for resource web']) {
    const down = `maintenance on${scope}; shutdown node1`;
    const resume = `maintenance off${scope}; expect web started`;
    await check(t, on, `${down}; expect no node fenced; ${resume}; expect node1 fenced`);
    await check(t, on, `${down}; return node1; ${resume}; expect no node fenced`);
  }
  await check(t, on, 'fail monitor of web; shutdown node1; expect web stopped');
});

t.test('a resource that is not configured starts on no other node', async (t) => {
  const on = await running([POWER, ...WEB]);
  const cib = parseXml(on.saved());
  for (const entry of cib.walk()) if (entry.get('operation_key') === 'web_start_0') entry.set('rc-code', '6');
  writeFileSync(on.file, serializePretty(cib));
  on.session.dropWorkspace();
  await check(t, on, 'fail node1; expect web stopped');
});

t.test('new parameters cure "not configured", but not "not installed"', async (t) => {
  for (const [exit, state] of Object.entries({ 6: 'started', 5: 'stopped' })) {
    const on = await running([POWER, service('web', 'params port=x')], 1);
    const cib = parseXml(on.saved());
    for (const entry of [...cib.walk()]) {
      if (entry.get('value') === 'x') entry.set('value', '80');
      if (entry.get('operation_key') === 'web_monitor_10000') entry.remove();
      if (entry.get('operation_key') === 'web_start_0') entry.set('rc-code', exit).set('id', 'web_last_failure_0');
    }
    writeFileSync(on.file, serializePretty(cib));
    on.session.dropWorkspace();
    await check(t, on, `expect web ${state}`);
  }
});

t.test('neither a new monitor timeout nor a masked password cures "not configured"', async (t) => {
  const secureDigest = parameterDigest(new Map([['port', 'x']]));
  for (const [name, old, value, state] of [
    ['value', 'hunter2', 'hunter3', 'started'],
    ['timeout', '21s', '30s', 'stopped'],
    ['value', 'hunter2', '****', 'stopped'],
    ['value', 'x', '80', 'started'],
  ] as const) {
    const on = await running([POWER, service('web', 'timeout=21s params port=x passwd=hunter2')], 1);
    const cib = parseXml(on.saved());
    for (const entry of [...cib.walk()]) {
      if (entry.get(name) === old) entry.set(name, value);
      if (entry.has('op-digest')) entry.set('op-secure-params', ' passwd ').set('op-secure-digest', secureDigest);
      if (entry.get('operation_key') === 'web_monitor_10000') entry.set('rc-code', '6').set('id', 'web_last_failure_0');
    }
    writeFileSync(on.file, serializePretty(cib));
    on.session.dropWorkspace();
    await check(t, on, `stop web; cleanup web; start web; expect web ${state}`);
  }
});

const GUEST = [service('vm', 'meta remote-node=far'), 'location home vm 50: node1'];
const REMOTE = ['primitive far ocf:pacemaker:remote op monitor interval=10s', 'location home far 50: node1'];
const webOnFar = (more = ''): string[] => [POWER, service('web', more), 'location l web 50: far'];

t.test('the failures on a remote or guest node end with its connection', async (t) => {
  for (const [id, node] of Object.entries({ vm: GUEST, far: REMOTE })) {
    for (const policy of ['meta migration-threshold=1', 'on-fail=stop']) {
      const on = await running([...node, ...webOnFar(policy)]);
      await check(t, on, `fail monitor of web; stop ${id}; start ${id}; expect web started on far`);
      if (id === 'far') await check(t, on, 'fail monitor of web; move far to node2; expect web stopped on far');
    }
  }
});

t.test('the stop of a guest ends its unmanaged resources', async (t) => {
  const moved = 'maintenance on for resource web; move vm to node2';
  const on = await running([...GUEST, ...webOnFar()]);
  await check(t, on, `${moved}; expect web stopped; maintenance off for resource web; expect web started on far`);
  await on.step('resource meta vm set allow-migrate true');
  await check(t, on, `${moved}; expect web not restarted`);
});

t.test('the fencing of a guest ends an instance that has failed to stop', async (t) => {
  const on = await running([...GUEST, ...webOnFar()]);
  await check(t, on, 'fail stop of web on far; ban web; expect far fenced; expect no resource active twice');
});

t.test('a primary stays promoted after a failed demotion', async (t) => {
  const withPolicy = (policy: string) =>
    running([
      POWER,
      service('db', `op demote interval=0 on-fail=${policy}`),
      'clone dbs db meta promotable=true',
      'location l dbs role=Promoted 50: node1',
    ]);
  const failed = 'fail demote of db on node1; ban db:Promoted from node1';
  const cleaned = `${failed}; maintenance on for node1; cleanup db`;
  await check(t, await withPolicy('block'), `${cleaned}; expect db promoted on node1 instances 1`);
  await check(t, await withPolicy('ignore'), `${failed}; expect db not active twice`, 'cannot predict');
  await check(t, await withPolicy('restart'), `${failed}; expect db promoted not on node1; expect db not active twice`);
});

t.test('a cleanup is refused where no probe would find the instance again', async (t) => {
  for (const setting of ['location n web resource-discovery=never 0: node1', 'property enable-startup-probes=false']) {
    const on = await running([POWER, ...WEB, setting]);
    await check(t, on, 'fail monitor of web; cleanup web; expect web started', 'could run twice');
    await check(t, on, 'cleanup web; expect web not restarted');
  }
});

t.test('a cleanup finds the instance whose promotion has failed', async (t) => {
  const db = [service('db', 'op promote interval=0 on-fail=block'), 'clone dbs db meta promotable=true'];
  const steps = 'stop db; fail promote of db; start db; maintenance on; cleanup db; expect db unpromoted';
  await check(t, await running([POWER, ...db], 1), steps);
});

t.test('a remote node shuts down in maintenance mode too', async (t) => {
  const on = await running([...REMOTE, ...webOnFar()]);
  const down = 'maintenance on; shutdown far; expect web stopped';
  await check(t, on, `${down}; return far; maintenance off; expect web restarted on far`);
  await check(t, on, `${down}; maintenance off; expect far fenced`);
  await check(t, on, 'maintenance on for far; shutdown far; expect far fenced; expect web restarted');
});
