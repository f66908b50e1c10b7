import type { Version } from '../../../cib/operations/request.js';
import type { MemberKey } from '../../../lib/clients/membership/membership.js';
import type { Lineage } from '../../../lib/store/entry.js';
import type { PendingConfirmation } from '../../../lib/store/pending-confirmation.js';

/** Where a member's configuration comes from. */
export interface Provenance {
  /** Equal for the configurations that descend from the same start. */
  readonly history: string;
  /** It began empty, and has no resources or no final change yet. */
  readonly isEmpty: boolean;
  /** It has an edit of the CIB file that no majority has adopted yet. */
  readonly isEdited: boolean;
  /** The change that awaits confirmation is not provisional. */
  readonly hasFinalTrial: boolean;
}

/** A member's report in a round. */
export interface ReplicaState {
  readonly version: Version;
  /** Covers the whole document. */
  readonly digest: string;
  /** The sequence number of the last performed change. */
  readonly sequence: number;
  /** The current term, and the term of the last configuration change. */
  readonly term: number;
  readonly configurationTerm: number;
  /** The epoch without provisional changes. */
  readonly quorateEpoch: number;
  /** A change awaits confirmation. */
  readonly hasTrial: boolean;
  readonly provenance: Provenance;
  /** The last term that allowed changes while this replica was synchronised; 0 after a start. */
  readonly establishedTerm: number;
  /** Its partition had quorum until this round. */
  readonly hadQuorum: boolean;
  /** The status has a `tickets` section. */
  readonly hasTickets: boolean;
  /** The number of members that last shared this CIB; 0 after a start. */
  readonly companions: number;
}

/** The winning CIB, sent to the members whose CIB differs. */
export interface ReplicaDocument {
  readonly text: string;
  /** The term in which its configuration was last changed. */
  readonly configurationTerm: number;
  readonly lineage?: Lineage | undefined;
  readonly pending?: PendingConfirmation | undefined;
}

/** A partition, as the cluster layer reports it. */
export interface Presence {
  readonly quorate: boolean;
  /** Includes nodes without a CIB manager. */
  readonly nodes: readonly number[];
}

/** Whether the required disks have stored a term. `word` is the number of the leader's latest quorum announcement. */
export type TermReport =
  | { readonly kind: 'established'; readonly term: number; readonly word: number }
  | { readonly kind: 'unstored'; readonly term: number; readonly word: number };

/** The totally ordered messages between CIB managers. `Update` is opaque here. */
export type ReplicaMessage<Update> =
  /** A change that every replica performs. */
  | { readonly kind: 'update'; readonly update: Update }
  /** The sender's report in a round. */
  | { readonly kind: 'state'; readonly state: ReplicaState }
  /** The cluster's CIB as of `sequence`, for members whose CIB differs. */
  | { readonly kind: 'document'; readonly sequence: number; readonly document: ReplicaDocument }
  /** The sender holds the cluster's document as of `sequence` now. */
  | { readonly kind: 'installed'; readonly sequence: number }
  /** The leader's announcement of the quorum. */
  | ({ readonly kind: 'presence'; readonly term: number } & Presence)
  | TermReport
  /** These members have timed out, and are excluded if the group still has exactly the members in `group`. */
  | { readonly kind: 'silent'; readonly members: readonly MemberKey[]; readonly group: string }
  /** The sender has received its own exclusion, and rejoins. */
  | { readonly kind: 'responsive' }
  /** Requests each synchronised replica's digest at this position in the message order. */
  | { readonly kind: 'audit' }
  | { readonly kind: 'digest'; readonly sequence: number; readonly digest: string }
  /** The sender is shutting down, so peers need not wait for it. */
  | { readonly kind: 'leaving' }
  /** All changes up to `sequence` are on the sender's disk. */
  | { readonly kind: 'stored'; readonly sequence: number };
