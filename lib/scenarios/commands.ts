/** Applies an operator's command to a copy of the configuration, with the code of the real command. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { within } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { Cib } from '../../cib/document/cib.js';
import { RESOURCES } from '../../cib/document/elements.js';
import { performNow } from '../../cib/operations/perform.js';
import { moveIds } from '../../cib/references/relocation.js';
import { CibError } from '../../cib/result/error.js';
import { assign, holderOf, plainPairs } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import { clonedIn, freeId, isImplied, membersWith, setAttribute } from '../editing/edits.js';
import { withStatus } from '../editing/impact.js';
import { planBan, planClear, planMove } from '../editing/operations.js';
import { Configuration } from '../editing/workspace.js';
import type { OperatorEvent, ResourceReference } from './scenario.js';
import { StepFailure } from './step-failure.js';

/**
 * @param stored the cluster's CIB, which may have an older schema
 * @returns the changed configuration
 * @throws StepFailure if the command would be refused
 */
export function configurationAfter(
  cluster: Cluster,
  event: OperatorEvent,
  nodes: readonly Node[],
  stored: Element = cluster.cib,
): Element {
  const cib = withStatus(stored, new Element('status')).clone();
  const used = new Set([...cib.walk()].flatMap(({ id }) => id ?? []));
  switch (event.kind) {
    case 'cluster-maintenance':
      setProperty(cib, 'maintenance-mode', String(event.isOn), used);
      break;
    case 'node-mode':
      for (const node of nodes)
        setAttribute(entryOf(cib, node), 'instance_attributes', [event.name, event.value], used, `nodes-${node.id}`);
      break;
    case 'resource-maintenance':
      setMeta(cib, event.resource.id, ['maintenance', String(event.isOn)], used);
      break;
    case 'start':
    case 'stop':
      setMeta(cib, event.resource.id, ['target-role', event.kind === 'start' ? 'Started' : 'Stopped'], used);
      break;
    default:
      if (event.kind === 'move' && nodes.length > 1) throw new StepFailure('a resource can move to one node only');
      for (const node of nodes.length > 0 ? nodes : [undefined])
        relocate(cluster, cib, event.kind, event.resource, node);
  }
  return cib.child('configuration') as Element;
}

/** A remote or guest node has no entry until it gets an attribute. */
function entryOf(cib: Element, { id, name }: Node): Element {
  const nodes = cib.child('configuration')?.child('nodes') as Element;
  return nodes.child('node', id) ?? nodes.append(new Element('node', { id, type: 'remote', uname: name }));
}

function setProperty(cib: Element, name: string, value: string, used: Set<string>): void {
  assign(cib.child('configuration')?.child('crm_config') as Element, 'cluster_property_set', name, value, {
    set: () => new Element('cluster_property_set', { id: freeId('cib-bootstrap-options', used) }),
    pair: (set, name) => new Element('nvpair', { id: freeId(`${set.id}-${name}`, used), name, value }),
    position: 0,
  });
}

function setMeta(cib: Element, id: string, [name, value]: readonly [string, string], used: Set<string>): void {
  const resource = [...cib.walk()].find((each) => each.id === id && RESOURCES.has(each.name));
  if (!resource) throw new StepFailure(`${id} is not a resource in the configuration`);
  const holder = holderOf(resource);
  for (const member of [...clonedIn(holder), ...membersWith(holder, name)])
    for (const own of plainPairs(member, 'meta_attributes', name)) own.remove();
  const removes = isImplied(new Configuration(cib), holder, name, value);
  setAttribute(holder, 'meta_attributes', [name, removes ? undefined : value], used);
}

const PLANS = { move: planMove, ban: planBan, clear: planClear };

function relocate(
  cluster: Cluster,
  cib: Element,
  kind: keyof typeof PLANS,
  { id, role }: ResourceReference,
  node: Node | undefined,
): void {
  const top = cluster.resources.find((each) => [...within(each)].some(({ xml }) => xml.id === id)) as Resource;
  // A constraint cannot refer to a resource inside a clone or bundle.
  const resource = top.xml.name === 'group' ? (top.children.find((each) => each.id === id) ?? top) : top;
  const { now } = cluster.run;
  if (role === 'unpromoted') throw new StepFailure('only the promoted role can be moved or banned by itself');
  try {
    const target = { id: resource.id, resource, node, promoted: role === 'promoted' };
    const { requests } = PLANS[kind]({ cluster, cib }, target, new Date(now));
    // XPath requests are asynchronous, so they are skipped below. They only delete a move constraint that has a
    // lifetime, so delete that constraint here.
    if (kind !== 'ban')
      cib
        .child('configuration')
        ?.child('constraints')
        ?.child('rsc_location', moveIds(resource.id).constraint)
        ?.remove();
    const document = new Cib(cib);
    for (const request of requests.filter(({ xpath }) => xpath === undefined))
      void performNow(document, request, { now });
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    throw new StepFailure(error.code === 'already' ? `${id} already runs on ${node?.name}` : error.message);
  }
}
