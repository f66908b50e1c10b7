import t, { type Test } from 'tap';
import { meta, primitive } from '../../harness/cib.js';
import { onlineCib, SteppedCluster } from '../../harness/stepped-cluster.js';
import { shop } from './cluster.js';

/** The services that a question names. */
const namedIn = (question: string): string =>
  [...question.matchAll(/(?:leaves|interrupts) (.*?)(?: down|\. Do you want to go on)/g)]
    .map(([, names]) => names)
    .join(', ');

/** Types a line at the prompt, and answers each question. */
async function typed(cluster: SteppedCluster, line: string, answer: string, meanwhile?: string) {
  const before = cluster.configuration;
  const questions: string[] = [];
  const prompter = async (question: string) => {
    if (questions.push(namedIn(question)) === 1 && meanwhile) await cluster.run(meanwhile);
    return answer;
  };
  const { status } = await cluster.run(`crm ${line}`, { prompter });
  return { status, questions, isChanged: cluster.configuration !== before };
}

async function after(t: Test, ...lines: string[]): Promise<SteppedCluster> {
  const cluster = shop(t);
  for (const line of lines) {
    t.match(await cluster.run(`crm ${line}`), { status: 0 }, line);
    cluster.finish();
  }
  cluster.actions.length = 0;
  return cluster;
}

for (const [line, names, ...earlier] of [
  ['resource stop db', 'web'],
  ['resource move db n2', 'web'],
  ['resource restart db', 'web'],
  ['resource meta db set target-role Stopped', 'web'],
  ['resource param db set fake 1', 'db, web'],
  ['resource move db n2', 'web', 'resource move web n2'],
  ['node standby n1', 'web', 'resource move web n2'],
  ['resource clear other', 'other', 'resource move other n2'],
  ['resource maintenance other off', 'other', 'resource maintenance other on', 'resource stop other'],
  ['node ready n1', 'other', 'node maintenance n1', 'resource stop other'],
] as const) {
  t.test(`${[...earlier, line].join('; ')} asks about ${names}`, async (t) => {
    const cluster = await after(t, ...earlier);
    t.same(await typed(cluster, line, 'n'), { status: 1, questions: [names], isChanged: false });
  });
}

for (const line of [
  'resource stop web',
  'resource stop db web',
  'resource ban other n1',
  'node standby n1',
  'node attribute n1 set standby on',
  'resource stop db --force',
]) {
  t.test(`${line} asks nothing`, async (t) => {
    t.same(await typed(shop(t), line, 'n'), { status: 0, questions: [], isChanged: true });
  });
}

t.test('a member of a group stops the later ones unasked, but moves with them', async (t) => {
  const resources = `<group id="g">${meta('g', { priority: '1' })}${primitive('a')}${primitive('b')}</group>`;
  const cluster = () => new SteppedCluster(t.testdir(), onlineCib({ resources }));
  t.same((await typed(cluster(), 'resource stop a', 'n')).questions, ['b']);
  t.same((await typed(cluster(), 'resource stop g', 'n')).questions, []);
  t.same((await typed(cluster(), 'resource move a n2', 'n')).questions, []);
});

for (const line of ['resource stop db', 'resource ban db n1', 'resource restart db']) {
  t.test(`a yes to ${line} covers only what it has shown`, async (t) => {
    const order = await typed(shop(t), line, 'y', 'crm configure order late Mandatory: db other');
    t.match(order, { status: 0, questions: ['web', 'other'] });
    const harmless = await typed(shop(t), line, 'y', 'crm configure property batch-limit=9');
    t.same(harmless.questions, ['web']);
  });
}

t.test('a commit asks again after a change of the status alone', async (t) => {
  const cluster = await after(t, 'configure rsc_ticket needs site: other');
  await cluster.run('crm_ticket --force --ticket site --revoke');
  await cluster.run('crm configure order late Mandatory: db other');
  cluster.finish();
  const questions: string[] = [];
  const prompter = async (question: string) => {
    if (questions.push(question) === 1) await cluster.run('crm_ticket --force --ticket site --grant');
    cluster.finish();
    return 'y';
  };
  const { output } = await cluster.run('crm configure set db.params.fake 1', { prompter });
  t.equal(questions.length, 2);
  t.match(output, /Restart +other/);
});

t.test('a user who may not read the status can still make a change at the prompt', async (t) => {
  const cluster = await after(
    t,
    'configure role editor write xpath:/cib/configuration',
    'configure acl_target joe editor',
  );
  const prompter = async () => 'y';
  for (const line of ['resource stop other', 'node attribute n1 set rack 1', 'node standby n2', 'maintenance on'])
    t.match(await cluster.run(`crm ${line}`, { prompter, user: 'joe' }), { status: 0 }, line);
  const line = 'configure set other.params.fake 2';
  const id = /Plan id: (\w+)/.exec((await cluster.run(`crm --dry-run ${line}`)).output)![1];
  t.match(await cluster.run(`crm --if-plan ${id} ${line}`, { user: 'joe' }), { status: 1, output: 'the plan is now' });
  t.match(await cluster.run(`crm ${line}`, { prompter, user: 'joe' }), { status: 0, output: 'ACLs hide the status' });
});

t.test('the question names first what would stay down, even if the verb has requested the stop', async (t) => {
  const cluster = await after(t, 'configure location only other -inf: n2', 'resource move web n2');
  const questions: string[] = [];
  await cluster.run('crm node standby n1', { prompter: async (question) => (questions.push(question) > 0 ? 'n' : '') });
  t.same(questions, ['This leaves other down, and also interrupts web. Do you want to go on (y/n)? ']);
});
