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
