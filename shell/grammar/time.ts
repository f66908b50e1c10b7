/** Times and durations as arguments and as the values of options. */
import { parseGivenDuration } from '../../cib/time/span.js';
import { DAY_NAMES } from '../../cib/time/strftime.js';
import { type Direction, parseCrmshTime, parseTime } from '../../lib/history/moment.js';
import { oneOf } from './expectation.js';
import type { ValueType } from './value-type.js';

const WEEKDAYS = DAY_NAMES.map((name) => name.toLowerCase());

const time = (direction: Direction, near: string): ValueType<number> => ({
  expectation: { ...oneOf('<time>', ['30min', '1d', 'today', near, ...WEEKDAYS]), unlisted: /./ },
  parse: (text, session) => parseTime(text, session.now(), direction),
});

/** Milliseconds since 1970, as for all times. */
export const PAST_TIME = time('past', 'yesterday');
export const TIME_AHEAD = time('ahead', 'tomorrow');
export const CRMSH_TIME: ValueType<number> = { ...PAST_TIME, parse: (text, session) => parseCrmshTime(text, session.now()) };

/** Milliseconds. @param unit of a bare number */
export const duration = (unit: 'seconds' | 'minutes'): ValueType<number> => ({
  expectation: { ...oneOf('<duration>', ['30s', '5min', '1h']), unlisted: /./ },
  parse: (text) => parseGivenDuration(text, unit),
});
