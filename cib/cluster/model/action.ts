import type { Element } from '../../xml/element.js';
import type { OperationInFlight } from './cluster.js';
import type { Node } from './node.js';
import type { Resource } from './resource.js';
import type { Role } from './role.js';

export type OnFail =
  | 'ignore'
  | 'demote'
  | 'restart'
  | 'reset-remote'
  | 'restart-container'
  | 'ban'
  | 'block'
  | 'stop'
  | 'standby'
  | 'fence';

/** A bit mask, because orderings test several flags at once. */
export const ActionFlag = {
  /** No agent is run. */
  pseudo: 1 << 0,
  runnable: 1 << 1,
  /** The action does not have to run. */
  optional: 1 << 2,
  alwaysInGraph: 1 << 3,
  /** Can be a part of a live migration. */
  migratable: 1 << 4,
  /** A stop that ends a migration whose other half failed. */
  migrationAbort: 1 << 5,
  /** An active recurring monitor that must be run again. */
  reschedule: 1 << 6,
  /** Required only because it is running, so it needs no restart. */
  onlyBegun: 1 << 7,
} as const;

/** An operation, or a pseudo-action that other actions wait for. */
export class Action {
  /** A set of `ActionFlag`. A plain field, because reads are hot. Change it with `add` and `clear`. */
  readonly flags: number;
  /** Cached summary of the flags of a clone's instances, and the `actionChanges` value for which it is valid. */
  flagsOfAll = 0;
  flagsOfAllAt = -1;
  /** The same cache for each node. */
  flagsOnNode: Map<Node, number> | undefined;
  flagsOnNodeAt = -1;
  /** The action name, such as start or notify. */
  task: string;
  node: Node | undefined;
  /** The operation that a cancel action cancels. */
  cancelTask: string | undefined;
  /** The DC can execute it on behalf of the node. */
  readonly onDc: boolean;
  attributesEvaluated = false;
  inGraph = false;
  /** On the current path of the cycle search. */
  visited = false;
  inputsMerged = false;
  /** A probe on a remote node that uses the connection before it moves. */
  precedesConnectionMove = false;
  /** The operation in flight that it stands for. */
  begun: OperationInFlight | undefined = undefined;

  /** Its `op` element. */
  config: Element | undefined;
  needs: 'nothing' | 'quorum' | 'fencing' = 'nothing';
  onFail: OnFail = 'ignore';
  failRole: Role = 0;
  priority = 0;
  /** Why it is needed, or why it cannot be done. */
  reason: string | undefined;
  /** Meta-attributes; shared by many actions until one of them sets its own, by `setMeta`. */
  meta: ReadonlyMap<string, string> = NO_PAIRS;
  private ownMeta: Map<string, string> | undefined;
  /** Notification variables about the clone's instances. They override `meta`. */
  notifyMeta: ReadonlyMap<string, string> = NO_PAIRS;
  /** Parameters of this action alone. */
  extra: ReadonlyMap<string, string> = NO_PAIRS;

  /** Predecessors and successors, oldest relation first. Pacemaker's lists are in the reverse order. */
  before: RelatedAction[] = [];
  readonly after: RelatedAction[] = [];
  /** The combined ordering flags for each successor. Built only when there are many successors. */
  afterFlags: Map<Action, number> | undefined;
  /** For a `minRunnable` ordering: the required and the actual number of runnable predecessors. */
  requiredRunnableBefore = 0;
  runnableBefore = 0;

  /**
   * @param id counts up from 1; creation order breaks ties
   * @param key `RESOURCE_TASK_INTERVAL`, or a similar key for an action without a resource
   */
  constructor(
    readonly id: number,
    readonly resource: Resource | undefined,
    readonly key: string,
    task: string,
    readonly intervalMs: number,
    node: Node | undefined,
    flags: number,
  ) {
    this.task = task;
    this.node = node;
    this.flags = flags;
    this.noteChange();
    this.onDc = task === 'lrm_delete';
  }

  add(flags: number): void {
    this.change(this.flags | flags);
  }

  clear(flags: number): void {
    this.change(this.flags & ~flags);
  }

  private change(flags: number): void {
    if (flags === this.flags) return;
    (this as { flags: number }).flags = flags;
    this.noteChange();
  }

  private noteChange(): void {
    if (this.resource) noteActionChange(this.resource);
  }

  /** A change marker: orderings need re-evaluation only when this value changes. */
  get state(): number {
    return this.resource ? this.resource.actionChanges : this.flags;
  }

  get pseudo(): boolean {
    return (this.flags & ActionFlag.pseudo) !== 0;
  }
  set pseudo(value: boolean) {
    this.set(ActionFlag.pseudo, value);
  }
  get runnable(): boolean {
    return (this.flags & ActionFlag.runnable) !== 0;
  }
  set runnable(value: boolean) {
    this.set(ActionFlag.runnable, value);
  }
  get optional(): boolean {
    return (this.flags & ActionFlag.optional) !== 0;
  }
  set optional(value: boolean) {
    this.set(ActionFlag.optional, value);
  }
  get alwaysInGraph(): boolean {
    return (this.flags & ActionFlag.alwaysInGraph) !== 0;
  }
  set alwaysInGraph(value: boolean) {
    this.set(ActionFlag.alwaysInGraph, value);
  }
  get migratable(): boolean {
    return (this.flags & ActionFlag.migratable) !== 0;
  }
  set migratable(value: boolean) {
    this.set(ActionFlag.migratable, value);
  }
  get migrationAbort(): boolean {
    return (this.flags & ActionFlag.migrationAbort) !== 0;
  }
  set migrationAbort(value: boolean) {
    this.set(ActionFlag.migrationAbort, value);
  }
  get onlyBegun(): boolean {
    return (this.flags & ActionFlag.onlyBegun) !== 0;
  }
  get reschedule(): boolean {
    return (this.flags & ActionFlag.reschedule) !== 0;
  }
  set reschedule(value: boolean) {
    this.set(ActionFlag.reschedule, value);
  }

  /** Sets the node, unless the action already has one. */
  placeOn(node: Node): void {
    if (this.node) return;
    this.node = node;
    this.noteChange();
  }

  private set(flag: number, value: boolean): void {
    this.change(value ? this.flags | flag : this.flags & ~flag);
  }

  setMeta(name: string, value: string): void {
    if (!this.ownMeta || this.ownMeta !== this.meta) {
      this.ownMeta = new Map(this.meta);
      this.meta = this.ownMeta;
    }
    this.ownMeta.set(name, value);
  }
}

/** Also counts the change for all ancestors, whose flags derive from their children's actions. */
export function noteActionChange(resource: Resource): void {
  for (let up: Resource | undefined = resource; up; up = up.parent) up.actionChanges++;
}

const NO_PAIRS: ReadonlyMap<string, string> = new Map();

/** An action and how it relates to the one that lists it. */
export interface RelatedAction {
  readonly action: Action;
  /** A set of `OrderingFlag`. */
  flags: number;
  inGraph: boolean;
  /** The `state` of both actions when this ordering last had no effect. */
  idleAtFirst: number;
  idleAtThen: number;
}

/** A bit mask of how the `first` action of an ordering affects its `then` action. */
export const OrderingFlag = {
  none: 0,
  /** `first` runs before `then`, if both run. */
  ordered: 1 << 0,
  /** Applies only if `first` cannot be part of a live migration. */
  ifFirstUnmigratable: 1 << 1,
  /** If `then` is required, so is `first`. */
  thenImpliesFirst: 1 << 4,
  /** If `first` is required, so is `then`. */
  firstImpliesThen: 1 << 5,
  promotedThenImpliesFirst: 1 << 6,
  /** `first` is runnable only if `then` is runnable and migratable, and is required if `then` is required. */
  unmigratableThenBlocks: 1 << 7,
  /** `then` is runnable only if `first` is runnable. */
  unrunnableFirstBlocks: 1 << 8,
  /** If `first` is unrunnable, `then` becomes a real action. */
  firstElseThen: 1 << 9,
  firstImpliesSameNodeThen: 1 << 10,
  nestedRemoteProbe: 1 << 11,
  /** Restart of a primitive, or stop of neighbours in a group. */
  intermediateStop: 1 << 12,
  /** The actions may run in either order, but not concurrently. */
  serialize: 1 << 14,
  ifOnSameNode: 1 << 15,
  thenImpliesFirstInGraph: 1 << 16,
  firstImpliesThenInGraph: 1 << 17,
  asymmetric: 1 << 20,
  ifOnSameNodeOrTarget: 1 << 21,
  /** `then` is runnable if enough instances of `first` are runnable. */
  minRunnable: 1 << 22,
  ifRequiredOnSameNode: 1 << 23,
  /** Applies even if `first` runs on the guest node that `then` creates. */
  guestAllowed: 1 << 24,
  /** If `then` becomes required, `first` becomes optional. */
  thenCancelsFirst: 1 << 25,
} as const;

/**
 * An ordering between actions that may not exist yet: each side is an action, or a resource and the name of an
 * operation (for a clone or group, this includes running, stopped, promoted, demoted).
 */
export interface Ordering {
  readonly id: number;
  readonly flags: number;
  readonly firstResource: Resource | undefined;
  readonly firstTask: string;
  readonly firstAction: Action | undefined;
  readonly thenResource: Resource | undefined;
  readonly thenTask: string;
  readonly thenAction: Action | undefined;
  /** The id of the `rsc_order` that it comes from, if any. */
  constraint: string | undefined;
}

const ROLE_CHANGES = new Set(['start', 'stop', 'promote', 'demote', 'migrate_to', 'migrate_from']);

export const changesRole = (task: string): boolean => ROLE_CHANGES.has(task);
