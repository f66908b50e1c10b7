import type { Action } from '../../../cib/cluster/model/action.js';
import type { Colocation, Location } from '../../../cib/cluster/model/constraint.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import type { Role } from '../../../cib/cluster/model/role.js';
import type { ScoreTable } from '../assignment/score-table.js';

/** What the passes of the scheduler ask of a kind of resource (Pacemaker's `pcmk__assignment_methods_t`). */
export interface Kind<R extends Resource = Resource>
  extends AssignmentMethods<R>,
    ActionMethods<R>,
    OrderingMethods<R>,
    GraphMethods<R> {}

/** What the kind of a resource does in each pass, as `giveKinds` has hung it on the resource. */
export const kindOf = (resource: Resource): Kind => resource.scheduling as Kind;

/** How scores are taken along colocations, from one resource to the next. */
export interface ColocatedScoreOptions {
  /** Follow what the source is colocated with, rather than what is colocated with it. */
  readonly thisWith?: boolean;
  /** A node that would go below zero by this is left as it was. */
  readonly nonNegative?: boolean;
  /** Give up what would leave no node available. */
  readonly active?: boolean;
}

/** What the placement asks of a kind of resource. */
export interface AssignmentMethods<R extends Resource = Resource> {
  /**
   * Choose nodes for the resource and all inside it.
   * @param preferred taken if no other node is better
   * @param stopIfFail if there is no node, the resource is to be stopped; otherwise this can be tried again
   * @returns the node, of a primitive (or, of a group, its first member)
   */
  assign(resource: R, preferred: Node | undefined, stopIfFail: boolean): Node | undefined;
  /** Colocations that follow from what the resource is, between it or parts of it and others. */
  colocateParts(resource: R): void;
  applyLocation(resource: R, location: Location): void;
  /** Keep it to a node that shuts down, if it is locked to that. */
  lockToNode(resource: R): void;
  /** Role it will have. */
  nextRole(resource: R): Role;

  /**
   * As the dependent: take a colocation's effect on node scores, or on the priority of promotion.
   * @returns what was added to the priority
   */
  applyAsDependent(dependent: R, primary: Resource, colocation: Colocation): number;
  /** The same, as the primary, of a primitive that depends on it. */
  applyAsPrimary(dependent: Resource, primary: R, colocation: Colocation): number;
  /** Add to a list the colocations with the resource that bear on the origin: itself or a part of it. */
  collectWithThis(resource: R, origin: Resource, list: Colocation[]): void;
  /** Likewise those of the resource with others. */
  collectThisWith(resource: R, origin: Resource, list: Colocation[]): void;
  /**
   * Add the scores of the source, and of all that is colocated with it, to those of the target.
   * @param scores those of the target; without them the source is the target
   * @returns the sums, or the scores as they were
   */
  addScores(
    source: R,
    target: Resource | undefined,
    scores: ScoreTable | undefined,
    colocation: Colocation | undefined,
    factor: number,
    follow: ColocatedScoreOptions,
  ): ScoreTable | undefined;

  /** Add to the set all that must run where the resource does. */
  collectTogether(resource: R, origin: Resource, found: Set<Resource>): void;
  /** Add what it needs of a node to a sum, but for what is assigned or summed on its own. */
  addUtilization(resource: R, origin: Resource, all: ReadonlySet<Resource>, sum: Map<string, number>): void;
}

/** What the making of actions asks of a kind of resource. */
export interface ActionMethods<R extends Resource = Resource> {
  /** Make the actions that bring the resource, with all inside it, where it was assigned. */
  createActions(resource: R): void;
  /** Find out whether it is active on a node, if that is not known. Whether any probe was made. */
  probe(resource: R, node: Node): boolean;
}

/** Which action of a relation changed, the first or the one that comes then; combined by `|`. */
export const Changed = { none: 0, first: 1 << 0, second: 1 << 1 } as const;

/** What an ordering asks for when it is carried over to the actions of what is inside a resource. */
export interface Update {
  /** The ordering is limited to a node. */
  readonly node: Node | undefined;
  /** What holds of the first action: a set of `ActionFlag`. */
  readonly flags: number;
  /** Which of these are looked at. */
  readonly filter: number;
  /** The kind of relation: one of `Relation`. */
  readonly type: number;
}

/** What the ordering of actions asks of a kind of resource. */
export interface OrderingMethods<R extends Resource = Resource> {
  /** Orderings that follow from what the resource is. */
  orderParts(resource: R): void;
  /** What holds of an action of the resource, by those of what is inside it: a set of `ActionFlag`. */
  flagsOf(action: Action, node: Node | undefined): number;
  /** The same, for an action that it is ordered with, which bears on the node. */
  flagsFor(action: Action, node: Node | undefined): number;
  /** The node that an action of the resource bears on in orderings. */
  orderedNode(action: Action): Node | undefined;
  /**
   * Let an ordering have its effect on an action of the resource and those of what is inside it.
   * @returns a set of `Changed`
   */
  update(first: Action, then: Action, update: Update): number;
}

/** What the making of the transition asks of a kind of resource. */
export interface GraphMethods<R extends Resource = Resource> {
  /** Hand over the resource, and all inside it, in the order in which their actions come into the transition. */
  addActions(resource: R, add: (resource: Resource) => void): void;
  /** Meta-attributes that actions of the resource, and of all inside it, carry: names as in the transition. */
  addMeta(resource: R, set: (name: string, value: string) => void): void;
  /** Primitives inside it, in the order in which the summary lists them. */
  listed(resource: R): Iterable<Resource>;
}
