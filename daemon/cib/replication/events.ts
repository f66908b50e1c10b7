import type { GroupMember, MemberKey } from '../../../lib/clients/membership/membership.js';
import type { Presence, ReplicaDocument, ReplicaMessage, ReplicaState } from './message.js';
import type { Conditions } from './term.js';

/** A change that has its place in the message order. */
export interface Change<Update> extends Conditions {
  readonly update: Update;
  readonly from: GroupMember;
}

/** The part of a replica's report that comes from its CIB. */
export type Description = Omit<ReplicaState, 'companions' | 'establishedTerm' | 'term'>;

export type ReplicationEvent<Update> =
  /** A client of this node wants a change. */
  | { readonly kind: 'submit'; readonly update: Update }
  | { readonly kind: 'changed'; readonly members: readonly GroupMember[]; readonly joined: readonly GroupMember[] }
  | { readonly kind: 'received'; readonly message: ReplicaMessage<Update>; readonly from: GroupMember }
  /** The answer to `describe`. */
  | { readonly kind: 'described'; readonly state: Description }
  /** The answer to `capture`. */
  | { readonly kind: 'captured'; readonly sequence: number; readonly document: ReplicaDocument }
  /** The journal is on disk up to `sequence`. */
  | { readonly kind: 'stored'; readonly sequence: number }
  /** From the cluster layer. It is never older than the last `changed`. */
  | ({ readonly kind: 'presence' } & Presence)
  /** These daemons know the messages about timeouts. */
  | { readonly kind: 'capable'; readonly members: readonly GroupMember[] }
  /** A second has passed. */
  | { readonly kind: 'tick' }
  /** This daemon is about to stop. */
  | { readonly kind: 'leave' }
  /** The number of configured nodes. */
  | { readonly kind: 'configured'; readonly nodes: number };

/** To be carried out in order, `perform`, `describe`, `capture` and `install` one after the other. */
export type ReplicationEffect<Update> =
  | { readonly kind: 'send'; readonly message: ReplicaMessage<Update> }
  /** Without quorum, a change of the configuration is refused, unless it is forced. */
  | ({ readonly kind: 'perform'; readonly sequence: number } & Change<Update>)
  | { readonly kind: 'describe' }
  /** These members have timed out. They are excluded only if no daemon is of an older release. */
  | { readonly kind: 'timed-out'; readonly members: readonly MemberKey[]; readonly canExclude: boolean }
  /** An audit has found different digests. */
  | { readonly kind: 'diverged'; readonly sequence: number }
  | { readonly kind: 'capture'; readonly sequence: number }
  /** Replace the local CIB, which stays in the history. */
  | {
      readonly kind: 'install';
      readonly document: ReplicaDocument;
      readonly sequence: number;
      readonly term: number;
    }
  /** A term begins: changes are numbered from here on. To be noted in the journal. */
  | { readonly kind: 'begin'; readonly sequence: number; readonly term: number }
  /** Other replicas may have performed this local change. Its result will not be known here. */
  | { readonly kind: 'uncertain'; readonly update: Update }
  /** The required disks have stored all changes up to this one. */
  | { readonly kind: 'committed'; readonly sequence: number }
  /** The uncommitted changes up to this one may be undone by a merge. */
  | { readonly kind: 'doubtful'; readonly sequence: number };
