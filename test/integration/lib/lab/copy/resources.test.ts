/** `crm test --lab`: the events of resources, and the command itself. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import t from 'tap';
import { built, CRM } from '../../../../harness/crm.js';
import { eventually } from '../../../../harness/eventually.js';
import { checkVerdicts, prepare } from './bench.js';

const PAIR = `node 1: n1 attributes colour=red
node 2: n2
property stonith-enabled=false
primitive a ocf:acme:app params size=1 op monitor interval=1h meta failure-timeout=1s
primitive b ocf:acme:app
primitive c ocf:acme:app
location home a 10: n1
colocation b-with-a inf: b a
colocation c-with-a inf: c a
order a-first Mandatory: a b
`;

t.test('failures and commands', (t) =>
  checkVerdicts(
    t,
    `${PAIR}primitive d ocf:acme:app\nrsc_ticket needs site: d\n`,
    `fail monitor of a
    expect b restarted on n1
    expect c not restarted
    # false
    expect a not restarted
    move a to n2
    expect start of b after start of a
    # false
    expect start of c after start of a
    fail start of a on n1
    clear a
    expect a started on n2 with b
    cleanup a
    expect a started on n1
    expect d stopped
    ticket grant site
    fail stop of d
    stop d
    # false
    expect d stopped
    # false
    expect d started
    # false
    fail monitor of b
    expect b started`,
  ),
);

t.test('a failure expires only when the clock jumps', (t) =>
  checkVerdicts(
    t,
    `${PAIR}rsc_defaults migration-threshold=1\n`,
    `fail monitor of a
    maintenance on
    maintenance off
    attribute all nodes colour=blue
    expect a started on n2
    time +10m
    expect a started on n1`,
  ),
);

t.test('an edit that restarts a resource is noticed', async (t) => {
  const { crm, env, file } = await prepare(t, PAIR, 'scenario edit\nexpect a restarted\nexpect c not restarted\n');
  const [program, ...args] = built('crm_simulate');
  execFileSync(program, [...args, '-x', env.CIB_file, ...'-q 1 -u n1 -u n2'.split(' '), '-S', '-O', env.CIB_file]);
  await crm('--force', 'configure', 'set', 'a.size', '2');
  t.match((await crm('test', '--lab', file)).stdout, /^PASS edit/);
});

t.test('a skipped scenario has not passed', async (t) => {
  const { crm, file } = await prepare(t, PAIR, 'scenario late\nfail n1\nquorum device\nexpect a started\n');
  t.match(await crm('test', '--lab', file), {
    code: 1,
    stdout: /^SKIP late\n {2}a lab cannot.*0 passed, 0 failed, 1 skipped/s,
  });
  t.match((await crm('test', '--tap', file, '--lab')).stdout, 'ok 1 - late # SKIP a lab cannot');
  t.match((await crm('-o', 'json', 'test', '--lab', file)).stdout, /"passed": ?false,\s*"skipped": ?"a lab cannot/);
});

t.test('Ctrl-C leaves nothing behind', async (t) => {
  const { env, file, runningLabs, labFiles } = await prepare(
    t,
    PAIR,
    'scenario all\nfail each node\nexpect a started\n',
  );
  const [program, ...args] = CRM;
  const child = spawn(program, [...args, 'test', '--lab', file], { env: { ...process.env, ...env }, stdio: 'ignore' });
  const exited = once(child, 'exit');
  await eventually('the lab runs', () => runningLabs().length > 0);
  child.kill('SIGINT');
  t.not((await exited)[0], 0);
  t.same([runningLabs(), labFiles()], [[], []]);
});
