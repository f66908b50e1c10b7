import t from 'tap';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { judgeDeploy } from './stack/deploy-verdicts.js';
import { playDeploy } from './stack/deploys.js';

const SEEDS = 30;
const FACTS = ['status 0', 'status 3', 'killed', 'lost node', 'lost DC', 'slow', 'second job', 'by the cluster'];
const VERDICT_SEEDS = 50;
const VERDICT_FACTS = [
  ...['rule', 'capacity', 'capacity beside a standby'].flatMap((hazard) => [`${hazard}: 1`, `${hazard}: 3`]),
  'overwrite: 3',
  'maintenance: 0',
  'maintenance: 3',
  'maintenance in the soak: 3',
  'fenced',
];

t.test('a deploy that succeeds stays, and any other leaves the services running', async (t) => {
  const home = t.testdir();
  const seen = new Set<string>();
  for (let seed = FIRST_SEED; seed < FIRST_SEED + simulationSeeds(SEEDS); seed++) {
    const played = playDeploy(seed, home).then((facts) => facts.map((fact) => seen.add(fact)));
    await t.resolves(played, `SEED=${seed}`);
  }
  if (simulationSeeds(SEEDS) < SEEDS) return;
  for (const fact of FACTS) t.ok(seen.has(fact), `some run has: ${fact}`);
});

t.test('status 0 means that the new configuration runs, and the answer names each fenced node', async (t) => {
  const seen = new Set<string>();
  for (let seed = FIRST_SEED; seed < FIRST_SEED + simulationSeeds(VERDICT_SEEDS); seed++) {
    const judged = judgeDeploy(seed).then((facts) => facts.map((fact) => seen.add(fact)));
    await t.resolves(judged, `SEED=${seed}`);
  }
  if (simulationSeeds(VERDICT_SEEDS) < VERDICT_SEEDS || FIRST_SEED !== 1) return;
  for (const fact of VERDICT_FACTS) t.ok(seen.has(fact), `some run has: ${fact}`);
});
