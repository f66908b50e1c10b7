/** Relates effects to their services and to the roles of their instances, and puts the worst first. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { cloneOf, outermost, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { Role as Roles } from '../../../cib/cluster/model/role.js';
import { type Instance, instancesWithin } from '../../../cib/cluster/placement/instances.js';
import { configuredIdOf, servesClients, wantedRole } from '../../../cib/cluster/placement/services.js';
import { groupBy } from '../../../cib/order/lists.js';
import type { Effect } from './impact.js';

type Role = NonNullable<Effect['role']>;
type Ids = ReadonlySet<string>;

const byName = (cluster: Cluster): Map<string, Primitive[]> =>
  groupBy(primitivesOf(cluster), ({ id }) => withoutInstance(id));
const unitOf = (primitive: Primitive): string => configuredIdOf(primitive) ?? primitive.id;
const isOnNode = ({ what }: Effect): boolean => /^(?:Fence|Shutdown)/.test(what);

function roleOn(node: string | undefined, primitives: readonly Primitive[], instances: readonly Instance[]): Role {
  const there = instances.filter(({ place }) => place.name === node);
  if (there.length === 0) return 'Stopped';
  if (there.some(({ isPromoted }) => isPromoted)) return 'Promoted';
  const isPromotable =
    instances.some(({ isPromoted }) => isPromoted) || primitives.some((each) => cloneOf(each)?.promotable);
  return isPromotable ? 'Unpromoted' : 'Started';
}

/** The effects after which no instance remains, or no promoted one. An operation that is delayed does not happen. */
function finalAmong(effects: readonly Effect[], all: readonly Instance[]): Set<Effect> {
  const happening = effects.filter(({ blocked, uncertain }) => !blocked && !uncertain);
  const timely = happening.filter(({ delayed }) => !delayed);
  const having = (verb: RegExp): Effect[] => timely.filter(({ what }) => verb.test(what));
  const unstarted = happening.filter(({ delayed }) => delayed?.includes('start'));
  const stranded = unstarted.filter(({ from, delayed }) => from !== undefined && !delayed?.includes('stop'));
  const instances = timely.length < happening.length ? all.filter(({ place }) => !place.unclean) : all;
  const stops = [...having(/^Stop/), ...stranded];
  const demotions = [...timely.filter(({ what, from, to }) => what === 'Demote' || from !== to), ...stranded].filter(
    ({ role }) => role === 'Promoted',
  );
  const primaries = instances.filter(({ isPromoted }) => isPromoted);
  const leavesNone = stops.length >= instances.length + having(/^Start/).length;
  const leavesNoPrimary = demotions.length >= primaries.length && having(/promote/i).length === 0;
  return new Set([...(leavesNone ? [...stops, ...unstarted] : []), ...(leavesNoPrimary ? demotions : [])]);
}

/** Adds `role` and `staysDown` to the effects on the primitives of one unit. */
function described(effects: readonly Effect[], primitives: readonly Primitive[], renamed: Ids): Effect[] {
  const instances = primitives.flatMap(instancesWithin);
  const all = effects.map((effect): Effect => ({ ...effect, role: roleOn(effect.from, primitives, instances) }));
  if (primitives.some((each) => configuredIdOf(each) === undefined)) return all;
  const final = finalAmong(all, instances);
  const staysDown = (effect: Effect): boolean => final.has(effect) && !renamed.has(withoutInstance(effect.subject));
  return all.map((effect) => (staysDown(effect) ? { ...effect, staysDown: true } : effect));
}

/** What stays down, what is interrupted, what is not, and what only may be. */
function rankOf(effect: Effect): number {
  if (effect.staysDown) return 0;
  if (effect.uncertain || effect.blocked) return 3;
  return effect.interrupts ? 1 : 2;
}

/** Keeps the effects of a service together, and in their order. */
function worstFirst(effects: readonly Effect[]): Effect[] {
  return [...groupBy(effects, ({ service }) => service).values()]
    .map((own) => ({ own, rank: own.reduce((worst, effect) => Math.min(worst, rankOf(effect)), Infinity) }))
    .sort((a, b) => a.rank - b.rank)
    .flatMap(({ own }) => own);
}

/** Finds the primitives that effects name. A unit has all instances of one primitive, or the replicas of a bundle. */
class Subjects {
  private readonly configured: ReadonlyMap<string, readonly Primitive[]>;
  private readonly existing: ReadonlyMap<string, readonly Primitive[]>;
  /** The primitives before the effects. */
  readonly byUnit: ReadonlyMap<string, readonly Primitive[]>;

  constructor(cluster: Cluster, present: Cluster) {
    this.configured = byName(cluster);
    this.existing = present === cluster ? this.configured : byName(present);
    this.byUnit = groupBy(primitivesOf(present), unitOf);
  }

  unit({ subject }: Effect): string {
    const name = withoutInstance(subject);
    const primitive = this.before(name) ?? this.after(name);
    return primitive ? unitOf(primitive) : subject;
  }

  service({ subject }: Effect): string {
    const name = withoutInstance(subject);
    const primitive = this.after(name) ?? this.before(name);
    return primitive ? outermost(primitive).id : name;
  }

  private before(name: string): Primitive | undefined {
    return this.existing.get(name)?.[0];
  }

  private after(name: string): Primitive | undefined {
    return this.configured.get(name)?.find(({ removed }) => !removed);
  }
}

/**
 * @param cluster has the services after the change
 * @param present has the instances before the effects, and the services of deleted resources
 * @param renamed the primitives that go on under another id
 */
export function byService(
  effects: readonly Effect[],
  cluster: Cluster,
  present = cluster,
  renamed: Ids = new Set(),
): Effect[] {
  if (effects.length === 0) return [];
  const subjects = new Subjects(cluster, present);
  const onResources = effects.filter((effect) => !isOnNode(effect));
  const descriptions = new Map<Effect, Effect | undefined>();
  for (const [unit, own] of groupBy(onResources, (effect) => subjects.unit(effect))) {
    const results = described(own, subjects.byUnit.get(unit) ?? [], renamed);
    for (const [at, effect] of own.entries()) descriptions.set(effect, results[at]);
  }
  const all = onResources.map((effect) => ({
    ...effect,
    service: subjects.service(effect),
    ...descriptions.get(effect),
  }));
  return [...effects.filter(isOnNode), ...worstFirst(all)];
}

/**
 * The services that the effects leave down or without a primary, although they are enabled.
 * @param effects from `byService`
 */
export function lastingOutages(effects: readonly Effect[], cluster: Cluster): string[] {
  const final = effects.filter(({ staysDown, delayed }) => staysDown && !delayed);
  if (final.length === 0 || cluster.options.stopAll) return [];
  const primitives = byName(cluster);
  const isWanted = ({ what, subject, role }: Effect): boolean => {
    const primitive = primitives.get(withoutInstance(subject))?.find(({ removed }) => !removed);
    const lost = what === 'Stop' && role !== 'Promoted' ? Roles.started : Roles.promoted;
    return primitive !== undefined && servesClients(primitive) && wantedRole(primitive) >= lost;
  };
  return [...new Set(final.filter(isWanted).map(({ service, subject }) => service ?? subject))];
}
