import type { FailureFilter } from '../../lib/clients/attributes/attributes.js';
import type { MemberKey } from '../../lib/clients/membership/membership.js';
import type { SentAttribute, SentUpdate } from './attribute.js';

/** Present if a client waits for the change. The ticket is the request's number on the sending node. */
interface Awaited {
  readonly ticket?: number | undefined;
  /** Every member confirms to the sender that it has applied the change. */
  readonly confirm?: boolean | undefined;
}

/** All managers apply these in the order in which the group delivers them. */
export type ChangeMessage =
  | ({ readonly kind: 'update'; readonly updates: readonly SentUpdate[] } & Awaited)
  | ({ readonly kind: 'clear-failures'; readonly filter: FailureFilter } & Awaited)
  /** Deletes all values of a node, at a client's request. */
  | ({
      readonly kind: 'forget-node';
      readonly node: string;
      readonly source: string;
      readonly purge?: boolean;
      readonly only?: readonly string[];
    } & Awaited)
  | { readonly kind: 'lost'; readonly node: number }
  /** Makes the writer rewrite all attributes. If `replaces` names the current writer, the sender takes over. */
  | {
      readonly kind: 'refresh';
      readonly replaces?: MemberKey | undefined;
      /** Set for an internal refresh, which respects dampening. A client's refresh overrides it. */
      readonly keepsDelays?: boolean | undefined;
    }
  /** The writer has deleted all transient attributes of these nodes from the CIB. */
  | {
      readonly kind: 'erased';
      readonly nodes: readonly string[];
      /** The number of changes written to the CIB. Unset attributes can be pruned if no change has followed. */
      readonly writtenUpTo?: number | undefined;
    };

/** A partition's state, sent when members join. One member sends it for all that are in sync. */
export interface Contribution {
  readonly kind: 'contribution';
  /** The key of the synchronisation round. Contributions to other rounds are ignored. */
  readonly members: string;
  /** The members that have this state. */
  readonly covers: readonly MemberKey[];
  /** Name of the sender's node. */
  readonly host: string;
  /** Names of nodes by id. */
  readonly names: readonly (readonly [id: number, name: string])[];
  /** The nodes for whose values this contribution is the authority. */
  readonly speaksFor: readonly string[];
  /** The sender has started with its node, so the node's earlier values are invalid. */
  readonly isFresh: boolean;
  /** No other partition can have written the CIB since the last full write. */
  readonly knowsCib: boolean;
  /** The number of changes that the sender has applied. */
  readonly changes: number;
  readonly writer: MemberKey | undefined;
  /** Ids of the nodes whose manager has left but may respawn. */
  readonly departed: readonly number[];
  /** Nodes whose attributes must be erased from the CIB. */
  readonly stale: readonly string[];
  readonly attributes: readonly SentAttribute[];
  readonly delays?: readonly SentDelay[] | undefined;
}

/** A dampened change from `previous` to `value` that has not been written yet. */
export interface SentDelay {
  readonly name: string;
  readonly node: string;
  readonly previous?: string | undefined;
  readonly value?: string | undefined;
  readonly leftMs: number;
  /** The maximum remaining delay, even if further changes restart the timer. */
  readonly maxLeftMs: number;
}

export type Message =
  | ChangeMessage
  | Contribution
  /** The synchronisation has timed out, and restarts without a silent member. */
  | { readonly kind: 'go-on'; readonly members: string }
  | { readonly kind: 'confirmed'; readonly to: MemberKey; readonly ticket: number };
