/** What the CIB says about one resource or node, as plain data. */

import { heldOutText } from '../../cib/cluster/held-nodes.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Location } from '../../cib/cluster/model/constraint.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { bundleOf, isGuest, primitivesIn, printableId, within } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { Role, roleName } from '../../cib/cluster/model/role.js';
import { promotedOf } from '../../cib/cluster/placement/services.js';
import type { AdvisedTimeouts } from '../../cib/document/advised-timeouts.js';
import { maskedValue } from '../../cib/options/secrets.js';
import { groupBy } from '../../cib/order/lists.js';
import { type ResourceView, resourcesIn, sectionEntries } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import { attributeTest, levelsIn } from '../../lib/fencing/configuration.js';
import { Topology, targetText } from '../../lib/fencing/topology.js';
import { dependencyGraph } from '../../lib/scheduler/dependencies/dependencies.js';
import { relationsIn } from '../../lib/scheduler/dependencies/relations.js';
import { type Account, accountOf, nodeNames } from '../../lib/services/account.js';
import { familyOf } from '../../lib/services/bans.js';
import { missingIn } from '../../lib/services/down.js';
import { obstacleLabels } from '../../lib/services/obstacles/views.js';
import { replicasOf } from '../../lib/services/replicas.js';
import type { ValueOf } from '../../lib/shape/shape.js';
import { agentText } from '../../lib/status/primitive.js';
import type { Row } from '../../lib/status/rows/columns.js';
import { constraintRows } from '../../lib/status/rows/constraints.js';
import { failureRows, INTERNAL_ATTRIBUTE, nodeState } from '../../lib/status/rows/rows.js';
import { serviceRows } from '../../lib/status/rows/services.js';
import { nodeSettings, resourceSettings, withOverrides } from './settings.js';
import type { DESCRIPTION } from './shape.js';

export type NodeScore = Description['locations'][number];

/** `shape.ts` documents the fields. */
export type Description = ValueOf<typeof DESCRIPTION>;

export interface Subject {
  readonly id: string;
  /** Describe the node, even if a resource has its name. */
  readonly isNode?: boolean | undefined;
}

export interface Sources {
  /** With its constraints unpacked. */
  readonly present: Cluster;
  /** The same CIB at the time for rules. */
  readonly ruled: Cluster;
  readonly secret: RegExp | undefined;
  /** The advised timeouts that the cluster applies to the subject. */
  readonly advice?: AdvisedTimeouts | undefined;
}

/** @returns undefined unless it is a resource, node, tag or template */
export function describe({ id, isNode }: Subject, sources: Sources): Description | undefined {
  const { present } = sources;
  const views = isNode ? [] : resourcesIn(present.cib);
  const resource = present.resourcesById.get(id);
  const node = present.nodesByName.get(id.toLowerCase());
  // An implicit resource stands for its bundle, unless it has the name of a node.
  const bundle = resource && !node ? bundleOf(resource) : undefined;
  const view =
    views.find((each) => each.id === (resource?.xml.id ?? id)) ?? views.find((each) => each.id === bundle?.id);
  if (view) return describeResource(view, sources);
  if (node) return describeNode(node, sources);
  return isNode ? undefined : describeSet(id, views, present);
}

/** The resources of a service by their configured id. A cloned one has an entry for each instance. */
function partsOf(cluster: Cluster, view: ResourceView): Map<string | undefined, Resource[]> {
  const top = cluster.resourcesById.get(view.top.id);
  return groupBy(top ? [...within(top)] : [], ({ xml }) => xml.id);
}

export function scoresOf(cluster: Cluster, locations: readonly Location[]): NodeScore[] {
  const ends = new Map(constraintRows(cluster, {}).map(({ rule, expires }) => [rule, expires]));
  return locations.flatMap(({ id, resource, nodes, role }) =>
    nodes.map(({ node, score }) => ({
      id,
      resource: printableId(resource),
      node: node.name,
      score,
      role: role === Role.unknown ? undefined : roleName(role),
      expires: ends.get(id) ?? undefined,
    })),
  );
}

const tagsOf = ({ tags }: Cluster, ids: readonly (string | undefined)[]): string[] =>
  [...tags.values()].filter(({ members }) => members.some((id) => ids.includes(id))).map(({ id }) => id);

const newestFirst = (failures: Row<'failures'>[]): Row<'failures'>[] =>
  failures.sort((a, b) => ((a.time ?? '') < (b.time ?? '') ? 1 : -1));

function relationsOf(
  cluster: Cluster,
  id: string,
): Pick<Description, 'needs' | 'indirectNeeds' | 'neededBy' | 'stopsWith'> {
  const graph = dependencyGraph(cluster);
  const { needs, indirectNeeds, neededBy, stopsWith } = relationsIn(graph)(id);
  const stopped = new Set(stopsWith);
  const containers = new Set(graph.resources.map(({ parent }) => parent));
  const leaves = graph.resources.filter((each) => !containers.has(each.id));
  const services = [...groupBy(leaves, ({ service }) => service)].flatMap(([service, members]) => {
    const resources = members.map((each) => each.id).filter((each) => stopped.has(each));
    return resources.length === 0 ? [] : { service, whole: resources.length === members.length, resources };
  });
  return { needs, indirectNeeds: indirectNeeds(), neededBy, stopsWith: services };
}

const stateIn = (account: Account) => ({
  state: account.state,
  ...(missingIn(account).length > 0 && { isDown: true }),
});

function describeResource(view: ResourceView, { present, ruled, secret, advice }: Sources): Description {
  const { id, kind, parent } = view;
  const parts = partsOf(present, view);
  const primitives = primitivesIn(parts.get(id) ?? []);
  const account = accountOf(parts.get(id) ?? []);
  const { instances, needs } = account;
  const replicas = replicasOf(primitives);
  const ruledCopies = partsOf(ruled, view).get(id) ?? [];
  const place = ruled.nodesById.get(instances[0]?.place.id ?? '');
  const description = view.element.get('description');
  const locations = familyOf(ruledCopies).flatMap((each) => each.locations);
  return {
    id,
    kind,
    type: view.isPrimitive && primitives[0] ? agentText(primitives[0]) : undefined,
    parent: parent?.id,
    description: description && maskedValue('', description, secret),
    ...stateIn(account),
    nodes: nodeNames(instances),
    promoted: nodeNames(promotedOf(instances)),
    ...(replicas.length > 0 && { replicas }),
    holds: obstacleLabels(ruledCopies, needs),
    members: view
      .within()
      .filter((each) => each.isPrimitive && each.id !== id)
      .map((each) => ({ id: each.id, ...stateIn(accountOf(parts.get(each.id) ?? [])) })),
    tags: tagsOf(present, [id, parent?.id, view.top.id]),
    settings: withOverrides(
      resourceSettings(view, { now: ruled.run.now, nodeAttributes: place?.attributes, secret, advice }),
      ruledCopies[0],
    ),
    fencingLevels: levelsOfDevice(
      present.cib,
      view.within().map((each) => each.id),
    ),
    locations: scoresOf(ruled, locations),
    unmatchedRules: [...new Set(locations.filter(({ nodes }) => nodes.length === 0).map((each) => each.id))],
    ...relationsOf(ruled, id),
    failures: newestFirst(failureRows(present, { resource: new Set(primitives) })),
  };
}

/** A tag with its members, or a template with its users. */
function describeSet(id: string, views: readonly ResourceView[], cluster: Cluster): Description | undefined {
  const set = cluster.tags.get(id) ?? cluster.templates.get(id);
  if (!set) return undefined;
  const isTag = cluster.tags.has(id);
  const ids = isTag ? set.members : views.filter(({ template }) => template?.id === id).map((each) => each.id);
  return describeMembers(id, isTag ? 'tag' : 'template', ids, cluster);
}

/** An object that has only the state of its members. */
export function describeMembers(id: string, kind: string, ids: readonly string[], cluster: Cluster): Description {
  const viewsById = new Map(resourcesIn(cluster.cib).map((each) => [each.id, each]));
  const members = ids.map((member) => {
    const view = viewsById.get(member);
    const node = cluster.nodesById.get(member);
    const copies = (view && partsOf(cluster, view).get(member)) ?? [];
    return { id: member, copies, state: view ? accountOf(copies).state : node ? nodeState(node) : 'configured' };
  });
  const primitives = primitivesIn(members.flatMap(({ copies }) => copies));
  const { state, instances } = accountOf(primitives);
  return {
    id,
    kind,
    state: primitives.length > 0 ? state : 'configured',
    nodes: nodeNames(instances),
    promoted: nodeNames(promotedOf(instances)),
    holds: [],
    members: members.map(({ id, state }) => ({ id, state })),
    tags: tagsOf(cluster, [id]),
    settings: [],
    locations: [],
    needs: [],
    neededBy: [],
    stopsWith: [],
    failures: newestFirst(failureRows(cluster, { resource: new Set(primitives) })),
  };
}

/** A remote node may have transient attributes without an entry in the configuration. */
function elementOf({ cib }: Cluster, { id }: Node): Element {
  const configured = sectionEntries(cib, 'nodes').find((each) => each.id === id);
  return configured ?? Object.assign(new Element('node', { id }), { parent: cib });
}

function describeNode(node: Node, { present, ruled, secret }: Sources): Description {
  const selection = { node: new Set([node]) };
  const { name, remote } = node;
  const ruledNode = ruled.nodesById.get(node.id) ?? node;
  const settings = nodeSettings(elementOf(present, node), { now: ruled.run.now, secret });
  const modes = (['standby', 'maintenance', 'shutdown'] as const).filter((mode) => ruledNode[mode]);
  const provider = remote && (bundleOf(remote) ?? remote.container ?? remote);
  return {
    id: name,
    kind: 'node',
    type: isGuest(node) ? 'guest' : node.kind,
    state: nodeState(node),
    dc: node === present.dc,
    nodes: [],
    promoted: [],
    holds: heldOutText(present, node) ? [...modes, 'fencing-loop-limit'] : modes,
    members: serviceRows(present, selection, []).map(({ id, state, missing }) => ({
      id,
      state,
      ...(missing !== null && { isDown: true }),
    })),
    tags: tagsOf(present, [node.id]),
    settings: settings.filter((each) => !INTERNAL_ATTRIBUTE.test(each.name)),
    locations: scoresOf(ruled, ruled.locations).filter((each) => each.node === name),
    fencingLevels: levelsOfNode(present.cib, name),
    needs: provider ? [{ dependent: name, needs: provider.id, kind: 'connection', mandatory: true }] : [],
    neededBy: [],
    stopsWith: [],
    failures: newestFirst(failureRows(present, selection)),
  };
}

type Level = NonNullable<Description['fencingLevels']>[number];

const levelsOfDevice = (cib: Element, ids: readonly string[]): Level[] =>
  levelsIn(cib)
    .filter(({ devices }) => devices.some((id) => ids.includes(id)))
    .map((level) => ({ ...level, target: targetText(level.target) }));

/** Only those that the fencer would use: a node's name takes precedence over patterns and attributes. */
function levelsOfNode(cib: Element, target: string): Level[] {
  const topology = new Topology();
  topology.configure(levelsIn(cib));
  const levels = topology.levelsOf(target, attributeTest(cib.child('configuration')?.child('nodes')));
  return [...(levels ?? [])].map(([index, devices]) => ({ target, index, devices }));
}
