/**
 * Injects faults into a lab of real processes while clients write. Each seed is a round with one or two faults; it
 * fixes the faults, but not their timing. CHAOS_OPTIONS passes options to chaos/main.py, such as `--nodes 2`.
 */
import t from 'tap';
import { inNamespace } from '../harness/namespace.js';
import { FIRST_SEED, seedsOr } from '../simulator/seeds.js';
import { resultsOf } from './python.js';

interface Round {
  readonly seed: number;
  readonly faults: readonly string[];
  readonly violations: readonly string[];
  readonly timeline: readonly string[];
  readonly acknowledged: number;
  readonly fenced: readonly string[];
}

if (inNamespace(['python3', 'corosync', 'nsenter', 'flock'])) {
  const seeds = Array.from({ length: seedsOr(10) }, (_, at) => String(FIRST_SEED + at));
  const options = process.env['CHAOS_OPTIONS']?.match(/\S+/g) ?? [];
  const rounds: Round[] = [];
  for await (const round of resultsOf<Round>('chaos/main.py', [...seeds, ...options])) {
    rounds.push(round);
    t.strictSame(round.violations, [], `SEED=${round.seed}: ${round.faults.join(', ')}`, { timeline: round.timeline });
  }
  const passed = rounds.filter(({ violations }) => violations.length === 0).length;
  const acknowledged = rounds.reduce((sum, round) => sum + round.acknowledged, 0);
  const fenced = rounds.flatMap((round) => round.fenced).length;
  t.equal(rounds.length, seeds.length, 'every round ran');
  t.ok(acknowledged > 0, 'the clients made changes');
  t.comment(`${passed} of ${rounds.length} rounds passed, with ${acknowledged} changes and ${fenced} fenced nodes`);
}
