/** What can be lifted in a copy of the CIB: the waits that will end, a change's own request, and agents' attributes. */

import { failureIndex } from '../../cib/cluster/failcounts.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { bundleOf, isClone, outermost, withinAll } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { missingTickets } from '../../cib/cluster/placement/services.js';
import { targetRole } from '../../cib/cluster/target-role.js';
import { isTrue } from '../../cib/options/boolean.js';
import { groupBy } from '../../cib/order/lists.js';
import { isBan, UNFINISHED_SUFFIX } from '../../cib/references/relocation.js';
import { sectionEntries, sectionIn } from '../../cib/view/view.js';
import { type Element, equal } from '../../cib/xml/element.js';
import type { Copy, Lift } from './copy.js';
import { clearFailures, enableTicket, startNodes } from './explain/edit.js';
import { attributeOf } from './explain/rule.js';

export const absenceOf = (node: Node, regainsQuorum = false): Lift => ({
  text: `${node.name} is offline`,
  apply(copy) {
    startNodes([node], regainsQuorum).apply(copy.cib);
    copy.release(node);
  },
});

const roleText = (resource: Resource | undefined): string | undefined =>
  resource && { [Role.stopped]: 'is disabled', [Role.unpromoted]: 'is demoted' }[targetRole(resource) as number];

const isSuspended = (resource: Resource | undefined): boolean =>
  isTrue(resource?.meta.get('maintenance')) || !isTrue(resource?.meta.get('is-managed') ?? 'true');

function* resourceWaits(resource: Resource): Iterable<Lift> {
  const { xml, parent, lockNode, locations } = resource;
  const service = outermost(resource).id;
  const role = roleText(resource);
  if (role && role !== roleText(parent)) {
    const apply: Lift['apply'] = (copy) => copy.setMeta(resource, { 'target-role': 'Started' });
    yield { text: `${xml.id} ${role}`, service, defersStart: true, apply };
  }
  if (isSuspended(resource) && !isSuspended(parent)) {
    const apply: Lift['apply'] = (copy) => copy.setMeta(resource, { maintenance: 'false', 'is-managed': 'true' });
    yield { text: `${xml.id} is ${resource.maintenance ? 'in maintenance mode' : 'unmanaged'}`, service, apply };
  }
  for (const { ticket } of missingTickets(resource)) {
    const text = `ticket ${ticket.id} is ${ticket.granted ? 'in standby' : 'not granted'}`;
    yield { text, service, defersStart: true, apply: ({ cib }) => enableTicket(ticket).apply(cib) };
  }
  for (const { id, constraint = id } of locations)
    if (isBan({ id: constraint }) || constraint.endsWith(UNFINISHED_SUFFIX))
      yield { text: `the ban ${constraint} exists`, service, apply: (copy) => copy.element(constraint)?.remove() };
  if (lockNode) yield { ...absenceOf(lockNode), service };
}

/** All that an operator's next step ends. The instances of a clone repeat theirs. */
export function* waitsIn({ options, nodes, resources }: Cluster): Iterable<Lift> {
  for (const [name, isSet] of Object.entries({
    'maintenance-mode': options.maintenanceMode,
    'stop-all-resources': options.stopAll,
  }))
    if (isSet) yield { text: `${name} is set`, apply: (copy) => copy.setOption(name, 'false') };
  for (const node of nodes) {
    if (node.standby && !node.standbyOnFail)
      yield { text: `${node.name} is in standby`, apply: (copy) => copy.release(node, 'standby') };
    if (node.maintenance)
      yield {
        text: `${node.name} is in maintenance mode`,
        suspends: true,
        apply: (copy) => copy.release(node, 'maintenance'),
      };
  }
  for (const resource of withinAll(resources)) if (!resource.removed) yield* resourceWaits(resource);
}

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

/** What has been asked for between two states: new waits, fewer instances, and fewer nodes for a clone. */
export function* requestsSince(before: Cluster, after: Cluster): Iterable<Lift> {
  const earlier = new Set([...waitsIn(before)].map(({ text }) => text));
  for (const wait of waitsIn(after)) if (!earlier.has(wait.text)) yield wait;
  for (const resource of after.resources) {
    const limits = limitsOf(resource);
    const lowered = Object.entries(limitsOf(before.resourcesById.get(resource.id)))
      .filter(([name, former]) => (limits[name] ?? former) < former)
      .map(([name, former]) => [name, String(former)] as const);
    const apply: Lift['apply'] = (copy) => {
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
    const apply: Lift['apply'] = (copy) => {
      copy.element(id)?.remove();
      if (former) sectionIn(copy.cib, 'constraints')?.append(former.clone());
    };
    const text = `the constraint ${id} ${present ? 'exists' : 'is deleted'}`;
    for (const { resource } of locations.get(id ?? '') ?? [])
      yield { text, service: outermost(resource).id, isPartial: true, apply };
  }
}

/** Forgets the failures of some primitives. */
export function cleanUp({ cib, original }: Copy, isChosen = (_: string): boolean => true): void {
  const names = original.nodes.flatMap((node) => [...failureIndex(original, node).stripped.keys()]);
  for (const name of new Set(names.filter(isChosen))) clearFailures(name, undefined).apply(cib);
}

export const PROMOTION_SCORES: Lift = { text: 'no agent has set a score', apply: (copy) => copy.score(() => true) };

/** All that agents can change by setting node attributes: a rule on one neither bans a node nor is needed to allow it. */
export const AGENTS: Lift = {
  text: 'an agent has not set its attribute',
  apply(copy) {
    PROMOTION_SCORES.apply(copy);
    copy.setOption('node-health-strategy', 'none');
    const { locations, nodes } = copy.original;
    for (const { id, constraint = id } of locations) {
      const location = copy.element(constraint);
      if (!location?.parent || !location.some((part) => /^(?!#(?:id|kind))./.test(attributeOf(part) ?? ''))) continue;
      const allows = !location.some((part) => part.get('score')?.startsWith('-') === true);
      for (const { name } of allows ? nodes : []) {
        const plain = location.clone().set('node', name).set('score', '0');
        for (const rule of plain.elements('rule')) rule.remove();
        location.parent.append(plain);
      }
      location.remove();
    }
  },
};
