import { isRemoteNode } from '../../../lib/clients/executor/executor.js';
import type { GraphAction, InheritedAction } from './graph.js';

/** An action that has been sent. Times are on the monotonic clock. */
export interface RunningAction {
  readonly action: GraphAction;
  readonly transition: number;
  readonly beganAt: number;
  /** Undefined for a fencing: the fencer enforces its own timeouts, and always replies. */
  deadline: number | undefined;
  /** The milliseconds by which its node has extended that. */
  extension?: number;
}

export const isMigration = ({ task }: GraphAction): boolean => task === 'migrate_to' || task === 'migrate_from';

export const isOfConnection = ({ resource }: GraphAction): boolean =>
  resource !== undefined && isRemoteNode(resource.agent);

/** The nodes against whose limits an action counts: both ends of a migration, or the host of a remote connection. */
export function nodesOf(action: GraphAction): string[] {
  const { kind, router, parameters, node } = action;
  if (kind !== 'resource') return [];
  if (router === undefined && isMigration(action)) {
    const ends = [parameters['CRM_meta_migrate_source'], parameters['CRM_meta_migrate_target']];
    return ends.filter((end) => end !== undefined);
  }
  const name = router ?? node?.name;
  return name === undefined ? [] : [name];
}

interface Load {
  readonly jobs: number;
  readonly migrations: number;
}

/** The running actions of all of a DC's transitions, which share the limits with those of former DCs. */
export class RunningActions {
  private readonly actions = new Set<RunningAction>();
  private readonly loads = new Map<string, Load>();
  private inherited: readonly InheritedAction[] = [];

  get all(): RunningAction[] {
    return [...this.actions];
  }

  /** The number of actions that count against a cluster-wide limit, as a fencing does not: of one transition, or of all. */
  slotsUsed(transition?: number): number {
    const counts = (each: RunningAction): boolean =>
      each.action.kind !== 'fencing' && (transition ?? each.transition) === each.transition;
    return this.all.filter(counts).length + (transition === undefined ? this.inherited.length : 0);
  }

  /** Replaces the actions of former DCs by those that the latest calculation has found running. */
  inherit(actions: readonly InheritedAction[]): void {
    for (const action of this.inherited) this.count(action.nodes, action.isMigration, -1);
    this.inherited = actions;
    for (const action of actions) this.count(action.nodes, action.isMigration, 1);
  }

  add(running: RunningAction): void {
    this.actions.add(running);
    this.count(nodesOf(running.action), isMigration(running.action), 1);
  }

  delete(running: RunningAction): void {
    if (this.actions.delete(running)) this.count(nodesOf(running.action), isMigration(running.action), -1);
  }

  private count(nodes: readonly string[], migrates: boolean, by: number): void {
    for (const node of nodes) {
      const { jobs, migrations } = this.loadOn(node);
      this.loads.set(node, { jobs: jobs + by, migrations: migrations + (migrates ? by : 0) });
    }
  }

  /** What the named node is executing, for itself or for remote nodes. */
  loadOn(node: string): Load {
    return this.loads.get(node) ?? { jobs: 0, migrations: 0 };
  }

  /** The actions of a resource on the node with this id. */
  of(resource: string | undefined, node: string | undefined): RunningAction[] {
    return this.all.filter(
      ({ action }) =>
        action.node?.id === node && (action.resource?.id === resource || action.resource?.longId === resource),
    );
  }

  /** Whether actions are running over the connection that this action is of. */
  useConnection({ resource, node }: GraphAction): boolean {
    return this.all.some(({ action }) => action.node?.name === resource?.id && action.router === node?.name);
  }

  /** The actions whose results should have come by now. */
  overdue(now: number): RunningAction[] {
    return this.all.filter(({ deadline = Infinity }) => deadline <= now);
  }

  get deadline(): number | undefined {
    let next: number | undefined;
    for (const { deadline } of this.actions)
      if (deadline !== undefined && (next === undefined || deadline < next)) next = deadline;
    return next;
  }
}
