import t from 'tap';
import { evaluateDateSpec } from '../../../cib/rules/datespec.js';
import type { DateTime } from '../../../cib/time/date.js';
import { parseDate } from '../../../cib/time/parse.js';
import { Element } from '../../../cib/xml/element.js';
import { NOW } from '../time/clock.js';

const spec = (ranges: Record<string, string>): Element => new Element('date_spec', { id: 's', ...ranges });
const evaluate = (ranges: Record<string, string>, now: DateTime) => evaluateDateSpec(spec(ranges), { now });

/** Ranges and their status on Wednesday 2031-06-18 at 10:30:45 UTC. */
const CASES: [ranges: Record<string, string>, status: string][] = [
  [{}, 'satisfied'],
  [{ years: '2030-2031' }, 'satisfied'],
  [{ years: '2033' }, 'not yet in effect'],
  [{ years: '2031-' }, 'satisfied'],
  [{ months: '6' }, 'satisfied'],
  [{ months: '7-' }, 'not yet in effect'],
  [{ months: '-5' }, 'expired'],
  [{ monthdays: '18' }, 'satisfied'],
  [{ monthdays: '31' }, 'not yet in effect'],
  [{ months: '2', monthdays: '29' }, 'expired'],
  [{ months: '2', monthdays: '30' }, 'expired'],
  [{ hours: '10' }, 'satisfied'],
  [{ hours: '8-9' }, 'expired'],
  [{ hours: '22-' }, 'not yet in effect'],
  [{ hours: '24-' }, 'not yet in effect'],
  [{ hours: '9-17', weekdays: '1-5' }, 'satisfied'],
  [{ hours: '9', weekdays: '6-7' }, 'expired'],
  [{ minutes: '30' }, 'satisfied'],
  [{ minutes: '0-15' }, 'expired'],
  [{ seconds: '45' }, 'satisfied'],
  [{ seconds: '0' }, 'expired'],
  [{ minutes: '29-30', seconds: '50-' }, 'not yet in effect'],
  [{ yeardays: '169' }, 'satisfied'],
  [{ yeardays: '366' }, 'not yet in effect'],
  [{ weekyears: '2031' }, 'satisfied'],
  [{ weekyears: '2033' }, 'not yet in effect'],
  [{ weeks: '25' }, 'satisfied'],
  [{ weeks: '53' }, 'not yet in effect'],
  [{ weekdays: '3' }, 'satisfied'],
  [{ weekdays: '1-2' }, 'expired'],
  [{ weekdays: '5', monthdays: '13' }, 'expired'],
  [{ months: '6', weekdays: '1-' }, 'satisfied'],
  [{ weekdays: '7-1' }, 'not yet in effect'],
];

for (const [ranges, status] of CASES) {
  t.test(JSON.stringify(ranges), async (t) => {
    const result = evaluate(ranges, parseDate('2031-06-18 10:30:45Z', NOW));
    t.equal(result.status, status);
  });
}

t.test('fields are those of the zone that the time is written in', async (t) => {
  const late = parseDate('2031-06-18 23:30:00-02:00', NOW);
  t.equal(evaluate({ hours: '23', monthdays: '18' }, late).status, 'satisfied');
  t.equal(evaluate({ hours: '1' }, late).status, 'expired');
});
