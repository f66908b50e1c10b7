import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { hashOrder } from '../../../cib/order/hash.js';
import { CibError } from '../../../cib/result/error.js';
import type { Report } from '../report.js';
import { checksOf, checksView } from '../why/checks.js';
import type { Cleaner, Failures } from './cleaner.js';

/**
 * Have a resource forgotten, part by part and node by node, and say what may
 * still keep it from running. In a file there is no cluster that could do it: then there is no `cleaner`.
 */
export async function forget(
  resource: Resource,
  node: Node | undefined,
  force: boolean,
  report: Report,
  cleaner: Cleaner | undefined,
  failures: Failures | undefined,
): Promise<void> {
  try {
    for (const [part, place] of placesOf(resource, node, force)) {
      if (!place.probesAllowed) {
        report.error(`Unable to clean up ${part.id} because resource discovery disabled on ${place.name}`);
        throw new CibError('ENOTSUP');
      }
      if (cleaner) await cleaner.forget(part, place, failures);
      else report.error(`Dry run: skipping clean-up of ${part.id} on ${place.name} due to CIB_file`);
    }
  } catch (error) {
    // Pacemaker ends well even so
    if (error instanceof CibError && error.code === 'ENOTSUP') return;
    throw error;
  }
  if (!report.quiet) report.show(checksView(checksOf(resource, node)));
}

/** Each primitive in a resource, with each node where something may be known of it. */
function placesOf(resource: Resource, node: Node | undefined, force: boolean): (readonly [Resource, Node])[] {
  if (resource.children.length > 0) return resource.children.flatMap((child) => placesOf(child, node, force));
  const nodes = node ? [node] : nodesFor(resource, force).filter(({ online }) => online);
  return nodes.map((each) => [resource, each] as const);
}

/** Nodes where something may be known of it, in the order in which Pacemaker comes across them. */
function nodesFor(resource: Resource, force: boolean): Node[] {
  const { probed, candidates, cluster } = resource;
  if (probed.size > 0) return peerOrder([...probed.keys()]);
  if (force) return [...cluster.nodes];
  const nodes = peerOrder([...candidates.nodes]);
  return resource.exclusiveProbes ? nodes.filter((node) => (candidates.get(node)?.score ?? -1) >= 0) : nodes;
}

/** It takes its lists of them from hash tables, backwards. */
function peerOrder(nodes: readonly Node[]): Node[] {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  return hashOrder(byId.keys())
    .flatMap((id) => byId.get(id) ?? [])
    .reverse();
}
