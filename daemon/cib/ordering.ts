import type { Request, Version } from '../../cib/operations/request.js';
import { PROTOCOL_VERSIONS } from '../../lib/os/versions.js';
import type { ReplicaDocument } from './replication/message.js';

export const TICK_MS = 1000;

/** A request on its way to being performed. */
export interface Job {
  /** Client that waits for the reply, on this node; `NOBODY` here if the change comes from another. */
  readonly client: number;
  /** The client's number for it. */
  readonly id: number;
  readonly request: Request;
  /** When it was accepted, in milliseconds since 1970-01-01 UTC: part of the request, so that it does the same everywhere. */
  readonly now: number;
  /** A daemon takes back a change that was not confirmed. No client can ask for it. */
  readonly rollback?: boolean;
  /** It takes over the cluster's document. No client can ask for that either. */
  readonly isTakeover?: boolean;
}

/** Client of changes that nobody on this node waits for. */
export const NOBODY = -2;

/** What a replica does, one after the other. */
export type Entry =
  /** A change, or what only looks: that has no number. */
  | {
      readonly kind: 'request';
      readonly job: Job;
      readonly sequence?: number;
      readonly quorate: boolean;
      /** The configuration may be changed now; otherwise who asked for it asks again. */
      readonly established: boolean;
      /** The term is not established for want of disks: the configuration is changed, but provisionally. */
      readonly isProvisional?: boolean;
      /** Others may undo it. */
      readonly isDoubtful?: boolean;
    }
  /** A term begins, in which changes are numbered from here on. */
  | { readonly kind: 'begin'; readonly sequence: number; readonly term: number }
  /** Take the cluster's document in the place of one's own. */
  | {
      readonly kind: 'install';
      readonly document: ReplicaDocument;
      readonly sequence: number;
      readonly term: number;
    }
  /** Say what the document is like now. */
  | { readonly kind: 'describe' }
  /** Give the document as it is now. */
  | { readonly kind: 'capture'; readonly sequence: number };

/** What an ordering tells the daemon. */
export type Ordered =
  | { readonly kind: 'entry'; readonly entry: Entry }
  /** No minority that is lost takes these changes along. */
  | { readonly kind: 'committed'; readonly sequence: number }
  /** Up to this one, what is not committed may be undone by others. */
  | { readonly kind: 'doubtful'; readonly sequence: number }
  /** Others may have made this change, or may not. */
  | { readonly kind: 'uncertain'; readonly job: Job };

/** The document at hand, compared with those of others. */
export interface DocumentState {
  readonly version: Version;
  readonly digest: string;
  /** Of the last change. */
  readonly sequence: number;
  /** The term in which the configuration was last changed. */
  readonly configurationTerm: number;
  /** The epoch without provisional changes. */
  readonly quorateEpoch: number;
  /** A change awaits confirmation. */
  readonly hasTrial: boolean;
}

/** Names of nodes, as one daemon sees them. */
export interface Peers {
  readonly self: string;
  /** Members of the cluster layer. */
  readonly present: readonly string[];
  /** Those whose daemon is excluded because it does not respond. */
  readonly silent: readonly string[];
}

/**
 * Puts changes into the one order in which every replica performs them. Alone, that is the order in
 * which they come in; in a cluster it is the group's.
 */
export interface Ordering {
  /** Give a change its place. */
  submit(job: Job): void;
  /** The journal is on disk up to `sequence`. */
  stored(sequence: number): void;
  described(state: DocumentState): void;
  captured(sequence: number, document: ReplicaDocument): void;
  /** A second has passed. */
  tick(): void;
  /** This daemon is about to stop. */
  leave(): void;
  /** Does this node act where one must act for all? */
  readonly leads: boolean;
  /** The protocol version that all replicas speak. */
  readonly protocol: number;
  /** A change of the configuration that is too early would be so for as long as some disk has failed. */
  readonly refusesChanges?: boolean;
  /** The cluster layer delivers nothing, so no peer or disk can be blamed for a delay. */
  readonly isStalled?: boolean;
  /** Absent for a daemon that is alone, or not synchronised. */
  readonly peers?: Peers | undefined;
}

/** Makes the ordering of a daemon whose last change has this number and was made in this term. */
export type OpenOrdering = (sequence: number, term: number, tell: (ordered: Ordered) => void) => Ordering;

/** What holds for requests that nobody else performs. */
export const ALONE = { quorate: true, established: true } as const;

/** The order of a daemon that is alone. */
export const localOrdering: OpenOrdering = (after, _term, tell) => {
  let sequence = after;
  return {
    leads: true,
    protocol: PROTOCOL_VERSIONS.max,
    submit: (job) => tell({ kind: 'entry', entry: { kind: 'request', job, sequence: ++sequence, ...ALONE } }),
    stored: (upTo) => tell({ kind: 'committed', sequence: upTo }),
    described() {},
    captured() {},
    tick() {},
    leave() {},
  };
};
