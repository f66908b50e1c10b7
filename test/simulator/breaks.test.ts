import { readFileSync } from 'node:fs';
import { register } from 'node:module';
import t from 'tap';
import { BREAKS, type Break } from './breaks.js';

/** Seeds to try before the simulator counts as blind. */
const MAX_SEEDS = 2000;
const MINUTES = 1;

register('./broken-modules.js', import.meta.url);

type Engines = typeof import('../daemon/membership/story.js');
type Checks = typeof import('../daemon/membership/checks.js');
type Exhaustive = typeof import('../daemon/cib/replication/exhaustive.js');
type Cibs = typeof import('./cib-story.js');

/** Whether a story goes wrong. A crash is as good a sign as any. */
async function tellers({ story, scenario, needs }: Break, query: string): Promise<(seed: number) => Promise<boolean>> {
  if (scenario !== undefined) {
    const { playScenario }: typeof import('./stack/scenarios.js') = await import(`./stack/scenarios.js${query}`);
    return (seed) => playScenario(scenario, seed).then(() => false);
  }
  if (story === 'stack') {
    const { Run }: typeof import('./stack/run.js') = await import(`./stack/run.js${query}`);
    return async (seed) => {
      const run = new Run(seed);
      if (!needs || needs(run.site.configuration)) await run.play();
      return false;
    };
  }
  if (story === 'replication') {
    const { exploreReplication, QUICK_STRIDE }: Exhaustive = await import(
      `../daemon/cib/replication/exhaustive.js${query}`
    );
    // It has no seeds, so one run decides.
    return async (seed) => {
      if (seed === 1) exploreReplication(QUICK_STRIDE);
      return false;
    };
  }
  if (story === 'cib') {
    const { CibStory }: Cibs = await import(`./cib-story.js${query}`);
    return async (seed) => {
      const told = new CibStory(seed);
      await told.play(MINUTES);
      await told.check();
      return false;
    };
  }
  const { Story }: Engines = await import(`../daemon/membership/story.js${query}`);
  const { judge }: Checks = await import(`../daemon/membership/checks.js${query}`);
  return async (seed) => judge(new Story(seed), MINUTES).length > 0;
}

/** @returns the seed that finds it */
async function find(broken: Break, number: number): Promise<number | undefined> {
  const tell = await tellers(broken, `?break=${number}`);
  const control = await tellers(broken, '');
  const first = broken.scenario === undefined ? (broken.seed ?? 1) : 1;
  for (let seed = first; seed < first + MAX_SEEDS; seed++) {
    // The seed must pass without the mutation, or its failure shows nothing.
    if ((await tell(seed).catch(() => true)) && !(await control(seed))) return seed;
  }
  return undefined;
}

t.test('every mutant still applies to the code', async (t) => {
  for (const { file, from } of BREAKS.flatMap((broken) => [broken, ...(broken.also ?? [])]))
    t.equal(readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8').split(from).length, 2, `${file}: ${from}`);
});

// `BREAKS=all` tries all, `BREAKS=TEXT` those with that text in their names.
const wanted = process.env['BREAKS'];
const tried = BREAKS.filter(({ name, isQuick }) =>
  wanted === undefined ? isQuick : wanted === 'all' || name.includes(wanted),
);
for (const broken of tried) {
  t.test(`the simulator finds it when ${broken.name}`, { timeout: 0 }, async (t) => {
    const { scenario, ...byChance } = broken;
    const triesSeeds = scenario === undefined || (wanted !== undefined && broken.seed !== undefined);
    const number = BREAKS.indexOf(broken);
    if (scenario !== undefined) {
      const seed = await find(broken, number);
      t.ok(seed, `by its scenario, with SEED=${seed}`);
    }
    if (!triesSeeds) return;
    const seed = await find(byChance, number);
    t.ok(seed, `by SEED=${seed}`);
  });
}
