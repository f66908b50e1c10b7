import t from 'tap';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { playBesideOlderNode, playDeploy } from './stack/deploys.js';

const SEEDS = 30;
const FACTS = ['status 0', 'status 3', 'killed', 'lost node', 'lost DC', 'slow', 'second job', 'by the cluster'];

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

t.test('beside an older node, crm says that only the timer stands in for it', async (t) => {
  const { answer, stays, children } = await playBesideOlderNode(t.testdir());
  t.match(answer.outcome.trial, { state: 'rolled-back', recovered: true });
  t.match(JSON.stringify(answer), 'a node runs an older release');
  t.same(stays, [false, true, false]);
  t.equal(children, 0);
});
