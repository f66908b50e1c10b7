/** The law of the five promises. See docs/design/promises.md. */
import t from 'tap';
import { FIRST_SEED, seedsOr } from '../simulator/seeds.js';
import { DIFFERENCES } from './known/differences.js';
import { explanationOf } from './known/explanation.js';
import { OPEN_FAULTS } from './known/open-faults.js';
import { judge } from './law.js';
import { reportOf } from './report.js';
import { caseOf, shrunk } from './search.js';

const SEEDS = process.env['METRONOME_QUICK'] ? 60 : 700;

t.test('every change keeps the five promises', { timeout: 0 }, async (t) => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(SEEDS); seed++) {
    const violation = (await judge(caseOf(seed))).violations.find((each) => !explanationOf(each));
    t.equal(violation && reportOf(await shrunk(seed, violation)), undefined, `SEED=${seed}`);
  }
});

t.test('each known violation still occurs', { timeout: 0 }, async (t) => {
  for (const { name, witness } of [...DIFFERENCES, ...OPEN_FAULTS]) {
    const { violations } = await judge(witness);
    t.ok(violations.map(explanationOf).includes(name), name);
  }
});
