import type { Version } from '../../../cib/operations/request.js';
import type { MemberKey } from '../../clients/membership/membership.js';
import type { PendingConfirmation } from '../pending-confirmation.js';
import type { Lineage } from '../store/entry.js';

/** What a member holds when a round of synchronisation begins. */
export interface ReplicaState {
  readonly version: Version;
  /** Of the whole document. */
  readonly digest: string;
  /** Of the last change that it has performed. */
  readonly sequence: number;
  /** The present term, and that in which the configuration was last changed. */
  readonly term: number;
  readonly configurationTerm: number;
  /** The epoch without provisional changes. Daemons of version 0.1.0 do not send it. */
  readonly quorateEpoch?: number;
  /** The last term that it has seen established, or unstored, while it held the document; 0 for a daemon that has just started. */
  readonly establishedTerm: number;
  /** How many held the same document with it before; 0 for a daemon that has just started. */
  readonly companions: number;
}

/** The document itself, on its way to who holds another. */
export interface ReplicaDocument {
  readonly text: string;
  /** The term in which its configuration was last changed. */
  readonly configurationTerm: number;
  readonly lineage?: Lineage | undefined;
  readonly pending?: PendingConfirmation | undefined;
}

/** Who is there, as an engine knows it. */
export interface Presence {
  /** Whether those who are there may act for the cluster. */
  readonly quorate: boolean;
  /** All of them, also nodes without a CIB daemon. */
  readonly nodes: readonly number[];
}

/** What the CIB daemons of a cluster tell each other, in one order for all. `Update` is opaque here. */
export type ReplicaMessage<Update> =
  /** A change, to be performed by everybody. */
  | { readonly kind: 'update'; readonly update: Update }
  /** What the sender holds, while that is being compared. */
  | { readonly kind: 'state'; readonly state: ReplicaState }
  /** The cluster's document as of `sequence`, for those who hold another. */
  | { readonly kind: 'document'; readonly sequence: number; readonly document: ReplicaDocument }
  /** The sender holds the cluster's document as of `sequence` now. */
  | { readonly kind: 'installed'; readonly sequence: number }
  /** Who is there in this term, for all at the same place in the order. */
  | ({ readonly kind: 'presence'; readonly term: number } & Presence)
  /** This term is on so many disks, of those who were there by the last word on it, that no later one can be taken for it. */
  | { readonly kind: 'established'; readonly term: number; readonly word: number }
  /** The disks have not stored this term in time. Until they do, changes of the configuration are provisional. */
  | { readonly kind: 'unstored'; readonly term: number; readonly word: number }
  /** These members have timed out, and are excluded if the group still has exactly the members in `group`. */
  | { readonly kind: 'silent'; readonly members: readonly MemberKey[]; readonly group: string }
  /** The sender has read of its exclusion, and rejoins. */
  | { readonly kind: 'responsive' }
  /** Every synchronised replica is to report its digest as of this place in the order. */
  | { readonly kind: 'audit' }
  | { readonly kind: 'digest'; readonly sequence: number; readonly digest: string }
  /** The sender stops, and is not to be waited for. */
  | { readonly kind: 'leaving' }
  /** All changes up to this one are on the sender's disk. */
  | { readonly kind: 'stored'; readonly sequence: number };
