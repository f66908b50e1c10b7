/** The option `--at`: the time for which rules are evaluated. */

import { tryOrUndefined } from '../../cib/result/error.js';
import { parseSpan } from '../../cib/time/span.js';
import { DAY_NAMES } from '../../cib/time/strftime.js';
import { fromWallClock, wallClock } from '../../cib/time/wall-clock.js';
import { parseMoment } from '../../lib/history/moment.js';
import { free } from '../grammar/expectation.js';
import type { ValueType } from '../grammar/value-type.js';

const FORMS = '22:00, "Saturday 02:00", tomorrow, +2h or "2030-01-31 18:00"';
const LAST_YEAR = 9999;

export const AT_HELP = `--at evaluates the rules at another time, such as ${FORMS}. A time of day or a weekday means its next occurrence.`;

export const PLAN_AT_HELP = `${AT_HELP} The plan then lists what the change would cause at that time, from the present status, and has no id.`;

/** Unlike the times of `history`, an incomplete one lies ahead. @returns milliseconds since 1970-01-01 UTC */
export function parseRuleTime(given: string, now: Date): number | undefined {
  const text = given.trim().toLowerCase();
  if (text === 'now') return now.getTime();
  if (text.startsWith('+')) {
    const span = parseSpan(text.slice(1));
    return span === undefined ? undefined : now.getTime() + span;
  }
  if (/^\d{4}-/.test(text)) return tryOrUndefined(() => parseMoment(given, now));
  const [, day, clock] = /^([a-z]{3,})? *(\d\d?(?::\d\d){1,2}|\d\d?(?::\d\d)? ?[ap]m)?$/.exec(text) ?? [];
  if (!day && !clock) return undefined;
  const today = wallClock(now.getTime());
  for (let ahead = 0; ahead <= DAY_NAMES.length; ahead++) {
    const noon = Date.UTC(today.getUTCFullYear(), today.getUTCMonth(), today.getUTCDate() + ahead, 12);
    const time = tryOrUndefined(() => parseMoment(clock ?? '00:00', new Date(fromWallClock(noon))));
    if (time === undefined || (day && day === ['today', 'tomorrow'][ahead])) return time;
    if (time >= now.getTime() && DAY_NAMES[new Date(noon).getUTCDay()]?.toLowerCase().startsWith(day ?? ''))
      return time;
  }
  return undefined;
}

const RULE_TIME: ValueType<number> = {
  expectation: free('<time>'),
  problem: `Expected a time such as ${FORMS}`,
  parse(text, session) {
    const time = parseRuleTime(text, session.now());
    return time !== undefined && wallClock(time).getUTCFullYear() <= LAST_YEAR ? time : undefined;
  },
};

export const AT = {
  flags: ['--at'],
  value: 'TIME',
  type: RULE_TIME,
  summary: 'evaluate the rules at this time',
} as const;
