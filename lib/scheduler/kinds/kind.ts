import type { Action } from '../../../cib/cluster/model/action.js';
import type { Colocation, Location } from '../../../cib/cluster/model/constraint.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import type { Role } from '../../../cib/cluster/model/role.js';
import type { Walk } from '../assignment/colocation/walk.js';
import type { ScoreTable } from '../assignment/score-table.js';

/** The scheduling methods of a resource kind (Pacemaker's `pcmk__assignment_methods_t`). */
export interface Kind<R extends Resource = Resource>
  extends AssignmentMethods<R>,
    ActionMethods<R>,
    OrderingMethods<R>,
    GraphMethods<R> {}

/** The methods that `attachKinds` attached to the resource. */
export const kindOf = (resource: Resource): Kind => resource.scheduling as Kind;

/** How scores propagate along colocations. */
export interface ColocatedScoreOptions {
  /** Follow the source's primaries instead of its dependents. */
  readonly thisWith?: boolean;
  /** Do not let a node's score become negative. */
  readonly nonNegative?: boolean;
  /** Roll back a step that would leave no node available. */
  readonly active?: boolean;
  readonly walk: Walk;
}

/** Methods for the assignment pass. */
export interface AssignmentMethods<R extends Resource = Resource> {
  /**
   * Assigns the resource and its descendants.
   * @param preferred taken if no other node is better
   * @param stopIfFail whether to stop the resource if no node is available; if false, the caller may retry
   * @returns the node of a primitive, or of a group's first member
   */
  assign(resource: R, preferred: Node | undefined, stopIfFail: boolean): Node | undefined;
  /** Adds implicit colocations. */
  colocateParts(resource: R): void;
  applyLocation(resource: R, location: Location): void;
  /** Applies `shutdown-lock`. */
  lockToNode(resource: R): void;
  nextRole(resource: R): Role;

  /**
   * Applies a colocation to the dependent's node scores or promotion priority.
   * @returns the change in priority
   */
  applyAsDependent(dependent: R, primary: Resource, colocation: Colocation): number;
  /** Like `applyAsDependent`, dispatched on the primary's kind. */
  applyAsPrimary(dependent: Resource, primary: R, colocation: Colocation): number;
  /** Collects the colocations with this primary that affect `origin`, which is the resource or a descendant. */
  collectWithThis(resource: R, origin: Resource, list: Colocation[]): void;
  /** Like `collectWithThis`, for colocations in which the resource is the dependent. */
  collectThisWith(resource: R, origin: Resource, list: Colocation[]): void;
  /**
   * Adds the node scores of the source and its colocated resources to the target's scores.
   * @param scores the target's scores; if undefined, the source itself is the target
   * @returns the updated scores, or `scores` if nothing was added
   */
  addScores(
    source: R,
    target: Resource | undefined,
    scores: ScoreTable | undefined,
    colocation: Colocation | undefined,
    factor: number,
    options: ColocatedScoreOptions,
  ): ScoreTable | undefined;

  /** Collects the resources that must run on the same node. */
  collectTogether(resource: R, origin: Resource, found: Set<Resource>): void;
  /** Adds its utilization to a sum, except for resources that are assigned or counted separately. */
  addUtilization(resource: R, origin: Resource, all: ReadonlySet<Resource>, sum: Map<string, number>): void;
}

/** Methods for the action pass. */
export interface ActionMethods<R extends Resource = Resource> {
  /** Creates the actions of the resource and its descendants. */
  createActions(resource: R): void;
  /** Schedules a probe if its state on the node is unknown. Returns whether one was created. */
  probe(resource: R, node: Node): boolean;
}

/** Bit flags for the actions of an ordering that have changed. */
export const Changed = { none: 0, first: 1 << 0, second: 1 << 1 } as const;

/** The arguments for propagating an ordering to a resource's descendants. */
export interface Update {
  /** The ordering is limited to a node. */
  readonly node: Node | undefined;
  /** The first action's `ActionFlag` bits. */
  readonly flags: number;
  /** The `ActionFlag` bits to consider. */
  readonly filter: number;
  /** One `OrderingFlag`. */
  readonly type: number;
}

/** Methods for the ordering pass. */
export interface OrderingMethods<R extends Resource = Resource> {
  /** Adds implicit orderings. */
  orderParts(resource: R): void;
  /** An action's effective `ActionFlag` bits, derived from the descendants' actions. */
  flagsOf(action: Action, node: Node | undefined): number;
  /** Like `flagsOf`, for an ordering with an action on the given node. */
  flagsFor(action: Action, node: Node | undefined): number;
  /** The node that orderings use for the action. */
  orderedNode(action: Action): Node | undefined;
  /**
   * Applies an ordering to an action of the resource and to those of its descendants.
   * @returns a set of `Changed`
   */
  update(first: Action, then: Action, update: Update): number;
}

/** Methods for the graph pass. */
export interface GraphMethods<R extends Resource = Resource> {
  /** Visits the resource and its descendants in the order in which their actions enter the graph. */
  addActions(resource: R, add: (resource: Resource) => void): void;
  /** Sets the `CRM_meta_*` attributes for actions of the resource and its descendants. */
  addMeta(resource: R, set: (name: string, value: string) => void): void;
  /** The resource's primitives, in the order in which the summary lists them. */
  listed(resource: R): Iterable<Resource>;
}
