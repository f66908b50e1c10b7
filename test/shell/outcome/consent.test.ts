import t, { type Test } from 'tap';
import { shop } from './cluster.js';

/** Types a line at the prompt, and answers each question. */
async function typed(t: Test, line: string, answer: string) {
  const cluster = shop(t);
  const before = cluster.configuration;
  const questions: string[] = [];
  const prompter = async (question: string) => {
    questions.push(question);
    return answer;
  };
  const { status } = await cluster.run(`crm ${line}`, { prompter });
  return { status, questions, isChanged: cluster.configuration !== before };
}

for (const line of ['resource stop db', 'resource move db n2', 'resource param db set fake 1', 'resource restart db']) {
  t.test(`${line} asks before it interrupts web`, async (t) => {
    const questions = ['This also interrupts web. Do you want to go on (y/n)? '];
    t.same(await typed(t, line, 'n'), { status: 1, questions, isChanged: false });
  });
}

t.test('yes makes the change', async (t) => {
  t.match(await typed(t, 'resource stop db', 'y'), { status: 0, isChanged: true });
});

for (const line of ['resource stop web', 'resource stop db web', 'node standby n1', 'resource stop db --force']) {
  t.test(`${line} asks nothing`, async (t) => {
    t.same(await typed(t, line, 'n'), { status: 0, questions: [], isChanged: true });
  });
}
