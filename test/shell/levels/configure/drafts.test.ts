import t from 'tap';
import { bench } from '../../harness.js';

t.test('uncommitted edits can be resumed', async (t) => {
  const directory = t.testdir();
  const first = bench(directory, { answers: [false] });
  await first.run('configure', 'property batch-limit=5', 'up');
  t.match(first.output(), /There are changes pending[\s\S]*edits saved/);
  t.notMatch(first.saved(), 'batch-limit');

  const second = bench(directory, { cib: first.saved(), answers: [true] });
  await second.run('configure', 'resume', 'diff');
  t.match(second.output(), /found uncommitted edits from [\s\S]*`resume` restores them[\s\S]*batch-limit/);
  t.ok(await second.run('commit force'), second.output());
  t.match(second.saved(), 'batch-limit');

  const third = bench(directory, { cib: second.saved(), answers: [] });
  await third.run('configure');
  t.equal(third.output(), '', 'what is committed is not offered');
});

t.test('resumed edits are merged with later changes', async (t) => {
  const directory = t.testdir();
  const first = bench(directory, { answers: [false] });
  await first.run('configure', 'property batch-limit=5', 'up');
  const other = bench(directory, { cib: first.saved() });
  t.ok(await other.run('configure delete web'));
  const again = bench(directory, { cib: other.saved(), answers: [] });
  t.ok(await again.run('configure', 'resume', 'commit force'), again.output());
  t.match(again.saved(), 'batch-limit');
  t.notMatch(again.saved(), 'id="web"');
});

t.test('a draft can be kept or dropped', async (t) => {
  const directory = t.testdir();
  const first = bench(directory, { answers: [false] });
  await first.run('configure', 'property batch-limit=5', 'up');
  const cib = first.saved();
  const later = bench(directory, { cib, answers: [] });
  await later.run('configure', 'up');
  const never = bench(directory, { cib, answers: [] });
  t.ok(await never.run('configure', 'resume drop', 'up'));
  t.match(never.output(), 'saved edits discarded');
  const after = bench(directory, { cib, answers: [] });
  await after.run('configure');
  t.equal(after.output(), '');
});

t.test('a draft survives other commits, and is replaced with a warning', async (t) => {
  const directory = t.testdir();
  const first = bench(directory, { answers: [false] });
  await first.run('configure', 'property batch-limit=5', 'up');
  const other = bench(directory, { cib: first.saved(), answers: [] });
  t.ok(await other.run('configure', 'property maintenance-mode=true', 'commit force', 'refresh', 'resume'));
  t.ok(await other.run('commit force'), other.output());
  t.match(other.saved(), /maintenance-mode[\s\S]*batch-limit/);
  for (const expected of [/edits saved/, /replacing the saved edits[\s\S]*edits saved/]) {
    const again = bench(directory, { cib: other.saved(), answers: [false] });
    await again.run('configure', 'property batch-limit=7', 'up');
    t.match(again.output(), expected);
  }
});

t.test('without a terminal nothing is offered', async (t) => {
  const directory = t.testdir();
  const first = bench(directory, { answers: [false] });
  await first.run('configure', 'property batch-limit=5', 'up');
  const script = bench(directory, { cib: first.saved() });
  t.ok(await script.run('configure', 'diff'));
  t.equal(script.output(), '');
});
