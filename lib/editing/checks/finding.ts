/** A problem in a configuration that passes schema validation. */
export interface CheckFinding {
  readonly level: 'error' | 'warning';
  readonly text: string;
  /** What was probably meant, or what to use instead. */
  readonly hint?: string | undefined;
  /** A later statement may supply what is missing. */
  readonly isIncomplete?: boolean;
  /** The configuration uses a feature that a future release will remove. */
  readonly isDeprecation?: boolean;
  /** It blocks a commit, regardless of its level and the check mode. */
  readonly serious?: boolean;
  /** The resources involved. A later finding on a subset of them counts as the same problem. */
  readonly resources?: readonly string[];
}

export const error = (text: string): CheckFinding => ({ level: 'error', text });
export const warning = (text: string): CheckFinding => ({ level: 'warning', text });

export const didYouMean = (name: string | undefined): string | undefined => name && `did you mean ${name}?`;

export const withHint = ({ text, hint }: CheckFinding): string => (hint ? `${text} (${hint})` : text);
