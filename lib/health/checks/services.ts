/** Services that are failed or down without any simulated failure. */
import type { PresentCluster } from '../../../cib/cluster/model/tense.js';
import type { Prediction } from '../../prediction/engine/predict.js';
import { serviceFaults } from '../../prediction/outages.js';
import { crm } from '../../protection/fixes.js';
import { excessText, nodeNames, nodesOutOfSight } from '../../services/account.js';
import { finding, type HealthCode, type HealthFinding } from '../codes.js';

/** @param idle the baseline of that cluster */
export function* checkServices(cluster: PresentCluster, idle: Prediction): Iterable<HealthFinding> {
  const { accounts, present, unknown, coming } = serviceFaults(cluster, idle);
  const about = (code: HealthCode, resource: string, problem: string): HealthFinding =>
    finding(code, `${resource} ${problem}`, { resource, inspect: crm('resource', 'why', resource) });
  for (const [resource, { instances, excess }] of accounts) {
    if (excess.length > 0) yield about('resource-multi-active', resource, `is ${excessText(excess)}`);
    const failed = nodeNames(instances.filter(({ state }) => state === 'failed'));
    if (failed.length > 0) yield about('resource-failed', resource, `has failed on ${failed.join(', ')}`);
  }
  const unseen = nodesOutOfSight(cluster).join(', ');
  for (const resource of unknown) {
    const problem = unseen
      ? `is in an unknown state: this partition has no quorum, and cannot see ${unseen}`
      : `was lost with ${accounts.get(resource)?.unseen.join(', ')}, and is not recovered yet`;
    yield about('resource-down', resource, problem);
  }
  for (const [resources, problem] of [
    [present.down, 'is enabled, but does not run'],
    [present.unpromoted, 'has no promoted instance'],
    [coming.down, cluster.options.stopAll ? 'is disabled by stop-all-resources' : 'is enabled, but will be stopped'],
    [coming.unpromoted, 'will have no promoted instance'],
  ] as const)
    for (const resource of resources) yield about('resource-down', resource, problem);
}
