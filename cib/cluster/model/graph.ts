import type { Destination } from '../../document/destinations.js';
import type { ReprobeRecord } from '../../document/reprobes.js';
import type { Action } from './action.js';
import type { OperationInFlight } from './cluster.js';
import type { Role } from './role.js';

/** A transition graph. */
export interface Graph {
  readonly synapses: Synapse[];
  /** The actions that are left out until an operation in flight has ended. */
  readonly waiting?: ReadonlyMap<Action, OperationInFlight>;
  /** What the DC is to record in the status section. Undefined if that has no destinations, and needs none. */
  readonly destinations?: readonly Destination[] | undefined;
  /** The same for the record of what is unmanaged, and of the probes that follow. */
  readonly reprobes?: ReprobeRecord | undefined;
}

/** An action that can be done when all its inputs are done. */
export interface Synapse {
  readonly id: number;
  /** After a failure, only synapses with a priority of at least INFINITY continue. */
  readonly priority: number;
  readonly action: Action;
  readonly inputs: readonly Action[];
}

/** What happens to a node or to a resource in the transition: a line of the summary. */
export type TransitionChange = NodeChange | ResourceChange;

export interface NodeChange {
  readonly kind: 'node';
  /** E.g. `Fence (reboot)`. */
  readonly task: string;
  /** The node's name, with its container if it is a guest node. */
  readonly node: string | undefined;
  readonly reason: string | undefined;
}

export interface ResourceChange {
  readonly kind: 'resource';
  readonly change: Verb;
  readonly resource: string;
  /** Node where it is now, and where it will be. */
  readonly origin: string | undefined;
  readonly destination: string | undefined;
  readonly role: Role;
  readonly nextRole: Role;
  readonly reason: string | undefined;
  /** The change is required but unrunnable. */
  readonly blocked: boolean;
}

export type Verb =
  'Start' | 'Stop' | 'Move' | 'Migrate' | 'Restart' | 'Recover' | 'Reload' | 'Promote' | 'Demote' | 'Re-promote';

/** Matches the task of a node's change that is a fencing, and not an unfencing. */
export const FENCING_TASK = /^Fence \((?!on\))/;
