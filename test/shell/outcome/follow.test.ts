import t from 'tap';
import type { Element } from '../../../cib/xml/element.js';
import { shop } from './cluster.js';

t.test('--follow prints the plan, each action and the verdict', async (t) => {
  t.match(await shop(t).run('crm --follow resource move web n2'), {
    status: 0,
    output: /Move +web from n1 to n2.*\n {2}stop +web on n1: ok.*\n {2}start +web on n2: ok.*went as planned\.\n$/s,
  });
});

for (const [option, status] of [
  ['--follow', 3],
  ['-w', 3],
] as const) {
  t.test(`${option} reports a failure, and exits with ${status}`, async (t) => {
    const cluster = shop(t);
    cluster.failing.add('start db');
    t.match(await cluster.run(`crm ${option} configure set db.params.fake 1`), {
      status,
      output:
        /Change (\S+) was written, but failed.\n {2}start of db on n1, n2.*not running: db, web.*crm cib undo \1/s,
    });
    const next = await cluster.run(`crm ${option} configure set other.params.fake 1`);
    t.match(next, { status: 0, output: option === '-w' ? /^$/ : /as planned.*before the change.*start of db/s });
  });
}

t.test("a colleague's change makes it end elsewhere", async (t) => {
  for (const [line, text] of [
    ['resource ban web n1', 'web is running on n2, not on n1'],
    ['resource stop db', 'web is not running'],
  ]) {
    const cluster = shop(t);
    const lines = [line];
    const step = async (kind: string) => {
      if (kind === 'sleep') for (const each of lines.splice(0)) await cluster.run(`crm ${each}`);
    };
    t.match(await cluster.run('crm --follow configure set web.params.fake 1', { step }), {
      status: 0,
      output: new RegExp(`ended elsewhere.*changed again.*${text}`, 's'),
    });
  }
});

t.test('when the time runs out, it names what the cluster waits for', async (t) => {
  const cluster = shop(t);
  cluster.seconds.set('start web', 500);
  const { status, output } = await cluster.run(
    'crm -o json -o core.idle_timeout=30 --follow configure set web.params.fake 1',
  );
  const { outcome } = JSON.parse(output);
  t.equal(status, 3);
  t.match(outcome, { verdict: 'timed-out', undo: /cib undo/ });
  t.match(outcome.problems.join('\n'), /Waiting for .*start.*web on n1/);
});

t.test('a start that an earlier failure prevents has failed', async (t) => {
  const cluster = shop(t);
  cluster.failing.add('start web');
  await cluster.run('crm -w configure set web.params.fake 1');
  t.match(await cluster.run('crm --follow resource start web'), { status: 3, output: /web did not start/ });
});

t.test('a new resource that can run nowhere has failed, unless it is disabled', async (t) => {
  const cluster = shop(t);
  await cluster.run('crm -w configure property symmetric-cluster=false');
  const create = (words: string) => cluster.run(`crm --follow configure primitive ${words}`);
  t.match(await create('new ocf:pacemaker:Dummy'), { status: 3, output: /not running: new/ });
  t.match(await create('off ocf:pacemaker:Dummy meta target-role=Stopped'), { status: 0, output: /as planned/ });
  t.match(await cluster.run('crm --follow configure rename new named'), { status: 0 });
});

t.test('the repetition of a failed change says that nothing changed, and what is down', async (t) => {
  const cluster = shop(t);
  cluster.failing.add('start web');
  await cluster.run('crm -w configure set web.params.fake 1');
  t.match(await cluster.run('crm --follow configure set web.params.fake 1'), {
    status: 0,
    output: /^Nothing was left to do.\n {2}still not running: web/,
  });
});

t.test('maintenance mode allows no trial, and --follow names what it defers', async (t) => {
  const cluster = shop(t);
  await cluster.run('crm -w maintenance on');
  const before = cluster.configuration;
  for (const line of ['configure set db.params.fake 1', 'maintenance off'])
    t.match(await cluster.run(`crm --rollback-on-failure ${line}`), { status: 1, output: /nothing was changed/ }, line);
  t.equal(cluster.configuration, before);
  t.match(await cluster.run('crm --follow configure set db.params.fake 1'), {
    status: 0,
    output: /Deferred.*Restart +db/s,
  });
});

t.test('a monitor that was left pending on a former node affects neither plans nor waits', async (t) => {
  const cluster = shop(t);
  await cluster.run('crm -w resource move other n2');
  const stop = [...cluster.root.walk()].find((each) => each.get('operation_key') === 'other_stop_0') as Element;
  const pending = { id: 'other_monitor_10', operation_key: 'other_monitor_10', operation: 'monitor', interval: '10' };
  const entry = stop.clone().set('op-status', '-1').set('rc-code', '193').set('call-id', '-1');
  for (const [name, value] of Object.entries(pending)) entry.set(name, value);
  stop.parent?.append(entry);
  const { status, output } = await cluster.run('crm --follow configure delete db');
  t.equal(status, 0);
  t.notMatch(output, 'other');
});

t.test('a node that has rebooted meanwhile is named', async (t) => {
  const cluster = shop(t);
  const boot = (id: string) => void cluster.root.child('status')?.child('node_state', 'n1')?.set('boot-id', id);
  boot('first');
  cluster.failing.add('start web');
  const step = async (kind: string) => (kind === 'sleep' ? boot('second') : undefined);
  t.match(await cluster.run('crm --follow configure set web.params.fake 1', { step }), { output: /n1 was fenced or/ });
});

t.test('a failure that a busy resource once had does not excuse another', async (t) => {
  const cluster = shop(t);
  const start = [...cluster.root.walk()].find((each) => each.get('operation_key') === 'other_start_0') as Element;
  const failure = {
    id: 'other_last_failure_0',
    operation_key: 'other_monitor_10',
    operation: 'monitor',
    interval: '10',
  };
  const entry = start.clone().set('rc-code', '7').set('call-id', '0');
  for (const [name, value] of Object.entries(failure)) entry.set(name, value);
  start.parent?.append(entry);
  await cluster.run('crm configure set other.params.fake 1');
  cluster.failing.add('start other');
  t.match(await cluster.run('crm --follow node standby n1'), { status: 3, output: /\n {2}start of other on n2/ });
});
