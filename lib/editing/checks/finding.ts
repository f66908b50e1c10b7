/** What is allowed by the schema, but wrong or hardly meant: a whole message. */
export interface CheckFinding {
  readonly level: 'error' | 'warning';
  readonly text: string;
  /** What was probably meant, or what to use instead. */
  readonly hint?: string | undefined;
  /** A later statement may supply what is missing. */
  readonly isIncomplete?: boolean;
  /** The configuration uses a feature that a future release will remove. */
  readonly isDeprecation?: boolean;
  /** It stops a commit, however it is called. */
  readonly serious?: boolean;
  /** The resources that it is about, if it stays the same problem as long as no other one joins them. */
  readonly resources?: readonly string[];
}

export const error = (text: string): CheckFinding => ({ level: 'error', text });
export const warning = (text: string): CheckFinding => ({ level: 'warning', text });

export const didYouMean = (name: string | undefined): string | undefined => name && `did you mean ${name}?`;

export const withHint = ({ text, hint }: CheckFinding): string => (hint ? `${text} (${hint})` : text);
