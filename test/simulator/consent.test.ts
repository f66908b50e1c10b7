import t from 'tap';
import { isLevel } from '../../shell/level.js';
import { ROOT } from '../../shell/levels/root/root.js';
import { allEntries } from '../../shell/lookup.js';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { judgeConsent, TURNS } from './stack/consent.js';
import { STORIES } from './stack/consent-lines.js';

const SEEDS = 2 * TURNS.length;
const QUICK_SEEDS = 2;
const LEVELS = ['resource', 'node', 'maintenance', 'site'];
/** Their effect depends on their arguments, but is never `edits`. */
const WITHOUT_STORY = ['node clearstate', 'node fence', 'resource secret'];

t.test('each command that edits has a story', async (t) => {
  const entries = await allEntries(ROOT);
  const editing = entries
    .filter(({ entry }) => !isLevel(entry) && (entry.effect === 'edits' || typeof entry.effect === 'function'))
    .flatMap(({ path }) => (LEVELS.includes(path[0] ?? '') ? path.join(' ') : []));
  t.same(editing.filter((command) => !(command in STORIES)).sort(), WITHOUT_STORY);
});

t.test('the agents do only what the user was shown', async (t) => {
  const seen = new Set<string>();
  for (let seed = FIRST_SEED; seed < FIRST_SEED + simulationSeeds(SEEDS, QUICK_SEEDS); seed++) {
    const judged = judgeConsent(seed).then((facts) => facts.map((fact) => seen.add(fact)));
    await t.resolves(judged, `SEED=${seed}`);
  }
  if (simulationSeeds(SEEDS) < SEEDS || FIRST_SEED !== 1) return;
  for (const fact of ['yes', 'no', 'colleague', 'hasty', 'asked again', ...Object.keys(STORIES)])
    t.ok(seen.has(fact), `some run has: ${fact}`);
});
