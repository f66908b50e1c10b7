import type { GroupMember, MemberKey } from '../../../lib/clients/membership/membership.js';
import type { Custodians } from '../../../lib/store/custodians.js';
import type { FencingState, Objection } from './custody.js';
import type { Presence, ReplicaDocument, ReplicaMessage, ReplicaState } from './message.js';
import type { Conditions } from './term.js';

/** A change that the process group has delivered in total order. */
export interface Change<Update> extends Conditions {
  readonly update: Update;
  readonly from: GroupMember;
  /** The time of the update's acceptance, if that is in force. */
  readonly acceptedAt?: number | undefined;
}

/** The CIB that has won a round. */
export interface Received {
  readonly document: ReplicaDocument;
  /** The text of the running partition's CIB, whose status replaces that of `document`. */
  readonly running?: string;
}

/** Whether a node keeps its files of the secrets, also gives them to others, or takes those of another node. */
export type WithoutSecrets = 'keeps' | 'gives' | 'takes';

/** The part of a replica's report that comes from its CIB. */
export type Description = Omit<
  ReplicaState,
  'companions' | 'custodians' | 'establishedTerm' | 'hadQuorum' | 'isWitness' | 'term'
>;

export type ReplicationEvent<Update> =
  /** A local client requests a change. */
  | { readonly kind: 'submit'; readonly update: Update }
  | { readonly kind: 'changed'; readonly members: readonly GroupMember[]; readonly joined: readonly GroupMember[] }
  | { readonly kind: 'received'; readonly message: ReplicaMessage<Update>; readonly from: GroupMember }
  /** The answer to `describe`. */
  | { readonly kind: 'described'; readonly state: Description }
  /** The answer to `capture`. */
  | { readonly kind: 'captured'; readonly sequence: number; readonly document: ReplicaDocument }
  /** The journal is on disk up to `sequence`. */
  | { readonly kind: 'stored'; readonly sequence: number }
  /** Quorum and membership from the cluster layer, at least as recent as the last `changed` event. */
  | ({ readonly kind: 'presence' } & Presence)
  /** A second has passed. */
  | { readonly kind: 'tick' }
  /** This daemon is about to stop. */
  | { readonly kind: 'leave'; readonly voters?: readonly number[] | undefined }
  | { readonly kind: 'fencing'; readonly state: FencingState }
  /** The ids of the configured nodes. */
  | { readonly kind: 'configured'; readonly nodes: readonly number[] };

/** Effects run in order. Each `perform`, `describe`, `capture` or `install` must finish before the next starts. */
export type ReplicationEffect<Update> =
  | { readonly kind: 'send'; readonly message: ReplicaMessage<Update> }
  /** Without quorum, a change of the configuration is refused, unless it is forced. */
  | ({ readonly kind: 'perform'; readonly sequence: number } & Change<Update>)
  | { readonly kind: 'describe' }
  /** These members have timed out. They will be excluded. */
  | { readonly kind: 'timed-out'; readonly members: readonly MemberKey[] }
  /** An audit has found different digests. */
  | { readonly kind: 'diverged'; readonly sequence: number }
  /** A member of the round has seen the pending trial confirmed. */
  | { readonly kind: 'confirmed' }
  /** The CIB has no set of secrets after the round. */
  | { readonly kind: 'discard-secrets'; readonly files: WithoutSecrets }
  | { readonly kind: 'capture'; readonly sequence: number }
  /** Replace the local CIB. The replaced version stays in the history. */
  | ({ readonly kind: 'install'; readonly sequence: number; readonly term: number } & Received)
  /** Record the start of a term in the journal. Its changes are numbered from `sequence`. */
  | { readonly kind: 'begin'; readonly sequence: number; readonly term: number }
  /** Store them before the journal's next entry. */
  | { readonly kind: 'custodians'; readonly custodians: Custodians }
  /** Whatever `committed` says, a merge may undo changes of the configuration until a final one after `sequence`. */
  | ({ readonly kind: 'contested'; readonly sequence: number } & Objection)
  /** The term has been established. */
  | { readonly kind: 'established' }
  /** Other replicas may have performed this local change. Its result will not be known here. */
  | { readonly kind: 'uncertain'; readonly update: Update }
  /** The required disks have stored all changes up to `sequence`. */
  | { readonly kind: 'committed'; readonly sequence: number }
  /** A merge may undo the uncommitted changes up to `sequence`. */
  | { readonly kind: 'doubtful'; readonly sequence: number };
