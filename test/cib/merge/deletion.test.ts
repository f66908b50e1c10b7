/** Whether a deletion conflicts with what the other side did to the deleted object. */
import t from 'tap';
import { mergeThreeWay } from '../../../cib/merge/merge.js';
import { edited } from './versions.js';

/** Only a constraint's id can follow from a rename of its resource. */
const CASES: readonly (readonly [base: string, mine: string, theirs: string, conflicts: string[]])[] = [
  ['', 'delete a', 'rename a location-a', ['deletion']],
  ['location l a 1: n1', 'delete l', 'rename l m', ['deletion']],
  ['resource ban a n1', 'delete cli-ban-a-on-n1', 'rename a z', []],
  ['resource start a; group g a', 'delete g a', 'resource stop g', []],
];

for (const [start, mine, theirs, expected] of CASES) {
  t.test(`${mine}, and ${theirs}`, async (t) => {
    const directory = t.testdir();
    const base = await edited(directory, start);
    const versions = { base, mine: await edited(directory, mine, base), theirs: await edited(directory, theirs, base) };
    const { conflicts } = mergeThreeWay(versions, { resolve: () => 'mine' });
    t.same(
      conflicts.map(({ kind }) => kind),
      expected,
    );
  });
}
