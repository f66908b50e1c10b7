/** Tracks where each resource runs, and finds its outages. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { parseRenames, type Renames } from '../../../cib/merge/recorded.js';
import {
  type ErasedInstance,
  type Evidence,
  type Fact,
  type FactOf,
  type Inventory,
  type Operation,
  operationStart,
} from './evidence.js';
import { lastEntryOf, type Restart } from './restarts.js';

type Role = 'Started' | 'Promoted';
export type Onset = Operation | FactOf<'lost'> | FactOf<'fenced'> | FactOf<'started'>;

export interface Outage {
  readonly resource: string;
  /** The role that the resource lost. */
  readonly role: Role;
  readonly node: string;
  readonly start: number;
  readonly onset: Onset;
  /** The last operation that showed the role, if it is known. */
  readonly lastSeen: Operation | undefined;
  /** Another instance still had the role. */
  readonly isPartial: boolean;
  /** The operation that restored the role, or found it restored. After a rename, it has the new id. */
  end?: Operation;
  /** The ids that the resource has got since the outage began, in order. */
  readonly laterIds: string[];
}

export const latestIdOf = ({ resource, laterIds }: Outage): string => laterIds.at(-1) ?? resource;

interface Instance {
  readonly role: Role;
  readonly lastSeen: Operation | undefined;
  /** The monitor that found the instance in a role that the cluster had not assigned. */
  readonly discovery?: Operation | undefined;
}

/** The role that an operation leaves a resource in if it succeeds. */
const ROLE_AFTER: Readonly<Record<string, Role>> = {
  start: 'Started',
  migrate_from: 'Started',
  promote: 'Promoted',
};
const STOPPING: ReadonlySet<string> = new Set(['stop', 'demote', 'migrate_to']);
/** The probes of one refresh end within this time. */
const SAME_REFRESH_MS = 60_000;

/** Whether an outage began with a scheduled stop, demotion or migration, rather than a failure. */
export const isScheduledStop = (onset: Onset): boolean => onset.kind === 'action' && STOPPING.has(onset.action);

export const foundStopped = ({ result }: Operation): boolean => result.toLowerCase() === 'not running';

/** The role that a monitor reported; undefined for a failed recurring monitor. */
export function roleFound({ action, interval, failed, result }: Operation): Role | undefined {
  if (action !== 'monitor' || (failed && interval > 0)) return undefined;
  if (/^(?:promoted|master)(?! \(failed\))/i.test(result)) return 'Promoted';
  return /^ok\b/i.test(result) ? 'Started' : undefined;
}

export function outagesIn({ facts, erased, hosts, present }: Evidence, restarts: readonly Restart[]): Outage[] {
  const effectiveTime = (fact: Fact | ErasedInstance): number =>
    fact.kind === 'action' && isScheduledStop(fact) ? operationStart(fact) : fact.at;
  const tracker = new Tracker(hosts);
  for (const fact of [...erased, ...facts].sort((a, b) => effectiveTime(a) - effectiveTime(b))) {
    if (fact.kind === 'action') tracker.operation(fact);
    else if (fact.kind === 'erased') tracker.erase(fact);
    else if (fact.kind === 'configuration') tracker.rename(parseRenames(fact.renames));
    else if (fact.kind === 'lost') tracker.markUnreachable(fact.target, fact as FactOf<'lost'>, fact.at);
    else if (fact.kind === 'member') tracker.rejoined(fact.target, fact.at);
    else if (fact.kind === 'fencing' && fact.action !== 'on') tracker.confirmSurvival(fact.target);
    else if (fact.kind === 'fenced' && fact.succeeded && fact.action !== 'on') tracker.fenced(fact);
    else if (fact.kind === 'started') {
      const isClusterRestart = restarts.some(({ started }) => started === fact);
      for (const node of isClusterRestart ? tracker.clusterNodes() : [fact.node])
        tracker.restarted(node, fact as FactOf<'started'>, lastEntryOf(facts, node, fact.at));
    }
  }
  return tracker.finish(present);
}

/**
 * An outage is tentative if it began because a node was unreachable, or a monitor returned an error. A later
 * operation confirms it, or shows that the resource has kept running, which withdraws it.
 */
interface TentativeOutage {
  readonly outage: Outage;
  /** `back`: the node has rejoined without a restart. */
  state: 'away' | 'back' | 'restarted' | 'error';
}

class Tracker {
  private readonly outages = new Set<Outage>();
  /** By resource, then node. */
  private readonly instances = new Map<string, Map<string, Instance>>();
  private readonly open = new Map<string, Outage[]>();
  /** By node, then resource. */
  private readonly tentatives = new Map<string, Map<string, TentativeOutage>>();
  /** The time of each node's last return. */
  private readonly returns = new Map<string, number>();

  constructor(private readonly hosts: Evidence['hosts']) {}

  finish(present: Inventory | undefined): Outage[] {
    for (const { outage } of [...this.tentatives.values()].flatMap((tentatives) => [...tentatives.values()])) {
      if (present?.get(outage.resource)?.roles.get(outage.node) === outage.role) this.withdraw(outage);
    }
    return [...this.outages].sort((a, b) => a.start - b.start);
  }

  operation(operation: Operation): void {
    const { resource, target, action, failed, isCoarse } = operation;
    const isFirst = !this.instances.has(resource);
    const instances = this.instancesOf(resource);
    const hasFailedMonitor = action === 'monitor' && operation.interval > 0 && failed;
    // The resource was started before the logs begin.
    if (isFirst && !isCoarse && (isScheduledStop(operation) || hasFailedMonitor)) {
      instances.set(target, { role: action === 'demote' ? 'Promoted' : 'Started', lastSeen: undefined });
    }
    this.resolveTentative(operation);
    if (action === 'demote') this.demote(operation, operationStart(operation));
    else if (STOPPING.has(action)) this.markDown(resource, target, operation, operationStart(operation));
    else if (hasFailedMonitor) {
      const outage = this.markDown(resource, target, operation, operation.at);
      if (outage && !foundStopped(operation)) this.tentativesOn(target).set(resource, { outage, state: 'error' });
    } else if (action === 'monitor') this.applyMonitor(operation);
    else if (!failed && ROLE_AFTER[action]) this.markUp(operation, ROLE_AFTER[action]);
    else if (action === 'start' && instances.size === 0 && !this.open.get(resource)?.length)
      this.beginOutage(
        resource,
        target,
        { role: 'Started', lastSeen: undefined },
        operation,
        operationStart(operation),
      );
  }

  /** No agent has found the instance down, so no outage begins. */
  erase({ resource, target }: ErasedInstance): void {
    this.instances.get(resource)?.delete(target);
  }

  /** A renamed resource's outage goes on until it runs under the new id. */
  rename(renames: Renames): void {
    const newIds = new Map(renames);
    if (newIds.size === 0) return;
    const renamed = (id: string): string | undefined => {
      const primitive = withoutInstance(id);
      return newIds.get(primitive)?.concat(id.slice(primitive.length));
    };
    for (const outage of this.outages) {
      const id = renamed(latestIdOf(outage));
      if (id !== undefined) outage.laterIds.push(id);
    }
    const open = [...this.open];
    this.open.clear();
    for (const [former, outages] of open) {
      const id = renamed(former) ?? former;
      this.open.set(id, [...(this.open.get(id) ?? []), ...outages]);
    }
  }

  clusterNodes(): string[] {
    const nodes = [...this.instances.values()].flatMap((instances) => [...instances.keys()]);
    return [...new Set([...nodes, ...this.tentatives.keys()])].filter((node) => !this.hosts.has(node));
  }

  markUnreachable(node: string, onset: Onset, start: number): void {
    this.confirmSurvival(node);
    for (const resource of this.instances.keys()) {
      const outage = this.markDown(resource, node, onset, start);
      if (outage) this.tentativesOn(node).set(resource, { outage, state: 'away' });
    }
  }

  rejoined(node: string, time: number): void {
    this.returns.set(node, time);
    this.markReachable(node);
  }

  private markHostedReachable(resource: string): void {
    for (const [name, host] of this.hosts) if (host.resource === resource) this.markReachable(name);
  }

  private markReachable(node: string): void {
    for (const tentative of this.tentativesOn(node).values()) if (tentative.state === 'away') tentative.state = 'back';
  }

  /** Called on a new event for a node. If it had rejoined, its resources survived its absence. */
  confirmSurvival(node: string): void {
    for (const { outage, state } of this.tentativesOn(node).values()) if (state === 'back') this.withdraw(outage);
  }

  /** A node that boots is a member before its daemons start. If they have logged since, this is a later restart. */
  restarted(node: string, started: FactOf<'started'>, lastEntry: Fact | undefined): void {
    if (lastEntry && lastEntry.at > (this.returns.get(node) ?? started.at)) this.confirmSurvival(node);
    for (const tentative of this.tentativesOn(node).values()) tentative.state = 'restarted';
    this.markUnreachable(node, started, started.at);
    for (const tentative of this.tentativesOn(node).values()) tentative.state = 'restarted';
  }

  fenced(fact: FactOf<'fenced'>): void {
    for (const resource of this.instances.keys()) this.markDown(resource, fact.target, fact, fact.at);
    this.tentatives.delete(fact.target);
  }

  private instancesOf(resource: string): Map<string, Instance> {
    if (!this.instances.has(resource)) this.instances.set(resource, new Map());
    return this.instances.get(resource) as Map<string, Instance>;
  }

  private tentativesOn(node: string): Map<string, TentativeOutage> {
    if (!this.tentatives.has(node)) this.tentatives.set(node, new Map());
    return this.tentatives.get(node) as Map<string, TentativeOutage>;
  }

  private resolveTentative(operation: Operation): void {
    const { resource, target, interval, isIsolated } = operation;
    const tentative = this.tentativesOn(target).get(resource);
    if (!tentative) return;
    const { outage, state } = tentative;
    const role = roleFound(operation);
    // The cluster stops and monitors only what it knows to be running.
    const wasRunning = state === 'back' && !isIsolated && (isScheduledStop(operation) || interval > 0);
    const isAnotherError = state === 'error' && interval > 0 && !foundStopped(operation);
    if (role === outage.role || role === 'Promoted' || wasRunning) this.withdraw(outage);
    else if (!isAnotherError) this.tentativesOn(target).delete(resource);
  }

  /** Discards a tentative outage, unless the resource has been started since. */
  private withdraw(outage: Outage): void {
    const { resource, node, role, lastSeen, end } = outage;
    this.tentativesOn(node).delete(resource);
    if (end) return;
    this.outages.delete(outage);
    this.open.set(resource, this.open.get(resource)?.filter((each) => each !== outage) ?? []);
    this.instancesOf(resource).set(node, { role, lastSeen });
    this.markHostedReachable(resource);
  }

  private applyMonitor(monitor: Operation): void {
    const { resource, target, at } = monitor;
    const role = roleFound(monitor);
    if (role === 'Started' && this.instancesOf(resource).get(target)?.role === 'Promoted') this.demote(monitor, at);
    if (role) this.markUp(monitor, role);
    else if (foundStopped(monitor)) this.markDown(resource, target, monitor, at);
  }

  private demote(operation: Operation, start: number): void {
    const { resource, target, isCoarse } = operation;
    const instances = this.instancesOf(resource);
    const instance = instances.get(target);
    if (instance || isCoarse) instances.set(target, { role: 'Started', lastSeen: operation });
    if (instance?.role === 'Promoted') this.beginOutage(resource, target, instance, operation, start);
  }

  private markDown(resource: string, node: string, onset: Onset, start: number): Outage | undefined {
    const instance = this.instancesOf(resource).get(node);
    if (!instance) return undefined;
    this.instancesOf(resource).delete(node);
    const outage = this.beginOutage(resource, node, instance, onset, start);
    for (const [name, host] of this.hosts) {
      if (host.resource !== resource) continue;
      // A remote connection can move without stopping the node's resources, but a guest's resources stop with it.
      if (host.isGuest || !isScheduledStop(onset)) this.markUnreachable(name, onset, start);
      if (host.isGuest && isScheduledStop(onset)) this.tentatives.delete(name);
    }
    return outage;
  }

  private beginOutage(
    resource: string,
    node: string,
    { role, lastSeen }: Instance,
    onset: Onset,
    start: number,
  ): Outage {
    const others = [...this.instancesOf(resource).values()].filter(
      (other) => role === 'Started' || other.role === role,
    );
    // The probes that find a resource moved by hand can end in any order.
    const since = Math.max(lastSeen?.at ?? 0, start - SAME_REFRESH_MS);
    const isProbed = onset.kind === 'action' && onset.action === 'monitor' && !onset.isCoarse;
    const successors = others.flatMap(({ discovery }) =>
      isProbed && discovery && discovery.at > since ? discovery : [],
    );
    const outage: Outage = {
      resource,
      role,
      node,
      onset,
      start,
      lastSeen,
      isPartial: others.length > successors.length,
      laterIds: [],
    };
    this.outages.add(outage);
    if (successors[0]) outage.end = successors[0];
    else this.open.set(resource, [...(this.open.get(resource) ?? []), outage]);
    return outage;
  }

  private markUp(operation: Operation, role: Role): void {
    const { resource, target } = operation;
    const instances = this.instancesOf(resource);
    const instance = instances.get(target);
    const discovery = operation.action === 'monitor' ? operation : undefined;
    instances.set(target, {
      role,
      lastSeen: operation,
      discovery: instance?.role === role ? instance.discovery : discovery,
    });
    if (instance?.role === role) return;
    this.markHostedReachable(resource);
    const open = this.open.get(resource) ?? [];
    const restored = open.filter((outage) => outage.role === 'Started' || role === 'Promoted');
    const ended = restored.filter(({ isPartial, node }) => !isPartial || node === target);
    // An instance of a clone has moved if one transition stops it here and starts it there.
    const isMove = ({ onset, role: lost }: Outage): boolean =>
      lost === role &&
      onset.kind === 'action' &&
      onset.transition === operation.transition &&
      onset.coordinator === operation.coordinator;
    if (ended.length === 0) ended.push(...restored.filter(isMove).slice(0, 1));
    for (const outage of ended) outage.end = operation;
    this.open.set(
      resource,
      open.filter(({ end }) => !end),
    );
  }
}
