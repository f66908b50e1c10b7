import { failureIndex, failures } from '../../../cib/cluster/failcounts.js';
import { withoutInstance } from '../../../cib/cluster/find.js';
import { lateMigrations } from '../../../cib/cluster/late-migrations.js';
import { note } from '../../../cib/cluster/log.js';
import { prefer } from '../../../cib/cluster/model/candidates.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { topResource } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { outdatedSecrets } from '../../../cib/cluster/secret-faults.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { findActionsOn } from '../actions/find.js';
import { kindOf } from '../kinds/kind.js';

/**
 * Applies shutdown locks, late migrations, outdated secrets, locations, stickiness, migration thresholds and exclusive
 * discovery.
 */
export function applyNodeCriteria(cluster: Cluster): void {
  if (cluster.options.shutdownLock) {
    for (const resource of cluster.resources) kindOf(resource).lockToNode(resource);
  }
  for (const { resource, source, target } of lateMigrations(cluster))
    for (const node of cluster.nodes)
      if (node !== target)
        prefer(resource, node, -INFINITY_SCORE, { source: 'migration', id: source.name, other: target.name });
  for (const { resource, node } of outdatedSecrets(cluster))
    prefer(topResource(resource), node, -INFINITY_SCORE, { source: 'secret', id: withoutInstance(resource.id) });
  for (const location of cluster.locations) kindOf(location.resource).applyLocation(location.resource, location);
  for (const resource of cluster.resources) applyStickiness(resource);
  const exclusive = cluster.resources.filter(mayBeExclusive);
  for (const node of cluster.nodes) {
    if (failureIndex(cluster, node).exact.size > 0) {
      for (const resource of cluster.resources) banAfterFailures(resource, node);
    }
    for (const resource of exclusive) applyExclusiveDiscovery(resource, node);
  }
}

/** Stickiness applies only to a resource that is active on exactly one node. */
function applyStickiness(resource: Resource): void {
  if (resource.children.length > 0) {
    for (const child of resource.children) applyStickiness(child);
    return;
  }
  const { activeNodes, stickiness, managed, cluster, candidates } = resource;
  const [node] = activeNodes;
  if (!managed || stickiness < 1 || !node || activeNodes.length > 1) return;
  // In an opt-in cluster, stickiness must not add an allowed node.
  if (cluster.options.symmetric || candidates.has(node)) prefer(resource, node, stickiness, { source: 'stickiness' });
}

function banAfterFailures(resource: Resource, node: Node): void {
  if (resource.children.length > 0) {
    for (const child of resource.children) banAfterFailures(child, node);
    return;
  }
  // Ignore failures that this transition clears.
  if (findActionsOn(resource, 'clear_failcount', node).length > 0) return;
  const banned = hasReachedThreshold(resource, node);
  if (banned) prefer(banned, node, -INFINITY_SCORE, { source: 'failure', failure: { resource, node } });
}

const mayBeExclusive = (resource: Resource): boolean =>
  resource.exclusiveProbes || resource.children.some(mayBeExclusive);

/** With resource-discovery=exclusive, a resource runs only on the nodes of those constraints. */
function applyExclusiveDiscovery(resource: Resource, node: Node): void {
  if (!resource.exclusiveProbes && !topResource(resource).exclusiveProbes) return;
  for (const child of resource.children) applyExclusiveDiscovery(child, node);
  const candidate = resource.candidates.get(node);
  if (!candidate || candidate.probe === 'exclusive') return;
  candidate.score = -INFINITY_SCORE;
  resource.cluster.scoreTrace?.add(resource, node, -INFINITY_SCORE, { source: 'discovery' });
}

/** The resource to ban if `migration-threshold` is reached on the node; otherwise undefined. */
export function hasReachedThreshold(resource: Resource, node: Node): Resource | undefined {
  const threshold = resource.migrationThreshold;
  if (threshold === 0 || resource.failureIgnored) return undefined;
  const { failCount } = failures(resource, node, { effective: true, contained: true });
  if (failCount <= 0 || failCount < threshold) return undefined;
  // Anonymous instances are interchangeable, so the whole clone is banned.
  const banned = resource.unique ? resource : topResource(resource);
  const why = 'due to reaching migration threshold (clean up resource to allow again)';
  const counts = `failures=${failCount} migration-threshold=${threshold}`;
  const text = `${banned.id} cannot run on ${node.name} ${why} | ${counts}`;
  note(resource.cluster, 'warning', 'pcmk__threshold_reached', text);
  return banned;
}
