import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { changedObjects, differingObjects } from '../../../lib/editing/objects/changes.js';
import { cibWith } from '../../harness/cib.js';
import { scaled } from '../../harness/scale.js';
import { bench } from '../../shell/harness.js';
import { FIRST_SEED, seedsOr } from '../../simulator/seeds.js';
import { drawCase } from './draw/case.js';
import { Site } from './run/site.js';

t.test("the prompt's count is that of the changed objects", async (t) => {
  const site = new Site();
  t.teardown(() => site.remove());
  let total = 0;
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(scaled(10)); seed++) {
    const { base, mine } = await drawCase(site, seed);
    const file = site.file('edited', base);
    let state = base;
    for (let step = 0; step < 3; step++) {
      const command = await mine(state, [], 0);
      if (command) await file.run(command, state);
      state = await file.read();
      const before = parseXml(base.xml);
      const after = parseXml(state.xml);
      const { length } = changedObjects(before, after);
      t.equal(differingObjects(before, after).length, length, `SEED=${seed}`);
      total += length;
    }
  }
  t.ok(total > 0);
});

t.test('the count follows edits in place, undo and redo', async (t) => {
  const { run, session } = bench(t.testdir(), { cib: cibWith({}) });
  const setUp = ['a', 'b', 'c'].map((id) => `primitive ${id} ocf:test:Any params x=1`);
  for (const line of ['configure', 'property stonith-enabled=false', ...setUp, 'order o a b', 'commit force'])
    await run(line);
  const steps = [
    ['set a.x 2', 1],
    ['set b.x 2', 2],
    ['undo', 1],
    ['redo', 2],
    ['set a.x 1', 1],
    ['monitor c 10s', 2],
    ['delete o', 3],
    ['undo', 2],
    ['rename a d', 3],
  ] as const;
  for (const [line, count] of steps) {
    t.ok(await run(line), line);
    const { base, cib, isUnedited } = await session.workspace();
    t.equal(differingObjects(base, cib, isUnedited).length, count, line);
  }
});
