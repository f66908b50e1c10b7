/** Finds where resources would go without stickiness. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { bundleOf, cloneOf, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { RESOURCES } from '../../../cib/document/elements.js';
import type { Element } from '../../../cib/xml/element.js';
import { withStatus } from '../../../lib/editing/impact.js';
import { currentState, foresee, placementOf } from '../../../lib/editing/live.js';
import type { PcsContext } from '../cli/context.js';
import { findResources } from './find.js';
import { setMeta } from './primitive.js';

export interface Destination {
  /** A primitive, or the clone or bundle that it is in. */
  readonly id: string;
  readonly node: string;
  readonly isPromoted: boolean;
}

/**
 * The CIB with zero stickiness for these resources (default: all).
 * @throws Refused for an unknown id
 */
export async function withoutStickiness(context: PcsContext, ids: readonly string[]): Promise<Element> {
  const workspace = await context.workspace();
  workspace.edit((editor) => {
    const all = [...editor.section('resources').walk()].filter(({ name }) => RESOURCES.has(name));
    const unknown = ids.filter((id) => !all.some((resource) => resource.id === id));
    for (const id of unknown) context.reports.error(`unable to find a resource/clone/group: ${id}`);
    context.reports.check('');
    const chosen = ids.length === 0 ? all : findResources(editor.cib, ids).flatMap((each) => [...each.walk()]);
    for (const resource of chosen) {
      if (RESOURCES.has(resource.name)) setMeta(editor, resource, new Map([['resource-stickiness', '0']]));
    }
    return [];
  });
  return withStatus(
    workspace.cib,
    (await (await context.cib()).call({ operation: 'query', section: 'status' })).output,
  );
}

/** The destinations of the given resources (default: all) that would move without stickiness. */
export async function destinations(context: PcsContext, ids: readonly string[]): Promise<Destination[]> {
  const client = await context.cib();
  const now = context.world.now();
  const { cluster: wanted } = await foresee(client, await withoutStickiness(context, ids), now.getTime());
  const { cluster } = await currentState(client, now);
  const isChosen = (resource: Resource | undefined): boolean =>
    resource !== undefined && (ids.length === 0 || ids.includes(resource.xml.id ?? '') || isChosen(resource.parent));
  const primitives = primitivesOf(wanted).filter(isChosen);
  const subjects = new Set(primitives.map((each) => (bundleOf(each) ?? cloneOf(each) ?? each).id));
  return [...subjects].flatMap((id) => placesOf(wanted, id)).filter((place) => !isAt(cluster, place));
}

function placesOf(cluster: Cluster, id: string): Destination[] {
  const { promoted, started, unpromoted } = placementOf(cluster, id);
  // A constraint places a bundle by its hosts, not by the guest nodes inside its containers.
  const hostOf = (name: string): string => {
    const container = cluster.nodes.find((node) => node.name === name)?.remote?.container;
    return (container && bundleOf(container) && container.activeNodes[0]?.name) || name;
  };
  const primaries = new Set(promoted.map(hostOf));
  const nodes = new Set([...promoted, ...started, ...unpromoted].map(hostOf));
  return [...nodes].map((node) => ({ id, node, isPromoted: primaries.has(node) }));
}

export const isAt = (cluster: Cluster, { id, node, isPromoted }: Destination): boolean =>
  placesOf(cluster, id).some((place) => place.node === node && (place.isPromoted || !isPromoted));
