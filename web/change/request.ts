import type { Impact } from '../../lib/editing/impact.js';
import type { Outcome } from '../../lib/outcome/outcome.js';

/** A change, as the browser sends it. */
export type ChangeRequest =
  /** `pcs` command lines such as `resource disable web`, applied as one commit. */
  | { readonly kind: 'commands'; readonly lines: readonly string[] }
  /** Reverts the change that produced this revision. */
  | { readonly kind: 'undo'; readonly revision: string }
  /** An action that does not change the configuration. */
  | { readonly kind: 'operation'; readonly name: OperationName; readonly subject: string };

export const OPERATIONS = ['cleanup', 'restart', 'fence'] as const;
export type OperationName = (typeof OPERATIONS)[number];

/** The preview of a change. */
export interface Plan extends Impact {
  /** The equivalent shell commands. */
  readonly commands: readonly string[];
  /** The error that prevents the change. */
  readonly problem?: string;
  /** The commands' output and warnings. */
  readonly remarks: readonly string[];
  /** Verification findings. Warnings include overlaps with an unconfirmed commit. */
  readonly errors?: readonly string[];
  readonly warnings?: readonly string[];
  /** The findings stop the change unless it is forced. */
  readonly needsForce?: boolean;
  /** Elements of the configuration that change. */
  readonly changes: readonly string[];
  /** As the other front ends give it. */
  readonly plan_id?: string | undefined;
  /** Covers the commands, the findings and the plan. `apply` must send it, so that only the previewed plan is applied. */
  readonly digest: string;
}

/** The response to `apply`, which has either a revision or a plan. */
export interface Applied {
  /** The new revision; empty if the configuration did not change. */
  readonly revision?: string;
  /** The updated plan, if it differs from the approved one. Nothing was changed. */
  readonly plan?: Plan;
  /** The id for `outcome`, if the change is being followed. */
  readonly outcome?: string | undefined;
}

/** The response to `outcome`. */
export interface Progress {
  /** How many have ended. */
  readonly actions: number;
  readonly verdict?: Outcome['verdict'];
  /** The verdict's heading and details, or until then the latest action. */
  readonly lines: readonly string[];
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
