import { int } from '../../../cib/number/int.js';

/** What pairs a result with the action that asked for it, on whatever node and in whatever transition. */
export interface TransitionKey {
  /** Id of the action; of what did not come from a transition, the number of its call. */
  readonly action: number;
  /** Number of the transition; -1 if there was none. */
  readonly transition: number;
  /** Exit status that would be no failure. */
  readonly expected: number;
  /** The DC's term: a UUID. */
  readonly term: string;
}

/** The term of an operation that no DC ordered. */
export const NO_TERM = 'xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx';

export const writeKey = ({ action, transition, expected, term }: TransitionKey): string =>
  `${action}:${transition}:${expected}:${term}`;

/** Undefined if the text is no such key. */
export function readKey(text: string): TransitionKey | undefined {
  const parts = /^(-?\d+):(-?\d+):(-?\d+):(\S{1,36})\s*$/.exec(text);
  if (!parts) return undefined;
  const [action, transition, expected] = parts.slice(1, 4).map((part) => int(part, -1)) as [number, number, number];
  return { action, transition, expected, term: parts[4] as string };
}
