import { compare } from '../../../cib/time/arithmetic.js';
import type { DateTime } from '../../../cib/time/date.js';
import { TimeError } from '../../../cib/time/error.js';
import { localFromEpoch } from '../../../cib/time/local.js';
import { parseDate } from '../../../cib/time/parse.js';
import { wrongValue } from '../output/messages.js';
import type { Reports } from '../output/reports.js';
import { checkDistinct, checkNames, checkValue, type Form, POSITIVE } from '../validation/checks.js';
import { isInteger } from '../validation/values.js';
import type { Assignment, Condition } from './parse.js';

/** Expression types that only some rules allow. */
export type ExpressionKind = 'attribute' | 'operation' | 'resource';

const KEYWORDS: Readonly<Record<ExpressionKind, string>> = {
  attribute: "Keywords 'defined', 'not_defined', 'eq', 'ne', 'gte', 'gt', 'lte' and 'lt'",
  operation: "Keyword 'op'",
  resource: "Keyword 'resource'",
};

/** Report invalid values, and expression types that are not allowed in this rule. */
export function checkRule(reports: Reports, rule: Condition, allowed: readonly ExpressionKind[]): void {
  const banned = new Set<ExpressionKind>();
  const check = (condition: Condition): void => {
    const { kind } = condition;
    if (kind === 'all' || kind === 'any') condition.conditions.forEach(check);
    else if (kind === 'date') checkDate(reports, condition.date);
    else if (kind === 'range') checkRange(reports, condition);
    else if (kind === 'date-spec') checkDateSpec(reports, condition.parts);
    else if (!allowed.includes(kind)) banned.add(kind);
    else if (kind === 'attribute') checkAttribute(reports, condition);
  };
  check(rule);
  for (const kind of banned) reports.error(`${KEYWORDS[kind]} cannot be used in a rule in this command`);
}

const TYPES: Readonly<Record<string, Form>> = {
  integer: { fits: (value) => isInteger(value), hint: 'an integer' },
  number: {
    fits: (value) => /^[-+]?(?:\d+|\d*\.\d+|\d+\.\d*)(?:e[+-]?\d+)?$/i.test(value),
    hint: 'a floating-point number',
  },
  version: { fits: (value) => /^\d+(?:\.\d+)*$/.test(value), hint: 'a version number (e.g. 1, 1.2, 1.23.45, ...)' },
};

function checkAttribute(reports: Reports, { value, type }: Extract<Condition, { kind: 'attribute' }>): void {
  const form = type === undefined ? undefined : TYPES[type];
  if (form && value !== undefined && !form.fits(value)) {
    reports.error(wrongValue(`${type} attribute`, value, form.hint));
  }
}

/** `parseDate` ignores trailing text, so the whole string is checked first. */
const DATE = /^[-\d:.+TWZ ]+$/i;

/** Parse a date, or report it as invalid. */
function checkDate(reports: Reports, text: string | undefined): DateTime | undefined {
  if (text === undefined) return undefined;
  try {
    if (DATE.test(text)) return parseDate(text, localFromEpoch(0));
  } catch (error) {
    if (!(error instanceof TimeError)) throw error;
  }
  reports.error(wrongValue('date', text, 'ISO 8601 date'));
  return undefined;
}

const DURATION = ['years', 'months', 'weeks', 'days', 'hours', 'minutes', 'seconds'];

function checkRange(reports: Reports, { start, end, duration }: Extract<Condition, { kind: 'range' }>): void {
  const since = checkDate(reports, start);
  const until = checkDate(reports, end);
  if (since && until && compare(since, until) >= 0) {
    reports.error(`Since '${start}' is not sooner than until '${end}'`);
  }
  if (!duration) return;
  const parts = new Map(duration);
  for (const name of DURATION) checkValue(reports, parts, name, POSITIVE);
  checkNames(reports, parts, DURATION, { type: 'duration' });
  checkRepeated(reports, duration);
}

/** The fields of a date-spec and their ranges. */
const DATE_PARTS: Readonly<Record<string, readonly [min: number, max: number] | undefined>> = {
  years: undefined,
  weekyears: undefined,
  months: [1, 12],
  weeks: [1, 53],
  yeardays: [1, 366],
  monthdays: [1, 31],
  weekdays: [1, 7],
  hours: [0, 23],
  minutes: [0, 59],
  seconds: [0, 59],
};

function checkDateSpec(reports: Reports, assignments: readonly Assignment[]): void {
  const parts = new Map(assignments);
  for (const [name, limits] of Object.entries(DATE_PARTS)) checkValue(reports, parts, name, numberOrRange(limits));
  checkNames(reports, parts, Object.keys(DATE_PARTS), { type: 'datespec' });
  checkRepeated(reports, assignments);
}

/** `5` or `5-7` */
function numberOrRange(limits: readonly [number, number] | undefined): Form {
  const [min, max] = limits ?? [-Infinity, Infinity];
  return {
    fits(value) {
      const [, first, last] = /^(\d+)(?:-(\d+))?$/.exec(value) ?? [];
      if (first === undefined || !isInteger(first, min, max)) return false;
      return last === undefined || (isInteger(last, min, max) && Number(first) < Number(last));
    },
    hint: limits ? `${min}..${max} or ${min}..${max - 1}-${min + 1}..${max}` : 'an integer or integer-integer',
  };
}

function checkRepeated(reports: Reports, assignments: readonly Assignment[]): void {
  const names = assignments.map(([name]) => name);
  checkDistinct(reports, names, 'Duplicate options in a single (sub)expression');
}
