/** Services that are failed or down without any simulated failure. */
import type { PresentCluster } from '../../../cib/cluster/model/tense.js';
import type { Prediction } from '../../prediction/engine/predict.js';
import { serviceFaults } from '../../prediction/outages.js';
import { crm } from '../../protection/fixes.js';
import { finding, type HealthCode, type HealthFinding } from '../codes.js';

/** @param idle the baseline of that cluster */
export function* checkServices(cluster: PresentCluster, idle: Prediction): Iterable<HealthFinding> {
  const { failed, unreachable, present, coming } = serviceFaults(cluster, idle);
  const about = (code: HealthCode, resource: string, problem: string): HealthFinding =>
    finding(code, `${resource} ${problem}`, { resource, inspect: crm('resource', 'why', resource) });
  for (const [resource, nodes] of failed) yield about('resource-failed', resource, `has failed on ${nodes.join(', ')}`);
  for (const resource of present.down) {
    const lost = unreachable.get(resource)?.join(', ');
    yield about(
      'resource-down',
      resource,
      lost ? `was lost with ${lost}, and is not recovered yet` : 'is enabled, but does not run',
    );
  }
  for (const [resources, problem] of [
    [present.unpromoted, 'has no promoted instance'],
    [coming.down, 'is enabled, but will be stopped'],
    [coming.unpromoted, 'will have no promoted instance'],
  ] as const)
    for (const resource of resources) yield about('resource-down', resource, problem);
}
