import t from 'tap';
import { deadlinesOf } from '../../../lib/outcome/deadlines.js';

const MINUTE = 60_000;

t.test('the actions get nine tenths of a trial, and a soak of any length its whole time', async (t) => {
  for (const soak of [0, 1, 120]) {
    const expected = { actions: 9 * MINUTE, verdict: (9 + soak) * MINUTE };
    t.same(deadlinesOf(0, (10 + soak) * MINUTE, soak * MINUTE), expected, `${soak} min`);
  }
});
