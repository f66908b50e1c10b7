import { isFullRevision } from '../../cib/operations/revision.js';
import type { Impact, PlanSection } from '../../lib/editing/impact.js';
import type { Outcome } from '../../lib/outcome/outcome.js';

/** A change, as the browser sends it. */
export type ChangeRequest =
  /** `pcs` command lines such as `resource disable web`, applied as one commit. */
  | { readonly kind: 'commands'; readonly lines: readonly string[] }
  /** The user's draft, with these further lines. */
  | { readonly kind: 'draft'; readonly lines: readonly string[] }
  /** Reverts the change that produced this revision. */
  | { readonly kind: 'undo'; readonly revision: string }
  /** An action that leaves the configuration as it was. */
  | {
      readonly kind: 'operation';
      readonly name: OperationName;
      readonly subject: string;
      readonly node?: string | undefined;
    };

export type OperationRequest = Extract<ChangeRequest, { kind: 'operation' }>;

const OPERATIONS = ['cleanup', 'restart', 'fence', 'move'] as const;
export type OperationName = (typeof OPERATIONS)[number];

/** The preview of a change. */
export interface PlanView extends Impact {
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
  /** The lines of the diff, as crm prints them. */
  readonly changes: readonly string[];
  /** The effects by service. */
  readonly sections: readonly PlanSection[];
  /** It leaves the configuration as it was, so it cannot be part of a draft. */
  readonly isOperation?: boolean;
  /** After a problem: a command that may do instead. */
  readonly alternative?: { readonly label: string; readonly lines: readonly string[] };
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
  readonly plan?: PlanView;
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

export const isRevision = (value: unknown): value is string => typeof value === 'string' && isFullRevision(value);

/** It cannot be taken for an option. */
export const isName = (value: unknown): value is string => typeof value === 'string' && /^[\w.]/.test(value);

export const isChangeRequest = (value: unknown): value is ChangeRequest => {
  const { kind, lines, revision, name, subject, node } = (value ?? {}) as Readonly<Record<string, unknown>>;
  if (kind === 'operation') {
    return OPERATIONS.some((each) => each === name) && isName(subject) && (node === undefined || isName(node));
  }
  if (kind === 'undo') return isRevision(revision);
  const isLine = (line: unknown): boolean => typeof line === 'string' && line.trim() !== '';
  if (!Array.isArray(lines) || !lines.every(isLine)) return false;
  return kind === 'draft' || (kind === 'commands' && lines.length > 0);
};
