import type { Request } from '../../cib/operations/request.js';
import type { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { AttributeUpdate, FailureFilter } from '../clients/attributes/attributes.js';
import type { ControllerRequest } from '../clients/controller/controller.js';
import type { FencingAction, FencingRequest } from '../clients/fencer/fencer.js';
import type { GroupMember, MembershipView } from '../clients/membership/membership.js';
import type { Candidate } from './election.js';
import type { NodeLoad } from './load.js';
import type { Answer, OperationEffect, OperationEvent } from './operations/effects.js';
import type { RequestResult } from './requests.js';
import type { GraphAction, TransitionGraph } from './transition/graph.js';

/** The states of a controller, by the names that `crmadmin` and the log have for them. */
export type ControllerState =
  /** It has not heard of the others yet. */
  | 'S_STARTING'
  /** It waits to be taken in. */
  | 'S_PENDING'
  | 'S_ELECTION'
  /** Another controller coordinates. */
  | 'S_NOT_DC'
  /** The coordinator gathers what nodes know of their resources. */
  | 'S_INTEGRATION'
  /** It writes that to the CIB. */
  | 'S_FINALIZE_JOIN'
  /** The scheduler decides. */
  | 'S_POLICY_ENGINE'
  /** What it decided is done. */
  | 'S_TRANSITION_ENGINE'
  | 'S_IDLE'
  | 'S_STOPPING';

/** What controllers tell each other: all get all of it, in the same order. */
export type ControllerMessage =
  /** Sent by all when the group changes, which is named by its members. */
  | { readonly kind: 'hello'; readonly group: string; readonly candidate: Candidate }
  /** All that a node knows of its resources, as XML, for a coordinator that does not know it. */
  | { readonly kind: 'join'; readonly to: number; readonly history: string }
  /** A remote node enters or leaves maintenance. */
  | { readonly kind: 'maintenance'; readonly node: string; readonly isOn: boolean }
  /** A node is to join again: the coordinator has taken it for down. */
  | { readonly kind: 'invite'; readonly to: number }
  /** These nodes take part from now on. */
  | { readonly kind: 'welcome'; readonly coordinator: string; readonly nodes: readonly number[] }
  /** The coordinator's CIB was replaced: all write again what they know of resources, and say when they have. */
  | { readonly kind: 'recall'; readonly call: number }
  | { readonly kind: 'recalled'; readonly to: number; readonly call: number }
  /** An action for a node. */
  | { readonly kind: 'ask'; readonly to: number; readonly action: GraphAction; readonly key: string }
  /** The end of an action that the CIB does not tell of, for the coordinator. */
  | { readonly kind: 'answer'; readonly to: number; readonly answer: Answer }
  /** A client of the sender asks another node's controller. */
  | { readonly kind: 'request'; readonly to: number; readonly id: number; readonly request: ControllerRequest }
  | { readonly kind: 'response'; readonly to: number; readonly id: number; readonly outcome: RequestResult }
  /** For whoever coordinates: how busy the sender's node is. */
  | { readonly kind: 'load'; readonly load: NodeLoad }
  /** The sender wants to stop: its resources are to be moved away. */
  | { readonly kind: 'leave' }
  /** A node has nothing left to do: it stops, and is expected to be gone. */
  | { readonly kind: 'stop'; readonly node: number };

export type ControllerEvent =
  | { readonly kind: 'view'; readonly view: MembershipView }
  | { readonly kind: 'group'; readonly members: readonly GroupMember[]; readonly left: readonly GroupMember[] }
  | { readonly kind: 'message'; readonly from: number; readonly message: ControllerMessage }
  /** Cluster options, after each change of the configuration. */
  | { readonly kind: 'options'; readonly options: ReadonlyMap<string, string> }
  /** The CIB has changed: a v2 patchset. */
  | { readonly kind: 'cib'; readonly patch: Element }
  /** The status is that of another part of the cluster now, or a tool's. What differs there has not happened here. */
  | { readonly kind: 'cib-replaced' }
  /** The end of a write that wanted to be told of. */
  | { readonly kind: 'written'; readonly id: number; readonly error: CibError | undefined }
  /** The CIB that the scheduler decides on has been read: later changes are not in there. */
  | { readonly kind: 'queried'; readonly id: number }
  | {
      readonly kind: 'scheduled';
      readonly id: number;
      readonly graph: TransitionGraph;
      readonly inputFile: string | undefined;
    }
  /** The scheduler could not be asked, or could not decide. */
  | { readonly kind: 'unscheduled'; readonly id: number; readonly error: CibError }
  /** The end of a fencing action of the transition. */
  | { readonly kind: 'fenced'; readonly id: number; readonly result: FencingAction | CibError }
  /** What the fencer tells everyone. */
  | { readonly kind: 'fencing'; readonly action: FencingAction }
  | { readonly kind: 'fencer-lost' }
  /** On a remote node behind this one, or on this one. */
  | { readonly kind: 'operation'; readonly event: OperationEvent; readonly node?: string | undefined }
  /** A remote node behind this one wants to stop. */
  | { readonly kind: 'remote-leaves'; readonly node: string }
  /** What had been written when `flush` asked is in the CIB, or could not be written. */
  | { readonly kind: 'flushed' }
  /** A client asks, on this node or on a remote one behind it. */
  | {
      readonly kind: 'client';
      readonly id: number;
      readonly request: ControllerRequest;
      readonly remote?: string | undefined;
    }
  /** This node is to stop. */
  | { readonly kind: 'shutdown' };

export type ControllerEffect =
  | { readonly kind: 'send'; readonly message: ControllerMessage }
  /** Change the CIB; its end is told if it has an id. */
  | {
      readonly kind: 'write';
      readonly request: Request;
      readonly id?: number | undefined;
      /** There may be nothing to change, or no quorum to change it. */
      readonly isOptional?: boolean;
    }
  /** Tell when all that has been written is in the CIB. */
  | { readonly kind: 'flush' }
  /** Let the scheduler decide on the CIB as it is when all that was written before is there. */
  | { readonly kind: 'schedule'; readonly id: number }
  | { readonly kind: 'fence'; readonly id: number; readonly request: FencingRequest }
  | { readonly kind: 'attributes'; readonly updates: readonly AttributeUpdate[] }
  | { readonly kind: 'clear-failures'; readonly filter: FailureFilter }
  /** The attributes of a node that is gone go, too. */
  | { readonly kind: 'forget-attributes'; readonly node: string }
  /** The answer to a client. */
  | { readonly kind: 'reply'; readonly id: number; readonly outcome: RequestResult }
  /** End the process. */
  | { readonly kind: 'exit'; readonly status: number }
  | Exclude<OperationEffect, { readonly kind: 'record' | 'erase' | 'answer' }>;

export type Emit = (effect: ControllerEffect) => void;
