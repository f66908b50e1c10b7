import type { GroupMember, MemberKey } from '../../clients/membership/membership.js';
import type { Presence, ReplicaDocument, ReplicaMessage, ReplicaState } from './message.js';

export type ReplicationEvent<Update> =
  /** A client of this node wants a change. */
  | { readonly kind: 'submit'; readonly update: Update }
  | { readonly kind: 'changed'; readonly members: readonly GroupMember[]; readonly joined: readonly GroupMember[] }
  | { readonly kind: 'received'; readonly message: ReplicaMessage<Update>; readonly from: GroupMember }
  /** The answer to `describe`. */
  | { readonly kind: 'described'; readonly state: Omit<ReplicaState, 'companions' | 'establishedTerm' | 'term'> }
  /** The answer to `capture`. */
  | { readonly kind: 'captured'; readonly sequence: number; readonly document: ReplicaDocument }
  /** The journal is on disk up to `sequence`. */
  | { readonly kind: 'stored'; readonly sequence: number }
  /** What this node's engine says; never older than the members that were told last. */
  | ({ readonly kind: 'presence' } & Presence)
  /** These daemons know the messages about timeouts. */
  | { readonly kind: 'capable'; readonly members: readonly GroupMember[] }
  /** A second has passed. */
  | { readonly kind: 'tick' }
  /** This daemon is about to stop. */
  | { readonly kind: 'leave' }
  /** How many nodes the cluster has, there or not. */
  | { readonly kind: 'configured'; readonly nodes: number };

/** To be carried out in order, `perform`, `describe`, `capture` and `install` one after the other. */
export type ReplicationEffect<Update> =
  | { readonly kind: 'send'; readonly message: ReplicaMessage<Update> }
  /** Without quorum, a change of the configuration is refused, unless it is forced. */
  | {
      readonly kind: 'perform';
      readonly update: Update;
      readonly from: GroupMember;
      readonly sequence: number;
      readonly quorate: boolean;
      /** The term is known to a majority for good: only then may the configuration be changed in it. */
      readonly established: boolean;
      /** The term is not established for want of disks: the configuration is changed, but provisionally. */
      readonly isProvisional: boolean;
    }
  | { readonly kind: 'describe' }
  /** These members have timed out. They are excluded only if no daemon is of an older release. */
  | { readonly kind: 'timed-out'; readonly members: readonly MemberKey[]; readonly canExclude: boolean }
  /** An audit has found different digests. */
  | { readonly kind: 'diverged'; readonly sequence: number }
  | { readonly kind: 'capture'; readonly sequence: number }
  /** Take this document in the place of one's own, which stays in the history. */
  | {
      readonly kind: 'install';
      readonly document: ReplicaDocument;
      readonly sequence: number;
      readonly term: number;
    }
  /** A term begins: changes are numbered from here on. To be noted in the journal. */
  | { readonly kind: 'begin'; readonly sequence: number; readonly term: number }
  /** A change of this node's client, which others may have made and this one will not be told of. */
  | { readonly kind: 'uncertain'; readonly update: Update }
  /** So much of the cluster has these changes on disk that no minority takes them along when it is lost. */
  | { readonly kind: 'committed'; readonly sequence: number }
  /** Up to this one, what is not committed may be undone by others. */
  | { readonly kind: 'doubtful'; readonly sequence: number };
