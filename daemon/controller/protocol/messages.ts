import type { ControllerRequest } from '../../../lib/clients/controller/controller.js';
import type { FencingAction } from '../../../lib/clients/fencer/fencer.js';
import type { RequestResult } from '../clients/requests.js';
import type { Candidate } from '../election/election.js';
import type { NodeLoad } from '../nodes/load.js';
import type { MigrationObsolete, UnrecordedResult } from '../operations/effects.js';
import type { GraphAction } from '../transition/graph.js';

/** The messages that only the DC sends. */
export type DcOrder =
  /** `nodes` must update their resource history in the CIB; those in `rewrite` replace all of it. */
  | {
      readonly kind: 'sync';
      readonly round: number;
      readonly nodes: readonly number[];
      readonly rewrite: readonly number[];
      /** Ids of recent fencing actions that the DC has accounted for; a slow fencer may still report them. */
      readonly fencings: readonly string[];
    }
  /**
   * Join acknowledgement: the CIB lists these nodes as members. With an empty list it is the DC's heartbeat. With
   * `isIdle` it announces that the DC became idle or busy.
   */
  | { readonly kind: 'welcome'; readonly nodes: readonly number[]; readonly isIdle?: boolean | undefined }
  /** Execute an action; the key pairs the result with it. */
  | { readonly kind: 'ask'; readonly to: number; readonly action: GraphAction; readonly key: string }
  /** A remote node enters or leaves maintenance mode. */
  | { readonly kind: 'maintenance'; readonly node: string; readonly isOn: boolean }
  /** The node's resources have stopped: it may shut down. */
  | { readonly kind: 'stop'; readonly node: number };

/** Sent by every controller when an election begins. */
export interface Hello {
  readonly kind: 'hello';
  /** Identifies the group's membership (`groupName`). */
  readonly group: string;
  readonly candidate: Candidate;
  /** Set when the message is resent after `election-timeout`: the election ends without these nodes. */
  readonly silent?: readonly number[] | undefined;
}

/** Reply to `sync`: the sender's history is in the CIB, and it takes orders from now on. */
export interface Synced {
  readonly kind: 'synced';
  readonly term: string;
  readonly round: number;
  /** The sender's start state, as a value of the node attribute, if the CIB has refused it. */
  readonly standby?: string | undefined;
}

/** Controller messages reach all controllers, in the same order. */
export type ControllerMessage =
  | (DcOrder & { readonly term: string })
  | Hello
  /** Calls an election, because the DC has resigned, is being fenced, or does not respond. */
  | { readonly kind: 'elect' }
  | Synced
  /**
   * A fencing result, forwarded for controllers whose own fencer did not report it. A result without a boot id is
   * accepted only from the DC.
   */
  | { readonly kind: 'fenced'; readonly term: string; readonly action: FencingAction }
  /** The sender's history in the CIB may be incomplete, or its start state has been stored: it asks for a `sync`. */
  | { readonly kind: 'rejoin' }
  /** The result of an action that leaves no history entry. Its transition key names the term. */
  | { readonly kind: 'answer'; readonly answer: UnrecordedResult }
  /** The sender exits. `isClean`: it leaves no managed resource running. */
  | { readonly kind: 'exiting'; readonly isClean: boolean }
  /** A remote node's state, sent by the node that hosts its connection. */
  | {
      readonly kind: 'remote-state';
      readonly node: string;
      readonly state: 'connecting' | 'member' | 'lost';
      /** The remote daemon has restarted, so no operation of an earlier connection is still running. */
      readonly hasRestarted?: boolean | undefined;
    }
  /** Drops the history entries of a resource's finished migrations to `target`. */
  | MigrationObsolete
  /** A client request, forwarded to another node's controller. */
  | { readonly kind: 'request'; readonly to: number; readonly id: number; readonly request: ControllerRequest }
  | { readonly kind: 'response'; readonly to: number; readonly id: number; readonly outcome: RequestResult }
  /** How busy the sender's node is. */
  | { readonly kind: 'load'; readonly load: NodeLoad };
