import t, { type Test } from 'tap';
import { Parser } from 'tap-parser';
import type { BenchOptions } from '../../shell/harness.js';
import { clusterOf, POWER, service, start } from './cluster.js';

const SITE = [
  POWER,
  ...['ip', 'site', 'job'].map((id) => service(id, 'params x=1')),
  'group web ip site',
  'location home web 50: node1',
].join('\n');
const TESTS = 'scenario "drain # SKIP"\nstandby each node\nexpect web started';
const PIN = 'location pin ip rule -inf: #uname ne node1';

async function running(t: Test, options: BenchOptions = {}, statements = SITE) {
  const cluster = await clusterOf(t.testdir(), statements, options);
  start(cluster);
  return { ...cluster, tests: cluster.write('gate.test', TESTS) };
}

t.test('a failed test keeps staged edits from being written, even by force or by leaving', async (t) => {
  const { run, step, saved, tests } = await running(t);
  const before = saved();
  await run('configure', PIN);
  t.match(await step('audit nodes'), { ok: false, said: 'Only on node1: web' });
  t.match(await step('audit allow-pinned'), { ok: true });
  const parser = new Parser();
  parser.end((await step(`test --tap ${tests}`)).said);
  t.match(parser.results, { count: 3, pass: 2, fail: 1, skip: 0 });
  t.match(await step(`commit force test ${tests}`), {
    ok: false,
    said: /gate.test:3: expect web started.*location constraint pin/s,
  });
  t.match(await step('commit test /missing'), { ok: false });
  await run('up');
  t.equal(saved(), before);
  t.ok(await run('configure', 'location fine ip -inf: node3', `commit test ${tests}`));
  t.match(saved(), 'id="fine"');
});

t.test('cib commit tests the merged result', async (t) => {
  const { run, step, saved, tests } = await running(t);
  t.ok(await run('cib new trial', 'configure location mine ip -inf: node2', `test ${tests}`, 'cib use live'));
  t.ok(await run('configure location theirs ip -inf: node3', `test ${tests}`));
  t.match(await step(`cib commit trial test ${tests}`), { ok: false, said: '2 passed, 1 failed; nothing was changed' });
  t.notMatch(saved(), 'id="mine"');
  t.match(await step(`cib commit trial replace test ${tests}`), { ok: true, said: '3 passed' });
  t.match(saved(), 'id="mine"');
});

t.test('apply tests its result, with and without changes', async (t) => {
  const { step, saved, tests, write, result } = await running(t);
  const before = saved();
  const apply = (text: string, words: string) => step(`configure apply ${write('new.crm', text)} ${words}`);
  for (const plan of ['', '--plan']) {
    await apply(`${SITE}\n${PIN}`, `${plan} --test ${tests}`);
    t.equal(result().status, 1);
  }
  t.match(await apply(SITE, `--test ${write('no.test', 'scenario s\nexpect web stopped')}`), {
    ok: false,
    said: '1 failed',
  });
  const calm = write('calm.test', 'scenario s\nexpect site not restarted');
  t.match(await apply(SITE.replace('x=1', 'x=2'), `--test ${calm}`), { ok: false, said: 'was restarted' });
  t.equal(saved(), before);
  t.match(await apply(`${SITE}\n${service('new')}`, `--test ${calm}`), { ok: true });
  t.match(saved(), 'id="new"');
});

t.test('JSON has each failure', async (t) => {
  const { test } = await running(t, { options: { format: 'json' } }, `${SITE}\n${PIN}`);
  const failure = { line: 3, problem: 'ip is not running', why: /constraint pin/ };
  t.match(JSON.parse((await test(TESTS)).said).result, [
    { node: 'node1', passed: false, failures: [failure] },
    { passed: true },
    { passed: true },
  ]);
});

t.test('impact and a commit on a terminal warn only of added outages', async (t) => {
  const { run, step } = await running(t, { answers: [] }, `${SITE}\nlocation old job rule -inf: #uname ne node2`);
  await run('configure');
  for (const [edit, ...warnings] of [
    [PIN, 'if node1 fails, web would not be recovered'],
    ['order o Mandatory: job site', 'if node2 fails, site would not be recovered'],
    [
      'set power.pcmk_host_list "node1 node2"',
      'if node3 fails, node3 cannot be fenced, which blocks recovery: no working device has it as a target (tried power)',
    ],
    ['set job.x 2'],
    ['location fine ip -inf: node3'],
    ['property maintenance-mode=true'],
    [service('new')],
  ] as const) {
    await run(edit);
    t.same((await step('impact')).said.match(/(?<=new single point of failure: ).*/g) ?? [], warnings, edit);
    await run('undo');
  }
  await run(PIN);
  t.match(await step('commit'), { ok: true, said: 'WARNING: new single point of failure: if node1 fails' });
});

t.test('impact says what maintenance mode defers', async (t) => {
  const { run, step } = await running(t);
  await run('configure property maintenance-mode=true', 'configure', 'set ip.x 2');
  t.match((await step('impact')).said, /Deferred until maintenance mode ends.*\n.*Restart +ip .*\n.*Restart +site /);
});

t.test('a verify that predicts restarts hides no outage from the next plan', async (t) => {
  const shared = 'rsc_template base ocf:heartbeat:Dummy params x=1\nprimitive user @base';
  const { run, step } = await running(t, {}, `${SITE}\n${shared}`);
  await run('configure', PIN, 'set base.x 2');
  t.match((await step('verify')).said, 'this change restarts user');
  t.match((await step('plan')).said, 'new single point of failure: if node1 fails');
});

t.test('nodes, quorum and failures follow the events of a scenario', async (t) => {
  const { step, write } = await running(t);
  const lines = [
    'scenario s',
    'fail node3',
    'expect node3 offline',
    'expect quorum',
    'standby node2',
    'expect that node standby',
    'fail monitor of site',
    'expect no failures of job',
    'cleanup site',
    'expect no failures',
    'fail node2',
    'expect no quorum',
    'fail node1',
    'expect all nodes offline',
  ];
  t.match(await step(`test ${write('a.test', lines.join('\n'))}`), { ok: true, said: '1 passed' });
  t.match(await step(`test ${write('b.test', 'scenario s\nfail monitor of site\nexpect no failures')}`), {
    ok: false,
    said: 'monitor of site failed on node1',
  });
});

t.test('a rename does not make a single point of failure new', async (t) => {
  const { run, step } = await running(t, {}, `${SITE}\n${PIN}`);
  await run('configure', 'rename ip address', 'rename job task', 'location new task rule -inf: #uname ne node2');
  t.same((await step('plan')).said.match(/(?<=new single point of failure: ).*/g), [
    'if node2 fails, task would not be recovered',
  ]);
});
