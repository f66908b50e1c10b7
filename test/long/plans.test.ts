/** Compares the plans of `crm --dry-run` with what the agents of a lab then do. Each seed is a random cluster. */
import t from 'tap';
import { inNamespace } from '../harness/namespace.js';
import { FIRST_SEED, seedsOr } from '../simulator/seeds.js';
import { resultsOf } from './python.js';

interface Plan {
  readonly seed: number;
  readonly command: string;
  /** plans/main.py defines these. */
  readonly verdict: 'exact' | 'uncertain' | 'wrong';
  readonly difference: string;
  readonly context: string;
}

const MAX_UNCERTAIN_SHARE = 1 / 5;

if (inNamespace(['python3'])) {
  const seeds = Array.from({ length: seedsOr(10) }, (_, at) => String(FIRST_SEED + at));
  const count = { exact: 0, uncertain: 0, wrong: 0 };
  for await (const { seed, command, verdict, difference, context } of resultsOf<Plan>('plans/main.py', seeds)) {
    count[verdict]++;
    t.not(verdict, 'wrong', `SEED=${seed}: ${command}: ${verdict}`, { difference, context });
    if (verdict === 'uncertain') t.comment(difference);
  }
  for await (const { command, verdict, difference } of resultsOf<Plan>('plans/main.py', [
    `company:${5 * seeds.length}`,
  ]))
    t.equal(verdict, 'exact', `company.crm: ${command}`, { difference });
  const total = count.exact + count.uncertain + count.wrong;
  t.ok(total > 0, 'some commands had an effect');
  t.ok(count.uncertain <= total * MAX_UNCERTAIN_SHARE, 'few plans are uncertain', count);
  t.comment(`Of ${total} plans, ${count.exact} were exact, ${count.uncertain} uncertain and ${count.wrong} wrong`);
}
