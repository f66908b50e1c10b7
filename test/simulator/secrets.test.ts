import t from 'tap';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { playSecret } from './stack/secrets.js';

const SEEDS = 40;
const FACTS = [
  ...['primitive', 'group', 'clone', 'cloned group', 'promotable clone'],
  ...['missing', 'outdated', 'deleted and set', 'running unseen', 'on a remote node', 'running on a remote node'],
  ...['apply', 'load replace', 'deleted ban', 'maintenance', 'node maintenance', 'rollback', 'cleanup', 'refresh'],
  ...['fencing', 'full restart'],
];

t.test('a node without the current secret is not fenced, and disturbs no other node', async (t) => {
  const seen = new Set<string>();
  for (let seed = FIRST_SEED; seed < FIRST_SEED + simulationSeeds(SEEDS); seed++) {
    const played = playSecret(seed).then((facts) => facts.map((fact) => seen.add(fact)));
    await t.resolves(played, `SEED=${seed}`);
  }
  if (simulationSeeds(SEEDS) < SEEDS) return;
  for (const fact of FACTS) t.ok(seen.has(fact), `some run has: ${fact}`);
});
