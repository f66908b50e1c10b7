import { tryInterval } from '../../../cib/time/interval.js';

/** Intervals and timeouts of operations, which can be written in many ways. */

export const isInterval = (text: string): boolean => tryInterval(text) !== undefined;

/** `10`, `10s` and `10000ms` are the same. */
export function sameInterval(a: string, b: string): boolean {
  const left = tryInterval(a);
  const right = tryInterval(b);
  return left === undefined || right === undefined ? a === b : left === right;
}
