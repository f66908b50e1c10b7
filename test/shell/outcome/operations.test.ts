import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { changeBy, Transaction } from '../../../lib/editing/transaction.js';
import { pairs } from '../../harness/cib.js';
import { NODES } from '../../harness/stepped-cluster.js';
import { clusterBench } from '../levels/cluster.js';
import { DUMMY, deployed, shop } from './cluster.js';

t.test('move --clear leaves no constraint, and changes nothing if the resource would move back', async (t) => {
  const cluster = shop(t);
  const before = cluster.configuration;
  t.match(await cluster.run('crm resource move other n2 --clear'), { status: 1, output: 'other would move back' });
  t.equal(cluster.configuration, before);
  await cluster.run('crm resource meta other set resource-stickiness 100');
  const sticky = cluster.configuration;
  t.match(await cluster.run('crm --dry-run resource move other to n2 --clear'), {
    output: /Move +other from n1 to n2/,
  });
  t.match(await cluster.run('crm --follow resource move other to n2 --clear'), { status: 0, output: 'as planned' });
  t.ok(cluster.running.has('other@n2'));
  t.equal(cluster.configuration, sticky);
  t.match(await cluster.run('crm resource move other n2 --clear'), { status: 0, output: 'already runs on n2' });
  t.equal(cluster.configuration, sticky);
});

t.test('a move to the present node creates its constraint, and only force adds a ban, with a warning', async (t) => {
  const cluster = shop(t);
  for (const line of ['move other n1', 'move other n1', 'move other n1 force'])
    t.match(await cluster.run(`crm resource ${line}`), { status: 0 }, line);
  t.match(cluster.configuration, 'cli-prefer-other');
  t.notMatch(cluster.configuration, 'cli-ban');
  t.match(await cluster.run('crm resource move other n2 force'), { output: 'force also bans other from n1' });
});

t.test('a restart has a plan with an id', async (t) => {
  const cluster = shop(t);
  const { output } = await cluster.run('crm --dry-run resource restart db');
  t.match(output, /Restart +db on n1.*Restart +web on n1/s);
  t.match(await cluster.run('crm --if-plan 000000000000 resource restart db'), { status: 1 });
  t.same(cluster.actions, []);
  const id = /Plan id: (\w+)/.exec(output)![1];
  t.match(await cluster.run(`crm --if-plan ${id} resource restart db`), { status: 0 });
  t.same(cluster.actions, ['stop web', 'stop db', 'start db', 'start web']);
});

t.test('failcount shows each count beside the threshold', async (t) => {
  const { run, stdout } = clusterBench(t.testdir());
  await run('resource meta vip set migration-threshold 5');
  stdout();
  t.ok(await run('resource failcount vip'));
  t.equal(stdout(), 'vip on alpha: 3 of 5\nvip on beta: 0 of 5\n');
  t.notOk(await run('resource failcount nope'));
});

t.test('on and off after a node mean the same as the verbs', async (t) => {
  for (const [begin, end, plainBegin, plainEnd] of [
    ['standby alpha on', 'standby alpha off', 'standby alpha', 'online alpha'],
    ['maintenance alpha on', 'maintenance alpha off', 'maintenance alpha', 'ready alpha'],
  ]) {
    const statesAfter = async (...lines: unknown[]): Promise<string[]> => {
      const { run, saved } = clusterBench(t.testdir());
      const states: string[] = [];
      for (const line of lines) states.push(String(await run(`node ${line}`)), saved().replace(/<cib [^>]*>/, ''));
      return states;
    };
    t.same(await statesAfter(begin, end), await statesAfter(plainBegin, plainEnd));
  }
});

t.test('the plan of an operation does not act', async (t) => {
  const { client, waiter } = shop(t).direct();
  const send = async () => t.fail('sent');
  for (const restarted of [[], ['db']]) {
    const change = await changeBy(client, (cib) => ({ cib, restarted, send }));
    const { refusal } = await new Transaction(client, change, { now: waiter.now, checks: 'none' }).plan();
    t.equal(refusal, undefined);
  }
});

t.test('move --clear removes only the ban that it has made', async (t) => {
  const cluster = shop(t);
  await cluster.run('crm resource meta other set resource-stickiness 100');
  await cluster.run('crm configure node n3');
  await cluster.run('crm resource ban other n3');
  const before = cluster.configuration;
  t.match(await cluster.run('crm resource move other --clear'), { status: 0 });
  t.ok(cluster.running.has('other@n2'));
  t.equal(cluster.configuration, before);
});

t.test('the removal of the constraint prints no plan of its own', async (t) => {
  const cluster = shop(t);
  await cluster.run('crm resource meta db set resource-stickiness 100');
  const { output } = await cluster.run('crm resource move db n2 --clear', { prompter: async () => 'y' });
  t.match(output, /Move +db/);
  t.notMatch(output, 'Nothing will be');
});

t.test('a restart repeats its checks after a question, and starts over only if it had a plan', async (t) => {
  const cluster = shop(t);
  const prompter = async () => {
    await cluster.run('crm resource unmanage db');
    return 'y';
  };
  t.match(await cluster.run('crm resource restart db', { prompter }), { status: 1, output: 'it is unmanaged' });
  t.same(cluster.actions, []);
  let writes = 0;
  const step = async (kind: string) => {
    if (kind === 'request' && writes < 30) await cluster.run(`crm_attribute -N n1 -n tick -v ${writes++}`);
  };
  const { status, output } = await cluster.run('crm resource restart other', { step });
  t.equal(status, 0);
  t.equal(output.match(/ordering/g)?.length, 1);
});

t.test('pcs refuses a move to the present node in the words that scripts match', async (t) => {
  t.match(await shop(t).run('pcs resource move-with-constraint web n1'), {
    status: 1,
    output: /Requested item already exists/,
  });
});

t.test('a trace restarts nothing unless it names such an operation, and then says so', async (t) => {
  const { cluster } = await deployed(
    t,
    [
      'primitive db ocf:pacemaker:Stateful op promote timeout=9s op monitor interval=0 op monitor interval=9s role=Promoted',
      'clone dbs db meta promotable=true',
      'location primary dbs role=Promoted 10: n1',
    ],
    ['node status-attr n1 set master-db 10'],
  );
  for (const line of ['trace db', 'trace db monitor', 'untrace db'])
    t.match(await cluster.run(`crm --no-interrupt resource ${line}`), { status: 0 }, line);
  t.match(await cluster.run('crm resource trace db promote'), { status: 0, output: /this change restarts db/ });
});

function scoreOn(node: string, score: number) {
  const scores = pairs('instance_attributes', `status-${node}`, { 'master-db': score });
  return parseXml(
    `<node_state id="${node}"><transient_attributes id="${node}">${scores}</transient_attributes></node_state>`,
  );
}

t.test('move --clear expects the promotion scores to follow a primary that the move takes along', async (t) => {
  const { cluster, load } = await deployed(t, [`primitive web ${DUMMY}`]);
  for (const [node, score] of Object.entries({ n1: 10, n2: 5 }))
    await cluster.call({ operation: 'modify', section: 'status', input: scoreOn(node, score) });
  await load('-F -w', [
    'primitive db ocf:pacemaker:Stateful',
    'clone dbs db meta promotable=true',
    'colocation with-db inf: web dbs:Promoted',
    'order db-first Mandatory: dbs:promote web:start',
  ]);
  t.ok(cluster.running.has('web@n1'));
  const move = 'crm --dry-run resource move web n2 --clear';
  t.match(await cluster.run(move), { status: 0, output: /Move +web from n1 to n2/ });
  await cluster.run('crm -w configure location home web 100: n1');
  t.match(await cluster.run(move), { status: 1, output: 'web would move back' });
});

t.test('a promotion score in a guest does not cut short the prediction of its move', async (t) => {
  const { cluster, load } = await deployed(t, [
    `primitive vm ${DUMMY} meta remote-node=guest`,
    'location home vm 10: n1',
    'rsc_defaults resource-stickiness=100',
  ]);
  const input = scoreOn('guest', 10).set('uname', 'guest').set('remote_node', 'true');
  await cluster.call({ operation: 'create', section: 'status', input });
  await load('-F -w', [
    'primitive db ocf:pacemaker:Stateful',
    'clone dbs db meta promotable=true clone-max=1',
    'location inside dbs 1000: guest',
  ]);
  t.same([...cluster.running].sort(), ['db@guest', 'guest@n1', 'vm@n1']);
  t.match(await cluster.run('crm --dry-run resource move vm n2 --clear'), {
    status: 0,
    output: /Move +vm from n1 to n2/,
  });
  const standby = await cluster.run('crm --dry-run node standby n1');
  t.match(standby, { status: 0, output: /Move +vm from n1 to n2/ });
  t.notMatch(standby.output, 'next scheduler run', 'the plan leaves nothing for later');
});

for (const line of ['crm resource move disk n2 --clear', 'pcs resource move disk n2'])
  t.test(`${line} waits for a primary that it restarts, and that has no score meanwhile`, async (t) => {
    const { cluster, load } = await deployed(t, [`primitive disk ${DUMMY} meta resource-stickiness=100`]);
    const setScore = (score: number) =>
      cluster.call({ operation: 'modify', section: 'status', input: scoreOn('n1', score) });
    await setScore(10);
    await load('-F -w', [
      'primitive db ocf:pacemaker:Stateful',
      'clone dbs db meta promotable=true',
      'order disk-first Mandatory: disk dbs',
    ]);
    cluster.actions.length = 0;
    cluster.seconds.set('start db', 30);
    const step = async () =>
      void (await setScore(cluster.actions.includes('stop db') && !cluster.actions.includes('start db') ? -1 : 10));
    t.match(await cluster.run(line, { step }), { status: 0 });
    t.ok(cluster.running.has('disk@n2') && cluster.actions.includes('stop db'));
  });

const GROUP = 'group web address site';
const COLOCATION = 'colocation web inf: site address';

for (const [tie, home] of [GROUP, COLOCATION].flatMap((tie) => NODES.map((home) => [tie, home] as const)))
  t.test(`the cleanup of a resource that has failed everywhere leaves its address on ${home}: ${tie}`, async (t) => {
    const { cluster } = await deployed(t, [
      `primitive address ${DUMMY}`,
      `primitive site ${DUMMY}`,
      tie,
      'rsc_defaults resource-stickiness=1',
    ]);
    cluster.failing.add('start site');
    await cluster.run('crm -w resource restart site');
    await cluster.run(`crm -w resource move address ${home}`);
    await cluster.run('crm -w resource clear address');
    t.same([...cluster.running], [`address@${home}`]);
    cluster.failing.clear();
    cluster.actions.length = 0;
    cluster.cleansUp = true;
    t.match(await cluster.run('crm -w resource cleanup site'), { status: 0 });
    t.same(cluster.actions, ['start site']);
  });
