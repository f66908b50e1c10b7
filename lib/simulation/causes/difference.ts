/** The ways in which two inputs of the scheduler can differ. Each difference can be undone by itself. */
import type { Element } from '../../../cib/xml/element.js';

export interface Input {
  readonly cib: Element;
  /** Milliseconds since 1970. */
  readonly now: number;
  /** Secrets in the CIB are masked. */
  readonly sanitized?: boolean;
}

/** An element of the configuration that was created, deleted or modified. */
export interface ElementChange {
  readonly before: Element | undefined;
  readonly after: Element | undefined;
  /** The elements that contain it, outermost first. */
  readonly ancestors: readonly Element[];
}

/** `pending`: the node is a member, but has not joined the DC. `lost`: it is expected to be up, and is not. */
export type Presence = 'online' | 'pending' | 'lost' | 'down';

export interface RecordedOperation {
  readonly action: string;
  readonly node: string;
  readonly transition: number;
  /** The UUID of the DC's term. */
  readonly coordinator: string | undefined;
}

export type Subject =
  /** Has several changes if a resource has moved into or out of a group or clone. */
  | { readonly kind: 'configuration'; readonly changes: readonly ElementChange[]; readonly ids: readonly string[] }
  | { readonly kind: 'quorum'; readonly quorate: boolean }
  /** Includes the node's attributes and history, which change when it joins or leaves. */
  | { readonly kind: 'membership'; readonly node: string; readonly presence: Presence }
  | { readonly kind: 'attribute'; readonly node: string; readonly name: string; readonly value: string | undefined }
  | { readonly kind: 'ticket'; readonly ticket: string; readonly state: 'granted' | 'revoked' | 'standby' }
  | { readonly kind: 'failure'; readonly node: string; readonly resource: string }
  /** A fail count was cleared, or the history was erased. */
  | { readonly kind: 'cleanup'; readonly node: string; readonly resource: string; readonly hadFailed: boolean }
  /** Results of the cluster's own actions, on all nodes. */
  | { readonly kind: 'progress'; readonly resource: string; readonly operations: readonly RecordedOperation[] }
  | { readonly kind: 'time' };

export type Difference = Subject & {
  /** Restores the earlier state in a copy of the later input. */
  undo(copy: { readonly cib: Element; now: number }): void;
};

export type DifferenceOf<Kind extends Difference['kind']> = Extract<Difference, { readonly kind: Kind }>;

export function without(input: Input, differences: readonly Difference[]): Input {
  const copy = { ...input, cib: input.cib.clone() };
  for (const { undo } of differences) undo(copy);
  return copy;
}
