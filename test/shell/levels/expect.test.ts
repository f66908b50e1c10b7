import t, { type Test } from 'tap';
import { CibError } from '../../../cib/result/error.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { complete } from '../../../shell/complete/complete.js';
import { currentCib } from '../../../shell/levels/schedule.js';
import { readTestFile } from '../../../shell/scenarios/read.js';
import { runTests } from '../../../shell/scenarios/run.js';
import { primitive } from '../../harness/cib.js';
import { onlineCib, SteppedCluster } from '../../harness/stepped-cluster.js';
import { bench } from '../harness.js';

const CIB = onlineCib({
  resources: `<group id="web">${primitive('vip')}${primitive('site')}</group><clone id="pings">${primitive('ping')}</clone>`,
  constraints: '<rsc_location id="home" rsc="web" node="n1" score="10"/>',
});

const clusterFor = (t: Test): SteppedCluster => new SteppedCluster(t.testdir(), CIB);

t.test('it returns when the start has completed, not when it has begun', async (t) => {
  const cluster = clusterFor(t);
  cluster.seconds.set('start site', 20);
  await cluster.run('crm resource move web n2');
  t.same(await cluster.run('crm expect web started on n2 --timeout 1min'), { status: 0, output: '' });
  t.same(cluster.actions, ['stop site', 'stop vip', 'start vip', 'start site']);
});

t.test('an instance that is stopping is neither started nor stopped', async (t) => {
  const cluster = clusterFor(t);
  cluster.seconds.set('stop site', 30);
  await cluster.run('crm resource stop site');
  t.match(await cluster.run('crm expect site stopped --timeout 10'), {
    status: 1,
    output: /^ERROR: expectation not met within 10: site is stopping on n1\n/,
  });
  t.match(await cluster.run('crm expect --timeout 0 site started'), { status: 1, output: /not met: site is stopping/ });
  t.match(await cluster.run('crm expect site stopped'), { status: 0 });
  t.notOk(cluster.running.has('site@n1'));
});

t.test('a failure shows the state and its cause', async (t) => {
  const cluster = clusterFor(t);
  await cluster.run('crm -w resource ban web n2');
  const { status, output } = await cluster.run('crm expect web started on n2 --timeout 5s');
  t.equal(status, 1);
  t.match(output, /within 5s: vip is started on n1\n.*cli-ban-web-on-n2/s);
});

t.test('on a file it decides at once, and as a failover test does', async (t) => {
  const directory = t.testdir();
  const cib = serialize(new SteppedCluster(directory, CIB).root);
  const sleep = () => Promise.reject(new Error('waited'));
  const { run, session } = bench(directory, { cib, now: 2e12, outside: { sleep } });
  for (const [expectation, holds] of [
    ['web started on n1 with ping', true],
    ['site started on node of vip not on n2', true],
    ['ping started on all nodes instances 2', true],
    ['web stopped on n2', true],
    ['web stopped', false],
    ['all nodes online', true],
    ['n1 and node of web online', true],
    ['n2 offline', false],
    ['n2 standby', false],
    ['quorum', true],
    ['no quorum', false],
    ['no failures of web on n1', true],
    ['ping started instances 1', false],
    ['site started apart from vip', false],
  ] as const) {
    t.equal(await run(`expect ${expectation}`), holds, expectation);
    const tests = readTestFile(`scenario one\nexpect ${expectation}`, 'file', session.now());
    t.equal((await runTests(session, tests, await currentCib(session)))[0]?.passed, holds);
  }
});

t.test('what cannot hold is refused without waiting', async (t) => {
  const cluster = clusterFor(t);
  const step = async (kind: string) => void (kind === 'sleep' && t.fail('waited'));
  for (const [words, error] of [
    ['wbe stopped', "unknown resource 'wbe' (did you mean web?)"],
    ['web stopped on n9', "unknown node 'n9'"],
    ['n9 offline', "unknown node 'n9'"],
    ['n1 onlin', 'Expected online, offline, standby or maintenance'],
    ['no failures of wbe', "unknown resource 'wbe'"],
    ['ping promoted', 'not promotable'],
    ['web started --timeout soon', "invalid duration 'soon'"],
    ['web started --timeout -1', "invalid duration '-1'"],
    ['web not restarted', '`restarted` needs the events of a failover test'],
    ['n1 fenced', '`fenced` needs the events'],
    ['no resource active twice', '`active twice` needs the events'],
    ['start of site after start of vip', 'an order of operations needs the events'],
    ['web stopped on each node', '`each node` needs the events'],
    ['web stopped on that node', '`that node` needs the events'],
  ] as const)
    t.match(await cluster.run(`crm expect ${words}`, { step }), { status: 1, output: error }, words);
});

t.test('Tab completes every position', async (t) => {
  const { session } = bench(t.testdir(), { cib: CIB });
  for (const [line, words] of [
    ['expect w', 'web'],
    ['expect q', 'quorum'],
    ['expect n', 'n1 n2 no'],
    ['expect n1 o', 'offline online'],
    ['expect all nodes s', 'standby'],
    ['expect no f', 'failures'],
    ['expect no failures ', '--timeout of on'],
    ['expect web ', '--timeout not promoted started stopped unpromoted'],
    ['expect web started ', '--timeout apart instances not on with'],
    ['expect --timeout 5 web started on n', 'n1 n2 node'],
    ['expect web started with p', 'ping pings'],
  ] as const)
    t.equal((await complete(session, line)).candidates.map(({ text }) => text).join(' '), words, line);
});

t.test('it names the nodes and failures that are in the way', async (t) => {
  const cluster = clusterFor(t);
  cluster.failing.add('start site');
  await cluster.run('crm -w node standby n1');
  for (const [words, output] of [
    ['n1 standby', ''],
    ['all nodes online', 'n1 is in standby'],
    ['no failures', 'start of site failed on n2'],
    ['no failures of web', 'start of site failed on n2'],
    ['no failures of pings', ''],
    ['no failures on n1', ''],
  ] as const)
    t.match(await cluster.run(`crm expect ${words} --timeout 0`), { status: output ? 1 : 0, output }, words);
});

t.test('a resource may be named like a keyword', async (t) => {
  const ids = ['quorum', 'no', 'failures', 'online', 'standby', 'all', 'node', 'nodes'];
  const resources = `<group id="g">${ids.map((id) => primitive(id)).join('')}</group>`;
  const cluster = new SteppedCluster(t.testdir(), onlineCib({ resources }));
  for (const id of ids)
    for (const words of [`${id} started`, `g started with ${id}`, `no failures of ${id}`, `node of ${id} online`])
      t.same(await cluster.run(`crm expect ${words} --timeout 0`), { status: 0, output: '' }, words);
});

t.test('it retries only while the daemons are unreachable, and until the timeout', async (t) => {
  for (const [code, from, timeout, status, waits] of [
    ['ENOTCONN', 0, 60, 0, true],
    ['ENOTCONN', 2, 60, 0, true],
    ['ENOTCONN', 0, 1, 1, true],
    ['ENOTCONN', 0, 0, 1, false],
    ['EACCES', 0, 60, 1, false],
  ] as const) {
    const cluster = clusterFor(t);
    await cluster.run('crm resource move web n2');
    let sleeps = 0;
    const step = async (kind: string): Promise<void> => {
      if (kind === 'sleep') sleeps++;
      else if (sleeps >= from && sleeps < 6) throw new CibError(code);
    };
    const outcome = await cluster.run(`crm expect web started on n2 --timeout ${timeout}`, { step });
    t.same([outcome.status, sleeps > 0], [status, waits], `${code} after ${from} pauses, timeout ${timeout}`);
  }
});

t.test('nothing holds on a stale or empty status', async (t) => {
  const forget = ({ root }: SteppedCluster) => root.child('status')?.child('node_state', 'n1')?.child('lrm')?.remove();
  const join = (cluster: SteppedCluster) => Object.assign(cluster, { controllerState: 'S_PENDING' });
  const cases: [(cluster: SteppedCluster) => unknown, string, string][] = [
    [join, 'web started', 'this node has not joined'],
    [join, 'not-synced-yet started', 'this node has not joined'],
    [({ root }) => root.unset('dc-uuid'), 'quorum', 'no DC'],
    [({ root }) => root.child('status')?.children.splice(0), 'n2 offline', 'no DC'],
    [forget, 'web stopped', 'has not been probed on n1'],
    [forget, 'no failures', 'has not been probed on n1'],
    [forget, 'web stopped on n2', ''],
  ];
  for (const [prepare, words, output] of cases) {
    const cluster = clusterFor(t);
    prepare(cluster);
    t.match(await cluster.run(`crm expect ${words} --timeout 1`), { status: output ? 1 : 0, output }, words);
  }
});
