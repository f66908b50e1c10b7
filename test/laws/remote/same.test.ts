import t from 'tap';
import { startWorkstation } from './lab.js';
import { sameReads, sameWrites, setUp } from './law.js';

t.test('with --host, a command does what it does on the node', async (t) => {
  const sides = await startWorkstation(t);
  await t.test('setting up', (t) => setUp(t, sides));
  await t.test('reading', (t) => sameReads(t, sides));
  await t.test('writing', (t) => sameWrites(t, sides, true));
});
