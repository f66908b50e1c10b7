/** Services that are failed or down without any simulated failure. */
import type { PresentCluster } from '../../../cib/cluster/model/tense.js';
import type { Prediction } from '../../prediction/engine/predict.js';
import { serviceFaults } from '../../prediction/outages.js';
import { crm } from '../../protection/fixes.js';
import { type Account, nodeNames } from '../../services/account.js';
import { finding, type HealthCode, type HealthFinding } from '../codes.js';

/** @param idle the baseline of that cluster */
export function* checkServices(cluster: PresentCluster, idle: Prediction): Iterable<HealthFinding> {
  const { accounts, present, coming } = serviceFaults(cluster, idle);
  const about = (code: HealthCode, resource: string, problem: string): HealthFinding =>
    finding(code, `${resource} ${problem}`, { resource, inspect: crm('resource', 'why', resource) });
  for (const [resource, { instances }] of accounts) {
    const failed = nodeNames(instances.filter(({ state }) => state === 'failed'));
    if (failed.length > 0) yield about('resource-failed', resource, `has failed on ${failed.join(', ')}`);
  }
  for (const [resources, problem] of [
    [present.down, 'is enabled, but does not run'],
    [present.unpromoted, 'has no promoted instance'],
    [coming.down, cluster.options.stopAll ? 'is disabled by stop-all-resources' : 'is enabled, but will be stopped'],
    [coming.unpromoted, 'will have no promoted instance'],
  ] as const)
    for (const resource of resources)
      yield about('resource-down', resource, unseenText(accounts.get(resource)) ?? problem);
}

function unseenText({ state, unseen = [], down = [] }: Partial<Account> = {}): string | undefined {
  const nodes = unseen.join(', ');
  if (state === 'unknown') return `is in an unknown state: this partition has no quorum, and cannot see ${nodes}`;
  return nodes && down.length > 0 ? `was lost with ${nodes}, and is not recovered yet` : undefined;
}
