import type { FailureFilter } from '../../lib/clients/attributes/attributes.js';
import type { MemberKey } from '../../lib/clients/membership/membership.js';
import type { SentAttribute, SentUpdate } from './attribute.js';

/** What a client waits for: the ticket is its request's number with the manager it asked. */
interface Awaited {
  readonly ticket?: number | undefined;
  /** Everyone tells the sender once it is done. */
  readonly confirm?: boolean | undefined;
}

/** Changes; all managers carry them out in the order in which the group delivers them. */
export type ChangeMessage =
  | ({ readonly kind: 'update'; readonly updates: readonly SentUpdate[] } & Awaited)
  | ({ readonly kind: 'clear-failures'; readonly filter: FailureFilter } & Awaited)
  /** All values of a node are forgotten, because somebody asks for it or the node is lost. */
  | ({
      readonly kind: 'forget-node';
      readonly node: string;
      readonly source: string;
      readonly purge?: boolean;
    } & Awaited)
  | { readonly kind: 'lost'; readonly node: number }
  /** The writer writes everything again. The sender becomes the writer if that is still the one that it `replaces`. */
  | {
      readonly kind: 'refresh';
      readonly replaces?: MemberKey | undefined;
      /** No client has asked for it, so it does not override dampening. */
      readonly keepsDelays?: boolean | undefined;
    }
  /** The writer has taken all transient attributes of these nodes out of the CIB. */
  | {
      readonly kind: 'erased';
      readonly nodes: readonly string[];
      /** The CIB holds this many changes. If none has followed, unset attributes can be forgotten. */
      readonly writtenUpTo?: number | undefined;
    };

/**
 * What is said when others come. Those who have been together hold the same, so one of them speaks
 * for all.
 */
export interface Contribution {
  readonly kind: 'contribution';
  /** Members that it is for; for others it is out of date. */
  readonly members: string;
  /** Members that hold the same. */
  readonly covers: readonly MemberKey[];
  /** Name of the sender's node. */
  readonly host: string;
  /** Names of nodes by id. */
  readonly names: readonly (readonly [id: number, name: string])[];
  /** Nodes whose values are as they are here, whatever others hold. */
  readonly speaksFor: readonly string[];
  /** The sender has started with its node: what was known of the node before is void. */
  readonly isFresh: boolean;
  /** Nobody but its group can have written the CIB since it was last written whole. */
  readonly knowsCib: boolean;
  /** How many changes it has seen. */
  readonly changes: number;
  readonly writer: MemberKey | undefined;
  /** Nodes without a manager that may come back, by id. */
  readonly departed: readonly number[];
  /** Nodes whose attributes are to be erased in the CIB. */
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
  /** However often the attribute changes again. */
  readonly maxLeftMs: number;
}

export type Message =
  | ChangeMessage
  | Contribution
  /** Members that have said nothing for long are no longer waited for. */
  | { readonly kind: 'go-on'; readonly members: string }
  | { readonly kind: 'confirmed'; readonly to: MemberKey; readonly ticket: number };
