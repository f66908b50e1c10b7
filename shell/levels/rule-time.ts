/** The option `--at`: the time for which rules are evaluated. */

import { TIME_AHEAD } from '../grammar/time.js';

const FORMS = '22:00, "Saturday 02:00", tomorrow, +2h or "2030-01-31 18:00"';

export const AT_HELP = `--at evaluates the rules at another time, such as ${FORMS}. A time of day or a weekday means its next occurrence.`;

export const PLAN_AT_HELP = `${AT_HELP} The plan then lists what the change would cause at that time, from the present status, and has no id.`;

export const AT = {
  flags: ['--at'],
  value: 'TIME',
  type: TIME_AHEAD,
  summary: 'evaluate the rules at this time',
} as const;
