import type { ProvisionalChanges } from '../../cib/document/provisional.js';
import type { Request, Version } from '../../cib/operations/request.js';
import type { Custodians } from '../../lib/store/custodians.js';
import type { FencingState, Objection } from './replication/custody.js';
import type { Received, WithoutSecrets } from './replication/events.js';
import type { Provenance, ReplicaDocument, ReplicaState } from './replication/message.js';

export const TICK_MS = 1000;

/** A submitted request. */
export interface Job {
  /** The local client that awaits the reply; `NO_CLIENT` for a change from another node. */
  readonly client: number;
  /** The client's request id. */
  readonly id: number;
  readonly request: Request;
  /** When it was accepted, in Unix milliseconds. It is replicated, so that all nodes get the same result. */
  readonly now: number;
  /** The request replaces the local CIB with the cluster's. Clients cannot set this. */
  readonly isTakeover?: boolean;
  /** The request carries an operator's acceptance of this partition, with this time. Clients cannot set this. */
  readonly accepts?: number;
}

/** The client id of changes that no local client waits for. */
export const NO_CLIENT = -2;

/** An item in a replica's work queue. */
export type Entry =
  /** A change, or a query, which has no sequence number. */
  | {
      readonly kind: 'request';
      readonly job: Job;
      readonly sequence?: number;
      readonly quorate: boolean;
      /** The term allows configuration changes. Otherwise the sender resubmits them later. */
      readonly established: boolean;
      /** Too few disks have stored the term, so configuration changes are provisional. */
      readonly isProvisional?: boolean;
      /** The time of the acceptance that is in force. */
      readonly acceptedAt?: number | undefined;
      /** A member runs the previous release, and all must perform the request as it does. */
      readonly hasPreviousRelease?: boolean;
      /** The request has turned out to be a temporary change. */
      readonly isTemporary?: boolean;
      /** A merge with another partition may undo the change. */
      readonly isDoubtful?: boolean;
    }
  /** Begin a term. Its changes are numbered from `sequence`. */
  | { readonly kind: 'begin'; readonly sequence: number; readonly term: number }
  /** Replace the local CIB with the cluster's. */
  | ({ readonly kind: 'install'; readonly sequence: number; readonly term: number } & Received)
  /** A member of the round has seen the pending trial confirmed. */
  | { readonly kind: 'confirmed' }
  /** The CIB has no set of secrets after the round, so each node's files count. */
  | { readonly kind: 'discard-secrets'; readonly files: WithoutSecrets }
  /** Store the custodians, before any later entry. */
  | { readonly kind: 'custodians'; readonly custodians: Custodians }
  /** Report the document's current version and digest. */
  | { readonly kind: 'describe' }
  /** Serialise the current document for peers. */
  | { readonly kind: 'capture'; readonly sequence: number };

export type RequestEntry = Extract<Entry, { kind: 'request' }>;

/** The partition has quorum, but a merge could undo its changes: those up to `sequence`, and all provisional ones. */
export interface Contested extends Omit<Objection, 'absent'> {
  readonly kind: 'contested';
  readonly sequence: number;
  /** The names of the nodes whose CIB could win. */
  readonly absent: readonly string[];
}

/** An event from the ordering. */
export type Ordered =
  | Contested
  /** The next change of the configuration is final. */
  | { readonly kind: 'established' }
  | { readonly kind: 'entry'; readonly entry: Entry }
  /** The changes up to `sequence` survive the loss of any minority of nodes. */
  | { readonly kind: 'committed'; readonly sequence: number }
  /** Another partition may undo the uncommitted changes up to `sequence`. */
  | { readonly kind: 'doubtful'; readonly sequence: number }
  /** It is unknown whether other nodes performed this change. */
  | { readonly kind: 'uncertain'; readonly job: Job };

/** A summary of the local document, for comparison with peers. */
export interface DocumentState {
  readonly version: Version;
  readonly digest: string;
  /** The sequence number of the last change. */
  readonly sequence: number;
  /** The term in which the configuration was last changed. */
  readonly configurationTerm: number;
  /** The epoch without provisional changes. */
  readonly quorateEpoch: number;
  readonly usedAcceptance: ReplicaState['usedAcceptance'];
  /** A change awaits confirmation. */
  readonly hasTrial: boolean;
  /** Identifies the other leases. */
  readonly leases: string;
  readonly hasTickets: boolean;
  readonly provenance: Provenance;
  /** The id of the set of secrets; empty if there is none. */
  readonly secretSet: string;
}

/** Names of nodes, as one daemon sees them. */
export interface Peers {
  readonly self: string;
  /** Members of the cluster layer. */
  readonly present: readonly string[];
  /** The members whose daemon is excluded because it does not respond. */
  readonly silent: readonly string[];
}

/** The names of the configured nodes, by whether their CIB managers take part. */
export interface Replicas {
  readonly present: readonly string[];
  readonly absent: readonly string[];
}

/** Gives changes the total order in which every replica performs them: the process group's message order. */
export interface Ordering {
  submit(job: Job): void;
  /** The journal is on disk up to `sequence`. */
  stored(sequence: number): void;
  described(state: DocumentState): void;
  captured(sequence: number, document: ReplicaDocument): void;
  noteFencing(state: FencingState): void;
  /** Absent nodes keep this partition from establishing a term, or would if it had quorum. */
  readonly hasObjection: boolean;
  /** Why users' changes are provisional in spite of quorum, if they are. */
  readonly provisional: ProvisionalChanges | undefined;
  readonly isEstablished: boolean;
  /** Changes of the configuration are postponed for the CIB managers of other members. */
  readonly postponesChanges: boolean;
  /** The local jobs that have not been delivered yet. */
  readonly undelivered: readonly Job[];
  /** As the leader has announced it. */
  readonly hasQuorum: boolean;
  /** The time of this partition's acceptance, if it has one. */
  readonly acceptedAt: number | undefined;
  /** A second has passed. */
  tick(): void;
  /** This daemon is about to stop. It resolves within a few ticks, when the peers no longer need it. */
  leave(): Promise<void>;
  /** Whether the CIB manager of a node is in the cluster. */
  hasReplica(node: string): boolean;
  /** This node's name. */
  readonly node: string;
  /** Whether this node is the leader. */
  readonly leads: boolean;
  /** The cluster layer delivers nothing, so no peer or disk can be blamed for a delay. */
  readonly isStalled: boolean;
  /** Undefined if the daemon is not synchronised. */
  readonly peers: Peers | undefined;
  /** Undefined if the daemon is not synchronised, or has not read the node list. */
  readonly replicas: Replicas | undefined;
}

/** Creates an ordering that continues from this sequence number and term. */
export type OpenOrdering = (
  sequence: number,
  term: number,
  emit: (ordered: Ordered) => void,
  custodians?: Custodians,
) => Ordering;
