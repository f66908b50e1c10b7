import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { hashOrder } from '../../../cib/order/hash.js';
import { CibError } from '../../../cib/result/error.js';
import type { Report } from '../report.js';
import { checksOf, checksView } from '../why/checks.js';
import type { Cleaner, FailureFilter } from './cleaner.js';

/**
 * Clean up each primitive of a resource on each node, then report settings that may still keep it from running.
 * @param cleaner undefined for a dry run on a CIB file
 */
export async function cleanResourceTree(
  resource: Resource,
  node: Node | undefined,
  force: boolean,
  report: Report,
  cleaner: Cleaner | undefined,
  failures: FailureFilter | undefined,
): Promise<void> {
  try {
    for (const [part, place] of cleanupTargets(resource, node, force)) {
      if (!place.probesAllowed) {
        report.error(`Unable to clean up ${part.id} because resource discovery disabled on ${place.name}`);
        throw new CibError('ENOTSUP');
      }
      if (cleaner) await cleaner.cleanResource(part, place, failures);
      else report.error(`Dry run: skipping clean-up of ${part.id} on ${place.name} due to CIB_file`);
    }
  } catch (error) {
    // Pacemaker exits with 0 in this case.
    if (error instanceof CibError && error.code === 'ENOTSUP') return;
    throw error;
  }
  if (!report.quiet) report.show(checksView(checksOf(resource, node)));
}

/** The pairs of primitive and node to clean up. */
function cleanupTargets(resource: Resource, node: Node | undefined, force: boolean): (readonly [Resource, Node])[] {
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
