import { booleanValue } from '../../../cib/options/boolean.js';
import { posixPattern } from '../../../cib/posix/pattern.js';
import { tryOrUndefined } from '../../../cib/result/error.js';
import { parseDuration } from '../../../cib/time/duration.js';
import type { Reports } from '../output/reports.js';
import type { Form } from './checks.js';
import { isInteger, secondsIn } from './values.js';

/** Pacemaker's value formats. */

const INFINITIES = ['INFINITY', '+INFINITY', '-INFINITY'];

export const isScore = (value: string): boolean => INFINITIES.includes(value) || isInteger(value);

export const SCORE: Form = { fits: isScore, hint: 'an integer or INFINITY or -INFINITY' };

export const POSITIVE_SCORE: Form = {
  fits: (value) => isInteger(value, 1) || (isScore(value) && value.endsWith('INFINITY') && !value.startsWith('-')),
  hint: 'a positive integer or INFINITY',
};

export const PACEMAKER_BOOLEAN: Form = {
  fits: (value) => booleanValue(value) !== undefined,
  hint: "a pacemaker boolean value: '0', '1', 'false', 'n', 'no', 'off', 'on', 'true', 'y', 'yes'",
};

export const PERCENTAGE: Form = {
  fits: (value) => value.endsWith('%') && isInteger(value.slice(0, -1), 0),
  hint: "a non-negative integer followed by '%' (e.g. 0%, 50%, 200%, ...)",
};

export const DURATION: Form = {
  fits: (value) => (value.startsWith('P') ? isDuration(value) : secondsIn(value) !== undefined),
  hint: 'time interval (e.g. 1, 2s, 3m, 4h, PT1H2M3S, ...)',
};

const isDuration = (text: string): boolean => tryOrUndefined(() => parseDuration(text)) !== undefined;

export function checkScore(reports: Reports, score: string | undefined): void {
  if (score !== undefined && !isScore(score)) reports.error(invalidScore(score));
}

export const invalidScore = (score: string): string => `invalid score '${score}', use integer or INFINITY or -INFINITY`;

/** The schema accepts any text as a pattern, and an invalid one matches nothing. */
export function warnIfInvalidPattern(reports: Reports, pattern: string | undefined): void {
  if (pattern !== undefined && !posixPattern(pattern)) {
    reports.warning(`Invalid pattern '${pattern}' matches nothing: expected a POSIX extended regular expression`);
  }
}
