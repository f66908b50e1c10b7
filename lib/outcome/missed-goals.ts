/** Whether a state has the goal of a command, and the primaries that a change adds. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { lacksQuorum } from '../../cib/cluster/quorum.js';
import { causeLines } from '../services/cause.js';
import { idleWith } from '../services/cib-copy.js';
import { causesOf } from '../services/find-causes.js';
import { PROMOTION_SCORES } from '../services/obstacles/attributes.js';
import { excusesIn } from '../services/obstacles/views.js';
import { type PredictedOutage, predictedOutages } from '../services/predicted-outages.js';
import { nodesByRole, servingNodes } from '../services/presence.js';
import { allowedBy, toPromote, toRun, toStart, willRun, workingCount } from '../services/requirements.js';
import { type Outage, outageOf, unmet } from '../services/unmet.js';
import { enabledParts, type Goal, missedGoal } from '../waiting/waiting.js';

/** The running resources whose promotion the constraints forbid. An agent may have its reasons to set no score. */
export function forbiddenPromotions(ids: readonly string[], cluster: Cluster): Outage[] {
  const unpromoted = ids
    .map((id) => allowedBy(cluster, toPromote(id)))
    .filter((each) => !willRun(cluster, each) && workingCount(cluster, toRun(each.id)) > 0);
  if (unpromoted.length === 0) return [];
  const scored = idleWith(cluster, [PROMOTION_SCORES]);
  // These have not been promoted before.
  const obstacles = excusesIn(scored).map((each) => ({ ...each, isForNew: false }));
  return predictedOutages(scored, unpromoted, [], obstacles).flatMap(({ requirement, excuses }) =>
    excuses.length > 0 ? [] : outageOf(cluster, requirement),
  );
}

/** How a command has missed its goal. A start that only waits for an operator's next step is deferred. */
export function missOf(cluster: Cluster, goal: Goal): { text: string; isDeferred: boolean } | undefined {
  const problem = missedGoal(cluster, goal);
  if (problem === undefined) return undefined;
  // A ban from the last node asks for the stop.
  if (goal.kind === 'ban' && servingNodes(nodesByRole(cluster, goal.id)).length === 0) return undefined;
  const { outages, excused } = unmet(cluster, goal.kind === 'start' ? enabledParts(cluster, goal.id).map(toStart) : []);
  const isDeferring = ({ excuses }: PredictedOutage): boolean => excuses.some((each) => each.defersStart);
  if (outages.length === 0 && excused.length > 0 && excused.every(isDeferring)) {
    const reasons = new Set(excused.flatMap(({ excuses }) => excuses.map(({ text }) => text)));
    return { text: `${problem} yet: ${[...reasons].join('; ')}`, isDeferred: true };
  }
  if ((goal.kind === 'start' || goal.kind === 'promote') && lacksQuorum(cluster))
    return { text: `${problem}; the cluster has no quorum`, isDeferred: false };
  const target = goal.kind === 'move' && findNode(cluster, goal.node);
  const [cause] = target ? causeLines(causesOf(cluster, goal.id, target.name).filter(({ node }) => node)) : [];
  return { text: cause ? `${problem}; ${cause}` : problem, isDeferred: false };
}
