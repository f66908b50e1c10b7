/** Follows where each resource runs, and finds the times in which it did not. */
import {
  beginOf,
  type Evidence,
  type Fact,
  type FactOf,
  type Forgotten,
  type Inventory,
  type Operation,
} from './evidence.js';
import type { Restart } from './restarts.js';

type Role = 'Started' | 'Promoted';
export type Onset = Operation | FactOf<'lost'> | FactOf<'fenced'> | FactOf<'started'>;

export interface Outage {
  readonly resource: string;
  /** The role that it lost. */
  readonly role: Role;
  readonly node: string;
  readonly start: number;
  readonly onset: Onset;
  /** The last operation that showed the role, if it is known. */
  readonly lastSeen: Operation | undefined;
  /** Another instance still had the role. */
  readonly isPartial: boolean;
  /** The operation that restored the role, or found it restored. */
  end?: Operation;
}

interface Holder {
  readonly role: Role;
  readonly lastSeen: Operation | undefined;
  /** The monitor that found it in a role that the cluster had not given it. */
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

/** An operation that begins an outage on the scheduler's order, and not by failing. */
export const isOrdered = (onset: Onset): boolean => onset.kind === 'action' && STOPPING.has(onset.action);

export const foundStopped = ({ result }: Operation): boolean => result.toLowerCase() === 'not running';

/** The role in which a monitor found a resource. A failed recurring monitor has found another than it should. */
export function roleFound({ action, interval, failed, result }: Operation): Role | undefined {
  if (action !== 'monitor' || (failed && interval > 0)) return undefined;
  if (/^(?:promoted|master)(?! \(failed\))/i.test(result)) return 'Promoted';
  return /^ok\b/i.test(result) ? 'Started' : undefined;
}

export function outagesIn({ facts, forgotten, hosts, present }: Evidence, restarts: readonly Restart[]): Outage[] {
  const effectOf = (fact: Fact | Forgotten): number =>
    fact.kind === 'action' && isOrdered(fact) ? beginOf(fact) : fact.at;
  const tracker = new Tracker(hosts);
  for (const fact of [...forgotten, ...facts].sort((a, b) => effectOf(a) - effectOf(b))) {
    if (fact.kind === 'action') tracker.operation(fact);
    else if (fact.kind === 'forgotten') tracker.forget(fact);
    else if (fact.kind === 'lost') tracker.outOfSight(fact.target, fact as FactOf<'lost'>, fact.at);
    else if (fact.kind === 'member') tracker.backInSight(fact.target);
    else if (fact.kind === 'fencing' && fact.action !== 'on') tracker.resume(fact.target);
    else if (fact.kind === 'fenced' && fact.succeeded && fact.action !== 'on') tracker.fenced(fact);
    else if (fact.kind === 'started') {
      const isOfAll = restarts.some(({ started }) => started === fact);
      for (const node of isOfAll ? tracker.clusterNodes() : [fact.node])
        tracker.restarted(node, fact as FactOf<'started'>);
    }
  }
  return tracker.finish(present);
}

/**
 * An outage is in doubt if it began because a node was out of sight, or a monitor returned an error. A later
 * operation confirms it, or shows that the resource has kept running, which withdraws it.
 */
interface Doubt {
  readonly outage: Outage;
  /** `back`: the node is in sight again, and has not restarted. */
  state: 'away' | 'back' | 'restarted' | 'error';
}

class Tracker {
  private readonly outages = new Set<Outage>();
  /** By resource, then node. */
  private readonly holders = new Map<string, Map<string, Holder>>();
  private readonly open = new Map<string, Outage[]>();
  /** By node, then resource. */
  private readonly doubts = new Map<string, Map<string, Doubt>>();

  constructor(private readonly hosts: Evidence['hosts']) {}

  finish(present: Inventory | undefined): Outage[] {
    for (const { outage } of [...this.doubts.values()].flatMap((doubts) => [...doubts.values()])) {
      if (present?.get(outage.resource)?.roles.get(outage.node) === outage.role) this.withdraw(outage);
    }
    return [...this.outages].sort((a, b) => a.start - b.start);
  }

  operation(operation: Operation): void {
    const { resource, target, action, failed, isCoarse } = operation;
    const isFirst = !this.holders.has(resource);
    const holders = this.holdersOf(resource);
    const hasFailedMonitor = action === 'monitor' && operation.interval > 0 && failed;
    // It was started before the evidence begins.
    if (isFirst && !isCoarse && (isOrdered(operation) || hasFailedMonitor)) {
      holders.set(target, { role: action === 'demote' ? 'Promoted' : 'Started', lastSeen: undefined });
    }
    this.resolveDoubt(operation);
    if (action === 'demote') this.demote(operation, beginOf(operation));
    else if (STOPPING.has(action)) this.down(resource, target, operation, beginOf(operation));
    else if (hasFailedMonitor) {
      const outage = this.down(resource, target, operation, operation.at);
      if (outage && !foundStopped(operation)) this.doubtsOn(target).set(resource, { outage, state: 'error' });
    } else if (action === 'monitor') this.found(operation);
    else if (!failed && ROLE_AFTER[action]) this.up(operation, ROLE_AFTER[action]);
  }

  /** No agent has found the instance down, so no outage begins. */
  forget({ resource, target }: Forgotten): void {
    this.holders.get(resource)?.delete(target);
  }

  clusterNodes(): string[] {
    const nodes = [...this.holders.values()].flatMap((holders) => [...holders.keys()]);
    return [...new Set([...nodes, ...this.doubts.keys()])].filter((node) => !this.hosts.has(node));
  }

  outOfSight(node: string, onset: Onset, start: number): void {
    this.resume(node);
    for (const resource of this.holders.keys()) {
      const outage = this.down(resource, node, onset, start);
      if (outage) this.doubtsOn(node).set(resource, { outage, state: 'away' });
    }
  }

  backInSight(node: string): void {
    for (const doubt of this.doubtsOn(node).values()) if (doubt.state === 'away') doubt.state = 'back';
  }

  /** Something new happens to a node that has come back, so its resources have outlasted its absence. */
  resume(node: string): void {
    for (const { outage, state } of this.doubtsOn(node).values()) if (state === 'back') this.withdraw(outage);
  }

  restarted(node: string, started: FactOf<'started'>): void {
    for (const doubt of this.doubtsOn(node).values()) doubt.state = 'restarted';
    this.outOfSight(node, started, started.at);
    for (const doubt of this.doubtsOn(node).values()) doubt.state = 'restarted';
  }

  fenced(fact: FactOf<'fenced'>): void {
    for (const resource of this.holders.keys()) this.down(resource, fact.target, fact, fact.at);
    this.doubts.delete(fact.target);
  }

  private holdersOf(resource: string): Map<string, Holder> {
    if (!this.holders.has(resource)) this.holders.set(resource, new Map());
    return this.holders.get(resource) as Map<string, Holder>;
  }

  private doubtsOn(node: string): Map<string, Doubt> {
    if (!this.doubts.has(node)) this.doubts.set(node, new Map());
    return this.doubts.get(node) as Map<string, Doubt>;
  }

  private resolveDoubt(operation: Operation): void {
    const { resource, target, interval, isIsolated } = operation;
    const doubt = this.doubtsOn(target).get(resource);
    if (!doubt) return;
    const { outage, state } = doubt;
    const role = roleFound(operation);
    // The cluster stops and monitors only what it knows to be running.
    const wasRunning = state === 'back' && !isIsolated && (isOrdered(operation) || interval > 0);
    const isAnotherError = state === 'error' && interval > 0 && !foundStopped(operation);
    if (role === outage.role || role === 'Promoted' || wasRunning) this.withdraw(outage);
    else if (!isAnotherError) this.doubtsOn(target).delete(resource);
  }

  /** An outage stands if the resource has been started since. */
  private withdraw(outage: Outage): void {
    const { resource, node, role, lastSeen, end } = outage;
    this.doubtsOn(node).delete(resource);
    if (end) return;
    this.outages.delete(outage);
    this.open.set(resource, this.open.get(resource)?.filter((each) => each !== outage) ?? []);
    this.holdersOf(resource).set(node, { role, lastSeen });
  }

  private found(monitor: Operation): void {
    const { resource, target, at } = monitor;
    const role = roleFound(monitor);
    if (role === 'Started' && this.holdersOf(resource).get(target)?.role === 'Promoted') this.demote(monitor, at);
    if (role) this.up(monitor, role);
    else if (foundStopped(monitor)) this.down(resource, target, monitor, at);
  }

  private demote(operation: Operation, start: number): void {
    const { resource, target, isCoarse } = operation;
    const holders = this.holdersOf(resource);
    const holder = holders.get(target);
    if (holder || isCoarse) holders.set(target, { role: 'Started', lastSeen: operation });
    if (holder?.role === 'Promoted') this.begin(resource, target, holder, operation, start);
  }

  private down(resource: string, node: string, onset: Onset, start: number): Outage | undefined {
    const holder = this.holdersOf(resource).get(node);
    if (!holder) return undefined;
    this.holdersOf(resource).delete(node);
    const outage = this.begin(resource, node, holder, onset, start);
    for (const [name, host] of this.hosts) {
      if (host.resource !== resource) continue;
      // A connection can move without its remote node's resources; a guest's end with it.
      if (host.isGuest || !isOrdered(onset)) this.outOfSight(name, onset, start);
      if (host.isGuest && isOrdered(onset)) this.doubts.delete(name);
    }
    return outage;
  }

  private begin(resource: string, node: string, { role, lastSeen }: Holder, onset: Onset, start: number): Outage {
    const others = [...this.holdersOf(resource).values()].filter((other) => role === 'Started' || other.role === role);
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
    };
    this.outages.add(outage);
    if (successors[0]) outage.end = successors[0];
    else this.open.set(resource, [...(this.open.get(resource) ?? []), outage]);
    return outage;
  }

  private up(operation: Operation, role: Role): void {
    const { resource, target } = operation;
    const holders = this.holdersOf(resource);
    const holder = holders.get(target);
    const discovery = operation.action === 'monitor' ? operation : undefined;
    holders.set(target, { role, lastSeen: operation, discovery: holder?.role === role ? holder.discovery : discovery });
    if (holder?.role === role) return;
    for (const [name, host] of this.hosts) if (host.resource === resource) this.backInSight(name);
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
