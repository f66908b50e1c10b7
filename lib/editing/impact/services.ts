/** Relates effects to their services and to the roles of their instances, and puts the worst first. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { cloneOf, outermost, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { type Instance, instancesWithin } from '../../../cib/cluster/placement/instances.js';
import { serviceOf } from '../../../cib/cluster/placement/services.js';
import { groupBy } from '../../../cib/order/lists.js';
import { isByRename } from './causes.js';
import type { Effect } from './impact.js';

const isOnNode = ({ what }: Effect): boolean => /^(?:Fence|Shutdown)/.test(what);

/** The effects on all instances of one primitive, or on the replicas of a bundle. */
function described(effects: readonly Effect[], primitives: readonly Primitive[]): Effect[] {
  const instances = primitives.flatMap(instancesWithin);
  const primaries = instances.filter(({ isPromoted }) => isPromoted);
  const isPromotable = primaries.length > 0 || primitives.some((each) => cloneOf(each)?.promotable);
  const roleOn = (node: string | undefined): NonNullable<Effect['role']> => {
    const isThere = ({ place }: Instance): boolean => place.name === node;
    if (!instances.some(isThere)) return 'Stopped';
    return primaries.some(isThere) ? 'Promoted' : isPromotable ? 'Unpromoted' : 'Started';
  };
  const all = effects.map((effect): Effect => ({ ...effect, role: roleOn(effect.from) }));
  if (primitives.some((each) => serviceOf(each) === undefined)) return all;
  const happening = all.filter(({ blocked, uncertain }) => !blocked && !uncertain);
  const having = (verb: RegExp): Effect[] => happening.filter(({ what }) => verb.test(what));
  const stops = having(/^Stop/);
  const demotions = happening.filter(
    ({ role, what, from, to }) => role === 'Promoted' && (what === 'Demote' || from !== to),
  );
  const down = new Set([
    ...(stops.length >= instances.length + having(/^Start/).length ? stops : []),
    ...(demotions.length >= primaries.length && having(/promote/i).length === 0 ? demotions : []),
  ]);
  return all.map((effect) => (down.has(effect) && !isByRename(effect) ? { ...effect, staysDown: true } : effect));
}

/** What stays down, what is interrupted, what is not, and what only may be. */
function rankOf(effect: Effect): number {
  if (effect.staysDown) return 0;
  if (effect.uncertain || effect.blocked) return 3;
  return effect.interrupts ? 1 : 2;
}

/**
 * @param cluster has the services after the change
 * @param present has the instances before the effects, and the services of deleted resources
 */
export function byService(effects: readonly Effect[], cluster: Cluster, present = cluster): Effect[] {
  if (effects.length === 0) return [];
  const byName = (each: Cluster) => groupBy(primitivesOf(each), ({ id }) => withoutInstance(id));
  const configured = byName(cluster);
  const existing = present === cluster ? configured : byName(present);
  const primitiveOf = ({ subject }: Effect): Primitive | undefined => {
    const name = withoutInstance(subject);
    return configured.get(name)?.find(({ removed }) => !removed) ?? existing.get(name)?.[0];
  };
  const unitOf = (primitive: Primitive): string => serviceOf(primitive) ?? primitive.id;
  const units = groupBy(primitivesOf(present), unitOf);
  const onResources = effects.filter((effect) => !isOnNode(effect));
  const byUnit = groupBy(onResources, (effect) => {
    const primitive = existing.get(withoutInstance(effect.subject))?.[0] ?? primitiveOf(effect);
    return primitive ? unitOf(primitive) : effect.subject;
  });
  const descriptions = new Map<Effect, Effect>();
  for (const [unit, own] of byUnit)
    for (const [at, effect] of described(own, units.get(unit) ?? []).entries())
      descriptions.set(own[at] as Effect, effect);
  // Within a service, the order stays.
  const all = onResources.map((effect): Effect => {
    const primitive = primitiveOf(effect);
    const service = primitive ? outermost(primitive).id : withoutInstance(effect.subject);
    return { ...effect, service, ...descriptions.get(effect) };
  });
  const services = [...groupBy(all, ({ service }) => service).values()]
    .map((own) => ({ own, rank: own.reduce((worst, effect) => Math.min(worst, rankOf(effect)), Infinity) }))
    .sort((a, b) => a.rank - b.rank);
  return [...effects.filter(isOnNode), ...services.flatMap(({ own }) => own)];
}
