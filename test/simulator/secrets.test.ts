import t from 'tap';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { playSecret } from './stack/secrets.js';

const SEEDS = 25;
const QUICK_SEEDS = 1;
const FACTS = [
  'primitive',
  'group',
  'clone',
  'cloned group',
  'promotable clone',
  ...['crash', 'empty disk', 'split', 'shutdown', 'disk fault', 'paused CIB manager'].map(
    (name) => `acknowledged with ${name}`,
  ),
  'power failure',
  'not acknowledged',
  'no answer in time',
  'start with a new value',
  'monitor with a new value',
  'start with a new value on a remote node',
];

t.test(
  'after an acknowledged change, no start or probe gets the old value, and no healthy node is fenced',
  async (t) => {
    const seen = new Set<string>();
    for (let seed = FIRST_SEED; seed < FIRST_SEED + simulationSeeds(SEEDS, QUICK_SEEDS); seed++) {
      const played = playSecret(seed).then((facts) => facts.map((fact) => seen.add(fact)));
      await t.resolves(played, `SEED=${seed}`);
    }
    if (simulationSeeds(SEEDS) < SEEDS) return;
    for (const fact of FACTS) t.ok(seen.has(fact), `some run has: ${fact}`);
  },
);
