import t from 'tap';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { judgeOutcome } from './stack/outcomes.js';

const SEEDS = 24;

t.test("a verdict agrees with what the agents did, and a rollback loses nobody else's change", async (t) => {
  const home = t.testdir();
  const seen = new Set<string>();
  for (let seed = FIRST_SEED; seed < FIRST_SEED + simulationSeeds(SEEDS); seed++) {
    const judged = judgeOutcome(seed, home).then((facts) => facts.map((fact) => seen.add(fact)));
    await t.resolves(judged, `SEED=${seed}`);
  }
  if (simulationSeeds(SEEDS) < SEEDS) return;
  for (const fact of ['as-planned', 'failed', 'confirmed', 'rolled-back', 'lost DC', 'colleague'])
    t.ok(seen.has(fact), `some run has: ${fact}`);
});

t.test('a rollback removes a resource while another keeps failing', async (t) => {
  t.same(await judgeOutcome(910134, t.testdir()), ['failed', 'rolled-back', 'new resource', 'other fails']);
});
