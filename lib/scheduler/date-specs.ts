import { epoch, recheckBy } from '../../cib/cluster/context.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { changesOf, dateExpressions } from '../../cib/rules/changes.js';

/** Asks for a transition when a `date_spec` next begins or ceases to hold. Pacemaker waits for its periodic recheck. */
export function awaitDateSpecs(cluster: Cluster): void {
  if (!cluster.safeguards || cluster.ruleInputsUsed.time === 0) return;
  for (const expression of dateExpressions(cluster.cib).filter((each) => each.child('date_spec'))) {
    const [next] = changesOf(expression, epoch(cluster), cluster.clock);
    if (next !== undefined) recheckBy(cluster, next);
  }
}
