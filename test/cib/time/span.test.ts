import t from 'tap';
import { formatInterval } from '../../../cib/time/interval.js';
import { parseSpan } from '../../../cib/time/span.js';

t.test('a span is read as it is printed or written', async (t) => {
  for (const ms of [0, 250, 4500, 60_000, 3_723_000, 93_784_500]) t.equal(parseSpan(formatInterval(ms)), ms);
  t.same(['30min', '2 hours', '1H 30M', '1w'].map(parseSpan), [1_800_000, 7_200_000, 5_400_000, 604_800_000]);
  for (const text of ['', '5', 'PT1H', '1 month', '1h!', '-1h']) t.equal(parseSpan(text), undefined, text);
});
