import type { Effect } from '../../lib/editing/impact/impact.js';

/** What somebody wants to be changed, as the page sends it. */
export type ChangeRequest =
  /** Commands of `pcs`, without that word: `resource disable web`. They are carried out together. */
  | { readonly kind: 'commands'; readonly lines: readonly string[] }
  /** A change in the history, by the revision that it led to, is taken back. */
  | { readonly kind: 'undo'; readonly revision: string }
  /** Something is done that is no change of the configuration. */
  | { readonly kind: 'operation'; readonly name: OperationName; readonly subject: string };

export const OPERATIONS = ['cleanup', 'restart', 'fence'] as const;
export type OperationName = (typeof OPERATIONS)[number];

/** What would come of it. */
export interface Plan {
  /** The same as it would be typed. */
  readonly commands: readonly string[];
  /** Why it cannot be done. */
  readonly problem?: string;
  /** What the commands say besides. */
  readonly remarks: readonly string[];
  /** What the verification of the result found, and overlaps with a commit that awaits confirmation. */
  readonly errors?: readonly string[];
  readonly warnings?: readonly string[];
  /** The findings stop the change unless it is forced. */
  readonly needsForce?: boolean;
  /** Elements of the configuration that change. */
  readonly changes: readonly string[];
  readonly effects: readonly Effect[];
  /** Something that runs is interrupted, or a node is fenced. */
  readonly interrupts: boolean;
  /** What will be done is not known in full, for this reason. */
  readonly unknown?: string;
  /** Why the transition could not complete. */
  readonly stalled?: string;
  /** Of the edits, findings and effects: who agrees to a plan names it, and nothing else is done. */
  readonly digest: string;
}

/** The answer to `apply`: one of the two. */
export interface Applied {
  /** That the change led to; empty if the configuration did not change. */
  readonly revision?: string;
  /** The plan as it is now, if something else would come of the request. Nothing was changed. */
  readonly plan?: Plan;
}

export const isRevision = (value: unknown): value is string =>
  typeof value === 'string' && /^\d+\.\d+\.\d+$/.test(value);

export const isChangeRequest = (value: unknown): value is ChangeRequest => {
  const { kind, lines, revision, name, subject } = (value ?? {}) as Readonly<Record<string, unknown>>;
  if (kind === 'operation') {
    return OPERATIONS.some((each) => each === name) && typeof subject === 'string' && /^[\w.]/.test(subject);
  }
  if (kind === 'undo') return isRevision(revision);
  const isLine = (line: unknown): boolean => typeof line === 'string' && line.trim() !== '';
  return kind === 'commands' && Array.isArray(lines) && lines.length > 0 && lines.every(isLine);
};
