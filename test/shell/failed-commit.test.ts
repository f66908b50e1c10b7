import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { runScript } from '../../shell/batch.js';
import { type BenchOptions, bench, SMALL } from './harness.js';

/** With --keep-going, since a failed commit would otherwise end it. */
async function script(directory: string, lines: readonly string[], options?: BenchOptions) {
  const { session, saved, output } = bench(directory, {
    ...options,
    options: { ...options?.options, keepGoing: true },
  });
  const file = join(directory, 'script');
  writeFileSync(file, ['configure', 'primitive risky Dummy', ...lines].join('\n'));
  return { status: await runScript(session, file), saved: saved(), output: output() };
}

t.test('after a failed commit, nothing is committed implicitly', async (t) => {
  const directory = t.testdir();
  const failures = ['commit confirm 5s', 'commit confirm 5', "commit confirm '5", 'configure commit x', 'commi x'];
  const endings = [[], ['up'], ['quit'], ['cd /'], ['primitive more Dummy', 'show']];
  for (const lines of [...failures.map((line) => [line]), ...endings.map((end) => ['commit x', ...end])]) {
    const result = await script(directory, lines);
    t.match(result, { status: 1, output: 'the staged edits were not committed' }, lines.join('; '));
    t.equal(result.saved, SMALL, lines.join('; '));
  }
  const forced = await script(directory, ['commit x', 'up'], { answers: [], options: { force: true } });
  t.equal(forced.saved, SMALL, '--force is no answer');
});

t.test('a failed commit blocks neither other edits nor an explicit commit', async (t) => {
  const directory = t.testdir();
  t.match((await script(directory, ['delete nothing'])).saved, 'risky');
  t.match((await script(directory, ['commit x', 'commit', 'primitive more Dummy'])).saved, /risky.*more/s);
  t.match((await script(directory, ['commit x', 'up'], { answers: [true] })).saved, 'risky');
  for (const reset of [['refresh'], ['up', 'configure']]) {
    const { saved } = await script(directory, ['commit x', ...reset, 'primitive more Dummy']);
    t.same([saved.includes('risky'), saved.includes('more')], [false, true]);
  }
});
