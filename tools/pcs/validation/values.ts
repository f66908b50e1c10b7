/** Parsers for pcs's value formats. */
import { tryOrUndefined } from '../../../cib/result/error.js';
import { parseInterval } from '../../../cib/time/interval.js';

const UNITS: Readonly<Record<string, number>> = { '': 1, s: 1, sec: 1, m: 60, min: 60, h: 3600, hr: 3600 };

/** Parse `10`, `10s` or `2min` as seconds; undefined if invalid. */
export function secondsIn(time: string): number | undefined {
  const [, count, unit = ''] = /^\s*\+?(\d+)([a-z]*)\s*$/.exec(time) ?? [];
  const factor = Object.hasOwn(UNITS, unit) ? UNITS[unit] : undefined;
  return count === undefined || factor === undefined ? undefined : Number(count) * factor;
}

/** An operation's time as the cluster reads it, which includes `500ms` and `PT1M`; undefined if invalid. */
export const operationSeconds = (time: string): number | undefined => tryOrUndefined(() => parseInterval(time) / 1000);

export const TIMES = 'time interval (e.g. 1, 2s, 3m, 4h, ...)';

/** The boolean values of XML Schema. */
export const BOOLEANS = ['0', '1', 'false', 'true'];
export const isSchemaTrue = (value: string): boolean => value === 'true' || value === '1';

export const isInteger = (value: string, min = -Infinity, max = Infinity): boolean =>
  /^[+-]?\d+$/.test(value) && Number(value) >= min && Number(value) <= max;

export const isPort = (value: string): boolean => isInteger(value, 1, 65535);
export const PORTS = 'a port number (1..65535)';
