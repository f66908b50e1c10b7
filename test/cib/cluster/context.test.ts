import t from 'tap';
import { fromEpoch } from '../../../cib/time/arithmetic.js';
import { cluster, dummy, resourceIn, SECONDS } from './small.js';

t.test('a rule that changes at midnight UTC takes effect within a second in every zone', async (t) => {
  for (const [expression, priority] of [
    ['operation="in_range" start="2026-01-01"', 5],
    ['operation="lt" end="2026-01-01"', 0],
  ] as const) {
    const defaults = `<meta_attributes id="m"><rule id="r"><date_expression id="d" ${expression}/></rule>
      <nvpair id="p" name="priority" value="5"/></meta_attributes>`;
    for (const hours of [-5, 0, 9]) {
      const at = (time: number) =>
        cluster({ resources: dummy('A'), defaults }, { now: time * 1000, date: fromEpoch(time, hours * 3600) });
      let state = at(SECONDS - 60);
      while (state.recheckBy > 0 && state.recheckBy <= SECONDS + 1) state = at(state.recheckBy);
      t.equal(resourceIn(state, 'A').priority, priority, `${expression} at offset ${hours}`);
    }
  }
});
