/** Relates effects to their services and to the roles of their instances, and puts the worst first. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { cloneOf, outermost, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { type Instance, instancesWithin } from '../../../cib/cluster/placement/instances.js';
import { groupBy } from '../../../cib/order/lists.js';
import { configuredPrimitives } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { isByRename } from './causes.js';
import type { Effect } from './impact.js';

const isOnNode = ({ what }: Effect): boolean => /^(?:Fence|Shutdown)/.test(what);

/** The effects on all instances of one primitive. */
function described(effects: readonly Effect[], primitives: readonly Primitive[], service: string): Effect[] {
  const instances = primitives.flatMap(instancesWithin);
  const primaries = instances.filter(({ isPromoted }) => isPromoted);
  const isPromotable = primaries.length > 0 || primitives.some((each) => cloneOf(each)?.promotable);
  const roleOn = (node: string | undefined): NonNullable<Effect['role']> => {
    const isThere = ({ place }: Instance): boolean => place.name === node;
    if (!instances.some(isThere)) return 'Stopped';
    return primaries.some(isThere) ? 'Promoted' : isPromotable ? 'Unpromoted' : 'Started';
  };
  const all = effects.map((effect): Effect => ({ ...effect, service, role: roleOn(effect.from) }));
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
 * @param cluster has the status before the effects
 * @param base the CIB before the change, which has the services of deleted resources
 */
export function byService(effects: readonly Effect[], cluster: Cluster, base: Element): Effect[] {
  if (effects.length === 0) return [];
  const primitives = groupBy(primitivesOf(cluster), ({ id }) => withoutInstance(id));
  let formerServices: ReadonlyMap<string, string> | undefined;
  const serviceOf = (name: string): string => {
    const configured = primitives.get(name)?.find(({ removed }) => !removed);
    if (configured) return outermost(configured).id;
    formerServices ??= new Map(configuredPrimitives(base).map(({ id, top }) => [id, top.id]));
    return formerServices.get(name) ?? name;
  };
  const onResources = effects.filter((effect) => !isOnNode(effect));
  const byName = groupBy(onResources, ({ subject }) => withoutInstance(subject));
  const queues = new Map(
    [...byName].map(([name, own]) => [name, described(own, primitives.get(name) ?? [], serviceOf(name))]),
  );
  // Within a service, the order stays.
  const all = onResources.flatMap(({ subject }) => queues.get(withoutInstance(subject))?.shift() ?? []);
  const services = [...groupBy(all, ({ service }) => service).values()]
    .map((own) => ({ own, rank: own.reduce((worst, effect) => Math.min(worst, rankOf(effect)), Infinity) }))
    .sort((a, b) => a.rank - b.rank);
  return [...effects.filter(isOnNode), ...services.flatMap(({ own }) => own)];
}
