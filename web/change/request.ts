import type { Side } from '../../cib/merge/conflict.js';
import { isFullRevision } from '../../cib/operations/revision.js';
import type { Impact, PlanSection } from '../../lib/editing/impact.js';
import type { Outcome } from '../../lib/outcome/outcome.js';

/** A value that the user has changed in a form, by the parts of its path for `set`. */
export interface ValueEdit {
  /** The id of a resource, or `property`. */
  readonly object: string;
  /** `params`, `meta` or the name of an operation; empty for a property. */
  readonly scope: string;
  /** Empty for a whole operation. */
  readonly name: string;
  /** Absent to remove it. */
  readonly value?: string | undefined;
}

/** A property needs no prefix, which a resource named `property` would claim. */
export const pathOfValue = ({ object, scope, name }: ValueEdit): string =>
  scope === '' && !name.includes('.') ? name : [object, scope, name].filter(Boolean).join('.');

export interface DraftConflict {
  /** It changes with the values in conflict, so a choice does not cover a later change. */
  readonly key: string;
  readonly text: string;
  /** Of the cluster's change, if the user may read the history. */
  readonly author?: string;
  /** The id of the object, or a node's name. */
  readonly id?: string | undefined;
  /** The possible choices. The page shows the first until the user has chosen. */
  readonly sides: readonly Side[];
}

/** The side to keep, by a conflict's key. */
export type Choices = Readonly<Record<string, unknown>>;

export interface Edit {
  /** `pcs` command lines such as `resource disable web`. */
  readonly lines: readonly string[];
  readonly values?: readonly ValueEdit[] | undefined;
  /** Names the configuration that the form or the preview has shown. By default, the present one is edited. */
  readonly version?: string | undefined;
  /** For the conflicts with the changes since that version. */
  readonly choices?: Choices | undefined;
}

export const isEmptyEdit = ({ lines, values = [] }: Edit): boolean => lines.length + values.length === 0;

/** A change, as the browser sends it. */
export type ChangeRequest =
  /** Applied as one commit. */
  | ({ readonly kind: 'commands' } & Edit)
  /** The user's draft, with this further edit. */
  | ({ readonly kind: 'draft' } & Edit)
  /** Reverts the change that produced this revision. */
  | { readonly kind: 'undo'; readonly revision: string }
  /** An action that leaves the configuration as it was. */
  | {
      readonly kind: 'operation';
      readonly name: OperationName;
      readonly subject: string;
      readonly node?: string | undefined;
      /** A fencing powers the node off, instead of rebooting it. */
      readonly isOff?: boolean | undefined;
    };

export type EditRequest = Extract<ChangeRequest, Edit>;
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
  /** The codes of the findings that force does not accept. Each needs its own override. */
  readonly harms?: readonly string[];
  /** The lines of the diff, as crm prints them. */
  readonly changes: readonly string[];
  /** The effects by service. */
  readonly sections: readonly PlanSection[];
  /** It leaves the configuration as it was, so it cannot be part of a draft. */
  readonly isOperation?: boolean;
  /** The failed operations that a cleanup clears. */
  readonly clears?: readonly string[];
  /** After a problem: a command that may do instead. */
  readonly alternative?: { readonly label: string; readonly lines: readonly string[] };
  /** After a problem: the conflicts that need a choice. */
  readonly conflicts?: readonly DraftConflict[];
  /** For the further requests about this edit. */
  readonly version?: string | undefined;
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
  /** What an operation has done, since its verdict names no revision. */
  readonly subject?: string;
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

export const isChoices = (value: unknown): value is Choices => typeof value === 'object' && value !== null;

function isValueEdit(edit: unknown): boolean {
  const { object, scope, name, value = '' } = (edit ?? {}) as Readonly<Record<string, unknown>>;
  return isName(object) && [scope, name, value].every((each) => typeof each === 'string');
}

export const isChangeRequest = (value: unknown): value is ChangeRequest => {
  const fields = (value ?? {}) as Readonly<Record<string, unknown>>;
  const { kind, lines, values = [], version = '', choices = {}, revision, name, subject, node } = fields;
  if (kind === 'operation') {
    return OPERATIONS.some((each) => each === name) && isName(subject) && (node === undefined || isName(node));
  }
  if (kind === 'undo') return isRevision(revision);
  const isLine = (line: unknown): boolean => typeof line === 'string' && line.trim() !== '';
  if (!Array.isArray(lines) || !lines.every(isLine)) return false;
  if (!Array.isArray(values) || !values.every(isValueEdit)) return false;
  if (typeof version !== 'string' || !isChoices(choices)) return false;
  return kind === 'draft' || (kind === 'commands' && !isEmptyEdit({ lines, values }));
};
