import { tryOrUndefined } from '../../../cib/result/error.js';
import { parseInterval } from '../../../cib/time/interval.js';

/** Intervals and timeouts of operations, which can be written in many ways. */

const tryParseInterval = (text: string): number | undefined => tryOrUndefined(() => parseInterval(text));

export const isInterval = (text: string): boolean => tryParseInterval(text) !== undefined;

/** `10`, `10s` and `10000ms` are the same. */
export function sameInterval(a: string, b: string): boolean {
  const [left, right] = [tryParseInterval(a), tryParseInterval(b)];
  return left === undefined || right === undefined ? a === b : left === right;
}
