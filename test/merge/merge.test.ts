/**
 * Merge, undo and rollback against an oracle that shares no code with them. A seed draws a base configuration and
 * real commands for two sides (`draw/`), runs them as a user would (`run/`), and checks the outcome (`oracle/`).
 *
 * The test stops at the first failure. `KEEP_GOING=n` runs all seeds instead, and prints the n smallest examples of
 * each violated property.
 */
import t from 'tap';
import { scaled } from '../harness/scale.js';
import { FIRST_SEED, seedsOr } from '../simulator/seeds.js';
import { drawCase } from './draw/case.js';
import { runCase, type Verdict } from './run/flows.js';
import { report, sizeOf } from './run/report.js';
import { Site } from './run/site.js';
import { Tally } from './run/tally.js';

const USUAL_SEEDS = 300;
const SEEDS = seedsOr(scaled(USUAL_SEEDS));
const EXAMPLES = Number(process.env['KEEP_GOING'] ?? 0);

t.setTimeout(0);

t.test('merge, undo and rollback commit only what somebody wrote', { timeout: 0 }, async (t) => {
  const site = new Site();
  t.teardown(() => site.remove());
  const tally = new Tally();
  const failures = new Map<string, { seed: number; size: number }[]>();
  const run = async (seed: number): Promise<Verdict> => {
    const given = await drawCase(site, seed);
    const verdict = await runCase(site, given);
    tally.add(given.flow, verdict);
    return verdict;
  };
  for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS && (EXAMPLES > 0 || failures.size === 0); seed++) {
    const verdict = await run(seed).catch((cause: Error) => {
      throw new Error(`SEED=${seed}: ${cause.stack}`);
    });
    for (const { property } of verdict.violations) {
      failures.set(property, [...(failures.get(property) ?? []), { seed, size: sizeOf(verdict) }]);
    }
  }
  for (const [property, cases] of failures) {
    for (const { seed } of cases.toSorted((a, b) => a.size - b.size).slice(0, EXAMPLES || 1)) {
      const given = await drawCase(site, seed);
      t.comment(await report(site, seed, given, await runCase(site, given), property));
    }
  }
  for (const line of tally.summary()) t.comment(line);
  const counted = [...failures].map(
    ([property, cases]) => `${property}: ${cases.length} cases, first SEED=${cases[0]?.seed}`,
  );
  for (const line of counted) t.comment(line);
  t.equal(counted.join('; '), '', `${SEEDS} seeds from ${FIRST_SEED}`);
  if (tally.cases >= USUAL_SEEDS) t.same(tally.gaps(), [], 'the generator is not vacuous');
});
