import t from 'tap';
import { DUMMY, deployed, shop } from './cluster.js';

const TERMINAL = { rows: 40 };

for (const option of ['', '-w ', '--follow '])
  for (const line of [
    'resource stop other',
    'configure set other.params.fake 1',
    'configure primitive new ocf:pacemaker:Dummy',
  ])
    t.test(`${option}${line} ends with one receipt, which has its revision`, async (t) => {
      const { output } = await shop(t).run(`crm ${option}${line}`, TERMINAL);
      t.equal(output.match(/^(?:The c|C)hange |^Committed/gm)?.length, 1, output);
      t.match(output, /Change \d+\.\d+\.\d+ (?:was committed|went as planned)\.\n$/);
    });

t.test('a receipt names the services that run again or are down', async (t) => {
  const { cluster } = await deployed(t, [
    `primitive a ${DUMMY}`,
    `primitive b ${DUMMY}`,
    'group g a b',
    `primitive c ${DUMMY}`,
  ]);
  for (const id of ['b', 'c']) {
    cluster.failing.add(`start ${id}`);
    await cluster.run(`crm -w configure set ${id}.params.fake 1`);
  }
  cluster.failing.delete('start b');
  const { status, output } = await cluster.run('crm --follow configure set b.params.fake 2');
  t.equal(status, 0);
  t.match(output, /went as planned\.\n {2}running again: g\n/);
  t.match(output, /\n {2}(?:down now|still not running): c\b/);
});

for (const [line, failing, helps] of [
  ['configure set db.params.fake 1', 'start db', true],
  ['configure location never db rule -inf: not_defined typo', '', true],
  ['configure set db.params.fake 1', 'stop db', false],
  [`configure primitive new ${DUMMY}`, 'start new', false],
] as const)
  t.test(`${line}, with a failed ${failing || 'nothing'}: an undo is ${helps ? '' : 'not '}advised`, async (t) => {
    const cluster = shop(t);
    cluster.failing.add(failing);
    const { status, output } = await cluster.run(`crm --follow ${line}`);
    t.equal(status, 3);
    t.equal(output.includes('cib undo'), helps, output);
  });

t.test('findings and interruptions share one question, which follows the plan', async (t) => {
  for (const answer of ['y', 'n']) {
    const cluster = shop(t);
    const before = cluster.configuration;
    const questions: string[] = [];
    const prompter = async (question: string) => {
      questions.push(question);
      return answer;
    };
    const { output } = await cluster.run('crm configure group g db meta target-role=Stopped migration-threshold=many', {
      prompter,
      ...TERMINAL,
    });
    t.same(questions, ['This leaves web down, and interrupts g. Do you still want to commit (y/n)? ']);
    t.match(output, /Stop +web.*ERROR: /s);
    t.equal(cluster.configuration !== before, answer === 'y');
  }
});

t.test('a question says "also" beside what the verb requests', async (t) => {
  let asked = '';
  const prompter = async (question: string) => {
    asked = question;
    return 'n';
  };
  await shop(t).run('crm resource restart db', { prompter });
  t.match(asked, 'This also interrupts web.');
});

const PROMPT = { ...TERMINAL, hasEditor: true, prompter: async () => 'y' };

t.test('a start that has to wait has not ended elsewhere', async (t) => {
  const stopped = (id: string): string => `primitive ${id} ${DUMMY} meta target-role=Stopped`;
  const members = [`primitive a ${DUMMY}`, `primitive b ${DUMMY}`, 'group g a b meta target-role=Stopped'];
  const orders = ['order o1 Mandatory: nfs mail', 'order o2 Mandatory: nfs b'];
  const { cluster } = await deployed(t, [stopped('nfs'), stopped('mail'), ...members, ...orders]);
  for (const [id, receipt] of [
    ['mail', /^Change \S+ was written, but the start has to wait\.\n {2}mail did not start yet: nfs is disabled/m],
    ['mail', /^The start has to wait\.\n {2}mail did not start yet: nfs is disabled/m],
    ['g', /^Change \S+ was written, but the start has to wait\.\n {2}b did not start yet: nfs is disabled/m],
  ] as const)
    t.match(await cluster.run(`crm resource start ${id}`, PROMPT), { status: 0, output: receipt });
});

t.test('at the prompt, a command that finds nothing to write says whether it has its goal', async (t) => {
  const { cluster } = await deployed(t, [`primitive nfs ${DUMMY} meta target-role=Started`]);
  t.equal((await cluster.run('crm resource start nfs', PROMPT)).output, 'Nothing was left to do.\n');
  cluster.root.set('have-quorum', '0');
  await cluster.call({ operation: 'noop' });
  cluster.finish();
  t.same([...cluster.running], []);
  t.match((await cluster.run('crm resource start nfs', PROMPT)).output, /nfs did not start.*quorum/);
});

t.test('a command that has written nothing does not say so', async (t) => {
  const { cluster } = await deployed(t, [`primitive nfs ${DUMMY} meta target-role=Stopped`]);
  cluster.failing.add('start nfs');
  await cluster.run('crm -w resource start nfs');
  t.match((await cluster.run('crm resource start nfs', PROMPT)).output, /^The command has failed/m);
});

for (const line of ['resource restart db', 'resource restart web', 'configure rename web shop'])
  t.test(`${line} names the stop that has failed, with the agent's reason`, async (t) => {
    const cluster = shop(t);
    cluster.failing.add('stop web');
    t.match(await cluster.run(`crm ${line}`), {
      output: /did not stop.*stop of web failed on n1 \(.*User-injected result\)/s,
    });
  });
