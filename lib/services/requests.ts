/** What a change has asked for, as excuses. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { bundleOf, isClone, outermost } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { groupBy } from '../../cib/order/lists.js';
import { sectionEntries, sectionIn } from '../../cib/view/view.js';
import { type Element, equal } from '../../cib/xml/element.js';
import type { Excuse } from './cib-copy.js';
import { excusesIn } from './obstacles/views.js';

function namesNodes(location: Element): boolean {
  const expressions = [...location.walk()].filter(({ name }) => name === 'expression');
  const isName = (each: Element): boolean => each.get('attribute') === '#uname' && each.get('operation') === 'eq';
  return location.has('node') || (expressions.length > 0 && expressions.every(isName));
}

/** The limits of a clone are meta attributes, and those of a bundle are attributes of its container. */
function limitsOf(resource: Resource | undefined): Record<string, number> {
  const bundle = resource && bundleOf(resource);
  if (bundle)
    return {
      replicas: bundle.replicaCount,
      'replicas-per-host': bundle.replicasPerHost,
      'promoted-max': bundle.promotedMax,
    };
  if (!isClone(resource)) return {};
  const { cloneMax, cloneNodeMax, promotedMax, promotedNodeMax } = resource;
  return {
    'clone-max': cloneMax,
    'clone-node-max': cloneNodeMax,
    'promoted-max': promotedMax,
    'promoted-node-max': promotedNodeMax,
  };
}

/** What has been asked for between two states: new stops, bans and standbys, fewer instances, and fewer nodes for a clone. */
export function* requestsSince(before: Cluster, after: Cluster): Iterable<Excuse> {
  const earlier = new Set(excusesIn(before).map(({ text }) => text));
  for (const excuse of excusesIn(after)) if (!earlier.has(excuse.text)) yield excuse;
  for (const resource of after.resources) {
    const limits = limitsOf(resource);
    const lowered = Object.entries(limitsOf(before.resourcesById.get(resource.id)))
      .filter(([name, former]) => (limits[name] ?? former) < former)
      .map(([name, former]) => [name, String(former)] as const);
    const apply: Excuse['apply'] = (copy) => {
      const engine = bundleOf(resource)?.engine;
      if (!engine) copy.setMeta(resource, Object.fromEntries(lowered));
      else for (const [name, value] of lowered) copy.element(resource.id)?.child(engine)?.set(name, value);
    };
    if (lowered.length > 0) yield { text: `${resource.id} has fewer instances`, service: resource.id, apply };
  }
  const locations = groupBy([...before.locations, ...after.locations], ({ id, constraint = id }) => constraint);
  const [then, now] = [before, after].map(
    ({ cib }) => new Map(sectionEntries(cib, 'constraints', 'rsc_location').map((each) => [each.id, each])),
  ) as [Map<string | undefined, Element>, Map<string | undefined, Element>];
  for (const id of new Set([...then.keys(), ...now.keys()])) {
    const former = then.get(id);
    const present = now.get(id);
    if ((former && present && equal(former, present)) || !namesNodes(present ?? (former as Element))) continue;
    const apply: Excuse['apply'] = (copy) => {
      copy.element(id)?.remove();
      if (former) sectionIn(copy.cib, 'constraints')?.append(former.clone());
    };
    const text = `the constraint ${id} ${present ? 'exists' : 'is deleted'}`;
    for (const { resource } of locations.get(id ?? '') ?? [])
      yield { text, service: outermost(resource).id, isPartial: true, apply };
  }
}
