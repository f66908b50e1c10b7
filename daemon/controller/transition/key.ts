import { int } from '../../../cib/number/int.js';

/** Pairs a result with its action, across nodes and transitions. */
export interface TransitionKey {
  /** Id of the action, or the call id of an operation outside any transition. */
  readonly action: number;
  /** Number of the transition; -1 if there was none. */
  readonly transition: number;
  /** The expected exit status. */
  readonly expected: number;
  /** The DC's term: a UUID. */
  readonly term: string;
}

/** The term of an operation that no DC ordered. */
export const NO_TERM = 'xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx';

export const writeKey = ({ action, transition, expected, term }: TransitionKey): string =>
  `${action}:${transition}:${expected}:${term}`;

/** Undefined if the text is not a valid key. */
export function readKey(text: string): TransitionKey | undefined {
  const parts = /^(-?\d+):(-?\d+):(-?\d+):(\S{1,36})\s*$/.exec(text);
  if (!parts) return undefined;
  const [action, transition, expected] = parts.slice(1, 4).map((part) => int(part, -1)) as [number, number, number];
  return { action, transition, expected, term: parts[4] as string };
}
