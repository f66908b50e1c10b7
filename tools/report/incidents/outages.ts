/** Follows where each resource runs, and finds the times in which it did not. */
import { beginOf, type Evidence, type Fact, type FactOf, type Operation } from './evidence.js';

type Role = 'Started' | 'Promoted';
export type Onset = Operation | FactOf<'lost'> | FactOf<'fenced'>;

export interface Outage {
  readonly resource: string;
  /** The role that it lost. */
  readonly role: Role;
  readonly node: string;
  readonly start: number;
  readonly onset: Onset;
  /** Another instance still had the role. */
  readonly isPartial: boolean;
  /** The operation that restored the role. */
  end?: Operation;
}

/** The role that an operation leaves a resource in if it succeeds. */
const ROLE_AFTER: Readonly<Record<string, Role>> = {
  start: 'Started',
  migrate_from: 'Started',
  promote: 'Promoted',
};
const STOPPING: ReadonlySet<string> = new Set(['stop', 'demote', 'migrate_to']);
const FOUND: Readonly<Record<string, Role>> = { ok: 'Started', promoted: 'Promoted', master: 'Promoted' };

/** An operation that begins an outage on the scheduler's order, and not by failing. */
export const isOrdered = (onset: Onset): boolean => onset.kind === 'action' && STOPPING.has(onset.action);

export function outagesIn({ facts, hosts }: Pick<Evidence, 'facts' | 'hosts'>): Outage[] {
  const effectOf = (fact: Fact): number => (fact.kind === 'action' && isOrdered(fact) ? beginOf(fact) : fact.at);
  const tracker = new Tracker(hosts);
  for (const fact of facts.toSorted((a, b) => effectOf(a) - effectOf(b))) {
    if (fact.kind === 'action') tracker.operation(fact);
    else if (fact.kind === 'lost') tracker.nodeDown(fact.target, fact as FactOf<'lost'>, fact.at);
    else if (fact.kind === 'fenced' && fact.succeeded && fact.action !== 'on') tracker.fenced(fact);
  }
  return tracker.outages.sort((a, b) => a.start - b.start);
}

class Tracker {
  readonly outages: Outage[] = [];
  /** By resource, then node. */
  private readonly roles = new Map<string, Map<string, Role>>();
  private readonly open = new Map<string, Outage[]>();

  constructor(private readonly hosts: Evidence['hosts']) {}

  operation(operation: Operation): void {
    const { resource, target, action, failed, isCoarse } = operation;
    const isFirst = !this.roles.has(resource);
    const roles = this.rolesOf(resource);
    const hasFailedMonitor = action === 'monitor' && operation.interval > 0 && failed;
    // It was started before the evidence begins.
    if (isFirst && !isCoarse && (isOrdered(operation) || hasFailedMonitor)) {
      roles.set(target, action === 'demote' ? 'Promoted' : 'Started');
    }
    if (action === 'demote') this.demote(operation);
    else if (STOPPING.has(action)) this.down(resource, target, operation, beginOf(operation));
    else if (hasFailedMonitor) this.down(resource, target, operation, operation.at);
    else if (action === 'monitor') this.found(operation);
    else if (!failed && ROLE_AFTER[action]) this.up(operation, ROLE_AFTER[action]);
  }

  /** The resources on a remote node are out of reach from the failure of its connection, if it is fenced for that. */
  fenced(fact: FactOf<'fenced'>): void {
    const [connection] = this.open.get(this.hosts.get(fact.target)?.resource ?? '') ?? [];
    this.nodeDown(fact.target, connection?.onset ?? fact, connection?.start ?? fact.at);
  }

  nodeDown(node: string, onset: Onset, start: number): void {
    for (const resource of this.roles.keys()) this.down(resource, node, onset, start);
  }

  private rolesOf(resource: string): Map<string, Role> {
    const roles = this.roles.get(resource) ?? new Map<string, Role>();
    this.roles.set(resource, roles);
    return roles;
  }

  private found(monitor: Operation): void {
    const result = monitor.result.toLowerCase();
    if (Object.hasOwn(FOUND, result)) this.up(monitor, FOUND[result] as Role);
    else if (result === 'not running') this.down(monitor.resource, monitor.target, monitor, monitor.at);
  }

  private demote(operation: Operation): void {
    const { resource, target, isCoarse } = operation;
    const roles = this.rolesOf(resource);
    const was = roles.get(target);
    if (was || isCoarse) roles.set(target, 'Started');
    if (was === 'Promoted') this.begin(resource, 'Promoted', target, operation, beginOf(operation));
  }

  private down(resource: string, node: string, onset: Onset, start: number): void {
    const roles = this.rolesOf(resource);
    const role = roles.get(node);
    if (!role) return;
    roles.delete(node);
    // The stop that follows a demotion is part of the same outage.
    const isDemoted = this.open.get(resource)?.some((outage) => outage.role === 'Promoted' && outage.node === node);
    if (!isDemoted || !isOrdered(onset)) this.begin(resource, role, node, onset, start);
    for (const [guest, host] of this.hosts) {
      if (host.isGuest && host.resource === resource) this.nodeDown(guest, onset, start);
    }
  }

  private begin(resource: string, role: Role, node: string, onset: Onset, start: number): void {
    const isPartial = [...this.rolesOf(resource).values()].some((other) => role === 'Started' || other === role);
    const outage = { resource, role, node, onset, start, isPartial };
    this.outages.push(outage);
    this.open.set(resource, [...(this.open.get(resource) ?? []), outage]);
  }

  private up(operation: Operation, role: Role): void {
    const { resource, target } = operation;
    const roles = this.rolesOf(resource);
    if (roles.get(target) === role) return;
    roles.set(target, role);
    const open = this.open.get(resource) ?? [];
    const restored = open.filter((outage) => outage.role === 'Started' || role === 'Promoted');
    const ended = restored.filter(({ isPartial, node }) => !isPartial || node === target);
    // Otherwise an instance of a clone has moved.
    if (ended.length === 0) ended.push(...restored.filter((outage) => outage.role === role).slice(0, 1));
    for (const outage of ended) outage.end = operation;
    this.open.set(
      resource,
      open.filter(({ end }) => !end),
    );
  }
}
