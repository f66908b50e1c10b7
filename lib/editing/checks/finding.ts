import { CODES, type FindingCode, type Level } from './codes.js';

/** Where a problem is in the text of a configuration. */
export interface Culprit {
  /** The id of the object. */
  readonly object?: string | undefined;
  /** The word at fault. */
  readonly word?: string | undefined;
  /** Words that precede it in the statement, in order. They tell its occurrences apart. */
  readonly after?: readonly (string | undefined)[];
  /** The word that was probably meant. */
  readonly replacement?: string | undefined;
}

/** A problem in a configuration. */
export interface CheckFinding extends Culprit {
  readonly code: FindingCode;
  readonly level: Level;
  /** It does not advise force: only a refusal knows whether that is needed, and how it is given. */
  readonly text: string;
  /** The parts of a text of the form `NAME: PROBLEM`, so that many objects can share one message. */
  readonly parts?: readonly [name: string, problem: string];
  /** Tells apart the findings that have the same code, object and word. */
  readonly detail?: string | undefined;
  /** What was probably meant, or what to use instead. */
  readonly hint?: string | undefined;
  /** A later statement may supply what is missing. */
  readonly isIncomplete?: boolean;
  /** It does not hold for Pacemaker 2. */
  readonly dependsOnRelease?: boolean;

  /** It blocks a commit, regardless of its level and the check mode. */
  readonly serious?: boolean;
  /** The resources involved. A later finding on a subset of them counts as the same problem. */
  readonly resources?: readonly string[];
  /** The constraints that cause it. */
  readonly constraints?: readonly string[];
}

/** A finding that is more than advice. */
export type Problem = CheckFinding & { readonly level: 'error' | 'warning' };

export const isProblem = (found: CheckFinding): found is Problem => found.level !== 'note';

type FindingOf<Code extends FindingCode> = CheckFinding & { readonly level: (typeof CODES)[Code][0] };

/** A finding at the usual level of its code. */
export const finding = <Code extends FindingCode>(code: Code, text: string): FindingOf<Code> => ({
  code,
  level: CODES[code][0],
  text,
});

/** As `finding`, for a message that begins with the name of its object. */
export const findingOn = <Code extends FindingCode>(name: string, code: Code, problem: string): FindingOf<Code> => ({
  ...finding(code, `${name}: ${problem}`),
  parts: [name, problem],
});

export type Hint = Pick<CheckFinding, 'hint' | 'replacement'>;

export const didYouMean = (name: string | undefined): Hint =>
  name ? { hint: `did you mean ${name}?`, replacement: name } : {};

export const withHint = ({ text, hint }: CheckFinding): string => (hint ? `${text} (${hint})` : text);

/** For a case of an error that a real configuration can mean. */
export const asWarning = (found: CheckFinding): CheckFinding => ({ ...found, level: 'warning' });
