/** See docs/design/outages.md. */
import t from 'tap';
import { loadEngine } from '../../../cib/xpath/select.js';
import { scaled } from '../../harness/scale.js';
import { FIRST_SEED, seedsOr } from '../../simulator/seeds.js';
import { caseOf } from '../promises/search.js';
import { repairsOf } from './generated.js';

const count = seedsOr(scaled(100));

t.test('the Fix of a generated outage ends it, and keeps the protections', { timeout: 0 }, async (t) => {
  await loadEngine();
  let fixes = 0;
  for (let seed = FIRST_SEED; seed < FIRST_SEED + count; seed++) {
    const { typed, faults, transcript } = await repairsOf(caseOf(seed));
    t.same(faults, [], `SEED=${seed}`, { transcript: transcript.join('\n') });
    fixes += typed.length;
  }
  t.ok(fixes >= Math.floor(count / 20), `${fixes} fixes were typed`);
});
