import type { Element } from '../../xml/element.js';
import type { OperationConfig } from '../operations/config.js';
import type { Action } from './action.js';
import type { Candidates } from './candidates.js';
import type { Cluster } from './cluster.js';
import type { Colocation, Location, TicketConstraint } from './constraint.js';
import type { Node } from './node.js';
import type { Role } from './role.js';

export type MultipleActive = 'stop_start' | 'stop_only' | 'block' | 'stop_unexpected';

/** What must hold before a resource may be started or recovered. */
export type Requires = 'nothing' | 'quorum' | 'fencing' | 'unfencing';

/** What all kinds of resource have in common. */
export interface ResourceBase {
  readonly cluster: Cluster;
  /** Includes `:N` for a clone instance. */
  readonly id: string;
  /** Name in the operation history, where it is not the id: without `:N` for active instances of anonymous clones. */
  historyId: string | undefined;
  /** Configuration, template expanded; instances of a clone share it. Never to be changed. */
  readonly xml: Element;
  /** The configuration before template expansion. */
  readonly originalXml: Element;
  /** The `operations` element, template expanded. */
  readonly operations: Element | undefined;
  /** The parsed `operations`, built lazily. */
  configured: readonly OperationConfig[] | undefined;
  readonly parent: Resource | undefined;
  readonly children: Resource[];
  readonly meta: Map<string, string>;
  readonly utilization: Map<string, string>;
  /** Parameters by node name ('' for no node), since rules may make them differ. */
  readonly parameterCache: Map<string, ReadonlyMap<string, string>>;

  // Settings
  priority: number;
  stickiness: number;
  failureTimeoutMs: number;
  migrationThreshold: number;
  remoteReconnectMs: number;
  multipleActive: MultipleActive;
  requires: Requires;
  managed: boolean;
  /** Unlike `managed`, neither a block nor its node's maintenance mode affects it. */
  isConfiguredManaged: boolean;
  maintenance: boolean;
  critical: boolean;
  notify: boolean;
  /** Not an instance of an anonymous clone. */
  unique: boolean;
  promotable: boolean;
  migratable: boolean;
  exclusiveProbes: boolean;
  remoteNestingAllowed: boolean;

  // Current state
  blocked: boolean;
  failed: boolean;
  failureIgnored: boolean;
  /** Active, but no longer configured. */
  removed: boolean;
  /** It stops for its deletion, so nothing depends on it any more. Set by the scheduler. */
  leaving: boolean;
  /** Removed, and had a container. */
  removedContained: boolean;
  startPending: boolean;
  /** Active on several nodes, and only the unexpected instances must stop. */
  stopUnexpected: boolean;
  stopIfFailed: boolean;
  /** Its stop has failed, and it was not known to be demoted. */
  mayBePromoted: boolean;
  fenceDevice: boolean;
  isRemoteConnection: boolean;
  isReplicaContainer: boolean;
  role: Role;
  activeNodes: Node[];
  /** Nodes where the history shows its state. */
  readonly probed: Map<Node, Node>;
  pendingAction: string | undefined;
  pendingNode: Node | undefined;
  lockNode: Node | undefined;
  /** Seconds since 1970 at which the shutdown lock began. */
  lockTime: number;
  migrationSource: Node | undefined;
  /** The source of a migration that was under way and cannot continue, if it is still active there. */
  abandonedSource: Node | undefined;
  migrationTarget: Node | undefined;
  /** Nodes that need a stop although the resource does not count as active there. */
  readonly danglingMigrationSources: Node[];
  /** The resource that launches this one: a guest's container, or the one that `container` names. */
  container: Resource | undefined;
  readonly contained: Resource[];

  // Placement
  candidates: Candidates;
  /** A location or a ticket forbids this primitive to keep its role on a node where it is active. */
  banned: boolean;
  nextRole: Role;
  assigned: Node | undefined;
  /** The node's score when it was assigned. */
  assignedScore: number;
  unassigned: boolean;
  assigning: boolean;
  updatingCandidates: boolean;
  promotionPriority: number;
  readonly locations: Location[];
  readonly tickets: TicketConstraint[];
  /** Colocations of this resource with others, and of others with it. */
  readonly thisWithColocations: Colocation[];
  readonly withThisColocations: Colocation[];

  // Actions
  /** The scheduler's methods for this kind. Only the scheduler sets this and knows its type. */
  scheduling: unknown;
  /** Oldest first. */
  readonly actions: Action[];
  /** The actions by `TASK`, or by `TASK_INTERVAL` if recurring. */
  readonly actionsByTask: Map<string, Action[]>;
  /** Incremented whenever this resource or a descendant gains an action, or an action's flags change. */
  actionChanges: number;
  restarting: boolean;
  reload: boolean;
  /** With safeguards: the action that a changed parameter needs. Unlike `reload`, a stop does not cancel it. */
  parameterChange: 'restart' | 'reload' | undefined;
  visited: boolean;
}

export interface Primitive extends ResourceBase {
  readonly kind: 'primitive';
  readonly agent: { readonly class: string; readonly provider: string | undefined; readonly type: string };
}

export interface Group extends ResourceBase {
  readonly kind: 'group';
  /** Members start and stop in order. */
  ordered: boolean;
  /** Members run together. */
  colocated: boolean;
  /** Its leaving members, while the scheduler has taken them out of `children`. */
  detached: readonly Resource[];
}

export interface Clone extends ResourceBase {
  readonly kind: 'clone';
  cloneMax: number;
  cloneNodeMax: number;
  promotedMax: number;
  promotedNodeMax: number;
  promotedInstances: number;
  ordered: boolean;
  interleave: boolean;
  /** The number of instances created, including removed ones. */
  totalClones: number;
  /** Promotion scores have been added to the scores of nodes. */
  promotionAdded: boolean;
  /** Colocations have been added to the priorities of promotion. */
  promotionConstrained: boolean;
  /** By task (start, stop, promote, demote), if notifications are enabled. */
  readonly notifications: Map<string, Notification>;
  /** The element of the cloned primitive or group. */
  childXml: Element;
}

/** One replica of a bundle: the resources that are made for it. */
export interface Replica {
  readonly offset: number;
  ipAddress: string | undefined;
  child: Resource | undefined;
  container: Resource;
  ip: Resource | undefined;
  remote: Resource | undefined;
  /** The replica's guest node. */
  node: Node | undefined;
}

export interface Bundle extends ResourceBase {
  readonly kind: 'bundle';
  engine: 'docker' | 'podman';
  image: string | undefined;
  readonly replicas: Replica[];
  replicaCount: number;
  replicasPerHost: number;
  promotedMax: number;
  /** The clone made of the bundled primitive. */
  child: Clone | undefined;
}

export type Resource = Primitive | Group | Clone | Bundle;

/** The pseudo-actions that surround the notifications for one clone action. */
export interface Notification {
  /** The notified action: start, stop, promote or demote. */
  readonly task: string;
  /** The start and completion of the pre-notifications. */
  readonly pre: Action | undefined;
  readonly preDone: Action | undefined;
  /** The start and completion of the post-notifications. */
  readonly post: Action | undefined;
  readonly postDone: Action | undefined;
}
