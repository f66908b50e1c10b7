/** Reconstructs what happened from records of operations: a lab's stand-ins write them, and a real cluster logs them. */

import { recordedId } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { bundleOf, cloneOf, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { configuredIdOf, servesClients } from '../../../cib/cluster/placement/services.js';
import type { InstanceRole, StandInRecord } from '../../agents/stand-ins/model.js';

export interface ObservedInstance {
  /** The configured primitive, or its bundle. */
  readonly service: string;
  /** The resource id in the stand-ins' records. */
  readonly resource: string;
  /** The node on which the stand-in runs. */
  readonly place: string;
  /** Equal to `place`, except in a bundle, where it is the container's host node. */
  readonly node: string;
  readonly isPromoted: boolean;
}

export interface Loss extends ObservedInstance {
  readonly cause: 'stop' | 'demote' | 'crash' | 'power-off';
}

export interface Facts {
  readonly active: readonly ObservedInstance[];
  /** Instances whose stop or demotion has failed. They count neither as active nor as stopped. */
  readonly blocked: readonly ObservedInstance[];
  readonly losses: readonly Loss[];
  /** New instances of services that were already running at the start of the same or an earlier event. */
  readonly arrivals: readonly ObservedInstance[];
  /** The names of the restarted services. */
  readonly restarted: readonly string[];
  readonly activeTwice: readonly string[];
  readonly fenced: readonly string[];
}

/** The configuration of the resources and guests that the records name. */
export interface Catalog {
  readonly resources: ReadonlyMap<string, { service: string; maxActive: number; maxPromoted: number }>;
  readonly guests: ReadonlyMap<string, { readonly container: string; readonly isBundle: boolean }>;
}

export const configuredName = (primitive: Resource): string => configuredIdOf(primitive) ?? primitive.id;

export function catalogOf(cluster: Cluster): Catalog {
  const resources = primitivesOf(cluster).map((primitive) => {
    const clone = cloneOf(primitive);
    const allowed = clone && !primitive.unique ? clone.cloneMax : 1;
    const maxActive = servesClients(primitive) ? allowed : Number.POSITIVE_INFINITY;
    return [
      recordedId(primitive),
      { service: configuredName(primitive), maxActive, maxPromoted: clone?.promotedMax ?? 1 },
    ] as const;
  });
  const guests = cluster.nodes.flatMap(({ name, remote }) =>
    remote?.container
      ? [[name, { container: remote.container.id, isBundle: bundleOf(remote) !== undefined }] as const]
      : [],
  );
  return { resources: new Map(resources), guests: new Map(guests) };
}

/** @param events the index of each event's first record. Losses, restarts and fencing count from the first event. */
export function factsOf(records: readonly StandInRecord[], catalog: Catalog, events: readonly number[]): Facts {
  const replay = new Replay(catalog);
  for (let at = 0; at <= records.length; at++) {
    if (events.includes(at)) replay.beginEvent(at === events[0]);
    const record = records[at];
    if (record) replay.applyRecord(record);
  }
  return replay.facts;
}

const keyOf = (place: string, resource: string): string => `${place} ${resource}`;

class Replay {
  private readonly running = new Map<string, ObservedInstance>();
  private readonly blocked = new Map<string, ObservedInstance>();
  private losses: Loss[] = [];
  private arrivals: ObservedInstance[] = [];
  private readonly ranBefore = new Set<string>();
  private readonly restarted = new Set<string>();
  private readonly activeTwice = new Set<string>();
  private readonly fenced = new Set<string>();
  /** For the current event: the instances that started, and the (node, service) pairs that lost an instance. */
  private readonly started = new Set<string>();
  private readonly vacated = new Set<string>();
  /** Services that lost an instance in the current event, or lost their last instance in an earlier event. */
  private readonly interrupted = new Set<string>();
  /** The host of each failed guest node. A guest counts as fenced once its container stops or its host is fenced. */
  private readonly failedGuests = new Map<string, string>();

  constructor(private readonly catalog: Catalog) {}

  get facts(): Facts {
    return {
      active: [...this.running].flatMap(([key, each]) => (this.blocked.has(key) ? [] : this.withHostNode(each))),
      blocked: [...this.blocked.values()],
      losses: this.losses,
      arrivals: this.arrivals,
      restarted: [...this.restarted].sort(),
      activeTwice: [...this.activeTwice].sort(),
      fenced: [...this.fenced].sort(),
    };
  }

  beginEvent(isFirst: boolean): void {
    for (const { service } of this.running.values()) this.interrupted.delete(service);
    if (isFirst) this.ranBefore.clear();
    for (const { service } of this.running.values()) this.ranBefore.add(service);
    this.started.clear();
    this.vacated.clear();
    if (!isFirst) return;
    this.losses = [];
    this.arrivals = [];
    for (const set of [this.restarted, this.activeTwice, this.fenced, this.interrupted]) set.clear();
    for (const instance of this.running.values()) this.checkLimits(instance);
  }

  applyRecord(record: StandInRecord): void {
    const { node } = record;
    if (record.kind === 'copied') this.markRunning(node, record.resource, record.role);
    else if (record.kind === 'end') this.applyResult(record);
    else if (record.kind === 'crashed') {
      for (const guest of this.guestsIn(record.resource)) this.failedGuests.set(guest, node);
      this.recordLoss(keyOf(node, record.resource), 'crash');
    } else if (record.kind === 'power-off') {
      for (const [key, { place }] of [...this.running, ...this.blocked]) {
        if (place !== node) continue;
        if (this.catalog.guests.has(node) && !this.failedGuests.has(node)) this.fenced.add(node);
        this.recordLoss(key, 'power-off');
        this.blocked.delete(key);
      }
      if (this.fenced.has(node)) this.fenceGuestsOn(node);
    } else if (record.kind === 'fence' && record.exit === 0) {
      this.fenced.add(record.target);
      this.fenceGuestsOn(record.target);
    }
  }

  private fenceGuestsOn(node: string): void {
    for (const [guest, host] of this.failedGuests)
      if (host === node && this.failedGuests.delete(guest)) this.fenced.add(guest);
  }

  private guestsIn(resource: string): string[] {
    return [...this.catalog.guests].flatMap(([name, { container }]) => (container === resource ? name : []));
  }

  private applyResult({ node, resource, action, exit, role }: StandInRecord & { kind: 'end' }): void {
    const key = keyOf(node, resource);
    const before = this.running.get(key);
    if (action === 'monitor') this.blocked.delete(key);
    else if (exit !== 0) {
      if (action === 'stop' || action === 'demote')
        this.blocked.set(
          key,
          this.blocked.get(key) ?? this.instance(node, resource, action === 'demote' ? 'promoted' : role),
        );
    } else if (action === 'stop') {
      this.recordLoss(key, 'stop');
      this.blocked.delete(key);
      for (const guest of this.guestsIn(resource)) if (this.failedGuests.delete(guest)) this.fenced.add(guest);
    } else if (action === 'migrate_to') this.running.delete(key);
    else if (role !== 'stopped') {
      if (action === 'demote') this.blocked.delete(key);
      if (action === 'demote' && before?.isPromoted) this.losses.push({ ...before, cause: action });
      const { service, node: host } = this.markRunning(node, resource, role);
      if (action !== 'start' || before) return;
      this.started.add(key);
      if (this.ranBefore.has(service)) this.arrivals.push(this.instance(node, resource, role));
      if (this.vacated.has(keyOf(host, service)) || this.isOverLimit(resource)) this.restarted.add(service);
      this.checkReplaced(service);
    }
  }

  /** A move counts as a restart, unless another instance kept running throughout. */
  private checkReplaced(service: string): void {
    const keys = [...this.running].flatMap(([key, each]) => (each.service === service ? key : []));
    if (this.interrupted.has(service) && keys.length > 0 && keys.every((key) => this.started.has(key)))
      this.restarted.add(service);
  }

  private instance(place: string, resource: string, role: InstanceRole): ObservedInstance {
    const service = this.catalog.resources.get(resource)?.service ?? resource;
    return this.withHostNode({ service, resource, place, node: place, isPromoted: role === 'promoted' });
  }

  private withHostNode(instance: ObservedInstance): ObservedInstance {
    const guest = this.catalog.guests.get(instance.place);
    const container =
      guest?.isBundle && [...this.running.values()].find(({ resource }) => resource === guest.container);
    return container ? { ...instance, node: container.place } : instance;
  }

  private markRunning(place: string, resource: string, role: InstanceRole): ObservedInstance {
    const instance = this.instance(place, resource, role);
    this.running.set(keyOf(place, resource), instance);
    this.checkLimits(instance);
    return instance;
  }

  private isOverLimit(resource: string): boolean {
    const same = [...this.running.values()].filter((each) => each.resource === resource);
    return same.length > (this.catalog.resources.get(resource)?.maxActive ?? 1);
  }

  private checkLimits({ resource, service }: ObservedInstance): void {
    const promoted = [...this.running.values()].filter((each) => each.service === service && each.isPromoted);
    if (this.isOverLimit(resource) || promoted.length > (this.catalog.resources.get(resource)?.maxPromoted ?? 1))
      this.activeTwice.add(service);
  }

  private recordLoss(key: string, cause: Loss['cause']): void {
    const instance = this.running.get(key);
    if (!instance) return;
    this.running.delete(key);
    this.losses.push({ ...instance, cause });
    this.interrupted.add(instance.service);
    if (!this.started.has(key)) this.vacated.add(keyOf(instance.node, instance.service));
    this.checkReplaced(instance.service);
  }
}
