import { execFileSync } from 'node:child_process';
import { readFileSync, statSync, symlinkSync } from 'node:fs';
import t from 'tap';
import { SavedInputs } from '../../../daemon/scheduler/inputs.js';
import { NEEDS_BZIP2 } from '../../harness/bzip2.js';

t.test('saving an input does not follow symbolic links', NEEDS_BZIP2, async (t) => {
  const folder = t.testdir({ victim: 'secret', pengine: {} });
  for (const name of ['pe-input-0.bz2.new', 'pe-input.last', 'pe-input.last.new']) {
    symlinkSync(`${folder}/victim`, `${folder}/pengine/${name}`);
  }
  const inputs = new SavedInputs(`${folder}/pengine`);
  const path = await inputs.save('pe-input', '<cib/>', new Map(), (error) => t.error(error));
  await inputs.finish();
  t.equal(readFileSync(`${folder}/victim`, 'utf8'), 'secret');
  t.equal(readFileSync(`${folder}/pengine/pe-input.last`, 'utf8'), '1');
  t.equal(statSync(path ?? '').mode & 0o007, 0);
});

t.test('a transition does not wait for a disk that hangs, and no input is overwritten', async (t) => {
  const read = () => Promise.reject(Object.assign(new Error('hung'), { code: 'ETIMEDOUT' }));
  const inputs = new SavedInputs('/pengine', { read });
  const failures: string[] = [];
  t.equal(await inputs.save('pe-input', '<cib/>', new Map(), ({ message }) => failures.push(message)), undefined);
  t.same(failures, ['the disk under /pengine does not respond']);
});

t.test('inputs that wait for bzip2 are saved unchanged', NEEDS_BZIP2, async (t) => {
  const inputs = new SavedInputs(t.testdir());
  const textOf = (number: number): string => `<cib epoch="${number}">${'<é/>'.repeat(20_000)}</cib>`;
  const save = (number: number) => inputs.save('pe-input', textOf(number), new Map(), (error) => t.error(error));
  await save(0);
  const paths: (string | undefined)[] = [];
  for (let number = 1; number <= 3; number++) paths.push(await save(number));
  await inputs.finish();
  for (const [at, path] of paths.entries())
    t.ok(execFileSync('bzip2', ['-dc', path ?? ''], { encoding: 'utf8' }) === textOf(at + 1), `input ${at + 1}`);
});
