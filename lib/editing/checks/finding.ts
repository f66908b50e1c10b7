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
  readonly level: 'error' | 'warning';
  readonly text: string;
  /** What was probably meant, or what to use instead. */
  readonly hint?: string | undefined;
  /** A later statement may supply what is missing. */
  readonly isIncomplete?: boolean;
  /** The word is not the name of a known node. */
  readonly isUnknownNode?: boolean;
  /** The configuration uses a feature that a future release will remove. */
  readonly isDeprecation?: boolean;
  /** It blocks a commit, regardless of its level and the check mode. */
  readonly serious?: boolean;
  /** The resources involved. A later finding on a subset of them counts as the same problem. */
  readonly resources?: readonly string[];
}

export const error = (text: string): CheckFinding => ({ level: 'error', text });
export const warning = (text: string): CheckFinding => ({ level: 'warning', text });

export type Hint = Pick<CheckFinding, 'hint' | 'replacement'>;

export const didYouMean = (name: string | undefined): Hint =>
  name ? { hint: `did you mean ${name}?`, replacement: name } : {};

export const withHint = ({ text, hint }: CheckFinding): string => (hint ? `${text} (${hint})` : text);
