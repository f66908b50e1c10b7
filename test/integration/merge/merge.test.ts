/**
 * Merge, undo and rollback against an oracle that shares no code with them. A seed draws a base configuration and
 * real commands for two sides (`draw/`), runs them as a user would (`run/`), and checks the outcome (`oracle/`).
 *
 * The test stops at the first failure. `KEEP_GOING=n` runs all seeds instead, and prints the n smallest examples of
 * each violated property.
 */
import { scaled } from '../../harness/scale.js';
import { FIRST_SEED, seedsOr } from '../../simulator/seeds.js';
import { search } from './run/search.js';

const USUAL_SEEDS = 250;
/** From this many on, any seeds cover every kind of object, as the usual ones do. */
const ENOUGH_SEEDS = 2500;

const seeds = seedsOr(scaled(USUAL_SEEDS));
const findings = await search(FIRST_SEED, seeds, Number(process.env['KEEP_GOING'] ?? 0));

// Loaded only now: its asynchronous hooks slow every promise down, and its timeout would end a long search.
const { default: t } = await import('tap');

t.same(findings.failures, [], `${seeds} seeds from ${FIRST_SEED} keep every property`);
if (findings.tally.cases >= (FIRST_SEED === 1 ? USUAL_SEEDS : ENOUGH_SEEDS)) {
  t.same(findings.tally.gaps(), [], 'the generator is not vacuous');
}
for (const text of [...findings.examples, ...findings.tally.summary(), ...findings.failures]) t.comment(text);
