import type { Node } from '../../../../cib/cluster/model/node.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { hashOrder } from '../../../../cib/order/hash.js';

/** The pairs of primitive and node to clean up. */
export function cleanupTargets(
  resource: Resource,
  node: Node | undefined,
  force: boolean,
): (readonly [Resource, Node])[] {
  if (resource.children.length > 0) return resource.children.flatMap((child) => cleanupTargets(child, node, force));
  const nodes = node ? [node] : nodesFor(resource, force).filter(({ online }) => online);
  return nodes.map((each) => [resource, each] as const);
}

/** The nodes that may have history for the resource, in Pacemaker's order. */
function nodesFor(resource: Resource, force: boolean): Node[] {
  const { probed, candidates, cluster } = resource;
  if (probed.size > 0) return pacemakerOrder([...probed.keys()]);
  if (force) return [...cluster.nodes];
  const nodes = pacemakerOrder([...candidates.nodes]);
  return resource.exclusiveProbes ? nodes.filter((node) => (candidates.get(node)?.score ?? -1) >= 0) : nodes;
}

/** Pacemaker's node lists are in reverse hash table order. */
function pacemakerOrder(nodes: readonly Node[]): Node[] {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  return hashOrder(byId.keys())
    .flatMap((id) => byId.get(id) ?? [])
    .reverse();
}
