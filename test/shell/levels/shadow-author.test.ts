import t from 'tap';
import { parseBase } from '../../../lib/editing/shadow/base.js';
import { bench } from '../harness.js';

t.test('only a terminal and JSON name the author of a copy', async (t) => {
  const directory = t.testdir();
  const pipe = bench(directory, { env: { SUDO_USER: 'sudoer-a' } });
  await pipe.run('cib new draft', 'cib list', 'cib status draft');
  t.notMatch(pipe.stdout(), 'sudoer-a');
  const terminal = bench(directory, { rows: 24 });
  await terminal.run('cib list', 'cib status draft');
  t.equal(terminal.stdout().match(/by \S+ \(sudo: sudoer-a, unverified\)/g)?.length, 2);
  const json = bench(directory, { options: { format: 'json' } });
  await json.run('cib status draft');
  t.match(JSON.parse(json.stdout()).result, { author: String, unverifiedSudoUser: 'sudoer-a' });
});

t.test('the question names the author of a copy, and its user learns that it is gone', async (t) => {
  const directory = t.testdir();
  const alice = bench(directory, { env: { SUDO_USER: 'sudoer-a' } });
  await alice.run('cib new draft', 'configure delete web');
  const colleague = bench(directory);
  const questions: string[] = [];
  colleague.session.prompter = async (question) => (questions.push(question) ? 'y' : '');
  t.ok(await colleague.run('cib delete draft'));
  t.match(questions, [/^Shadow copy draft, by \S+ \(sudo: sudoer-a, unverified\), has uncommitted edits/]);
  for (const line of ['status', 'configure show', 'resource stop vip']) {
    alice.output();
    t.notOk(await alice.run(line), line);
    t.match(alice.output(), 'the shadow copy draft does not exist: `cib use live` returns to the cluster', line);
  }
  t.ok(await alice.run('cib use live', 'configure show'));
});

t.test('the stored form of the author stays readable', async (t) => {
  const stored = '<shadow-base format="1" author="root" sudo-user="alice"><cib/></shadow-base>';
  t.match(parseBase(stored, 'base'), { author: 'root', sudoUser: 'alice' });
});
