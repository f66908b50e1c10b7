import type { Candidate, Probe } from './node.js';
import type { Resource } from './resource.js';
import type { Role } from './role.js';

export interface Location {
  /** For a rule, the rule's id, as in Pacemaker. */
  readonly id: string;
  /** The id of the constraint that has or refers to that rule. */
  readonly constraint: string | undefined;
  readonly resource: Resource;
  /** The role that it applies to; `Role.unknown` for all roles. */
  readonly role: Role;
  readonly probe: Probe;
  /** Nodes and the score each gets. */
  readonly nodes: Candidate[];
}

export interface Colocation {
  readonly id: string;
  /** Node attribute that must be equal; `#uname` by default. */
  readonly attribute: string;
  readonly dependent: Resource;
  readonly primary: Resource;
  readonly dependentRole: Role;
  readonly primaryRole: Role;
  readonly score: number;
  /** The dependent's preferences and failures count for the primary. */
  readonly influence: boolean;
  /** They do not even count while the primary is stopped. */
  isOneWay?: true;
  readonly explicit: boolean;
}

export interface Ticket {
  readonly id: string;
  granted: boolean;
  standby: boolean;
  /** Seconds since 1970; -1 if never. */
  lastGranted: number;
  readonly attributes: Map<string, string>;
}

export interface TicketConstraint {
  readonly id: string;
  readonly ticket: Ticket;
  readonly resource: Resource;
  readonly role: Role;
  readonly lossPolicy: 'stop' | 'demote' | 'fence' | 'freeze';
}

export interface Tag {
  readonly id: string;
  readonly members: readonly string[];
}
