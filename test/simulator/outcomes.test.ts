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
  // Any new message shifts what a seed draws, so the search starts at one that has had these facts.
  const first = 910134;
  const wanted = 'failed,rolled-back,new resource,other fails';
  const home = t.testdir();
  let seed = first;
  while (seed < first + 500 && String(await judgeOutcome(seed, home)) !== wanted) seed++;
  t.ok(seed < first + 500, `SEED=${seed}`);
});
