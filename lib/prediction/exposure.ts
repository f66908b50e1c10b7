/** Finds the lasting outages that the loss of a node would cause after a change, but not before it. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { outagesIn } from '../../cib/cluster/placement/services.js';
import type { Renames } from '../../cib/merge/recorded.js';
import { groupIndex, shortNames } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { QuorumVotes } from '../corosync/votes.js';
import type { Environment } from '../os/environment.js';
import { savedVotes } from '../protection/read-votes.js';
import { schedule } from '../scheduler/schedule.js';
import { audit, type Consequence, isHarmful } from './audit.js';
import { baseline } from './engine/predict.js';
import { infrastructureOf } from './infrastructure.js';
import { votesOf } from './start.js';

/** A new single point of failure: after the change, losing this node would cause a lasting outage. */
export interface Exposure {
  readonly node: string;
  readonly resources: readonly string[];
  readonly reason?: string;
}

export interface ScheduledChange {
  /** The CIBs before and after the change. */
  readonly base: Element;
  readonly cib: Element;
  /** Milliseconds since 1970-01-01 UTC. */
  readonly now: number;
  /** The scheduler's result for `cib`, or for the idle cluster if the caller has played the actions already. */
  readonly after: Cluster;
  readonly renames?: Renames | undefined;
}

export const exposuresOf = async (change: ScheduledChange, env: Environment): Promise<Exposure[]> =>
  addedExposures(change, savedVotes(change.cib) ?? (await votesOf({ env }, change.after)));

export function addedExposures(
  { base, cib, now, after, renames }: ScheduledChange,
  votes: QuorumVotes | undefined,
): Exposure[] {
  // Suspending all recovery is the purpose of maintenance mode.
  if (after.options.maintenanceMode) return [];
  const auditNodeLoss = (cluster: Cluster, nodes: true | readonly string[]): Consequence[] =>
    audit(baseline(cluster, infrastructureOf(cluster, votes)), { nodes, resources: false, isAboutOutages: true });
  const harmful = auditNodeLoss(after, true).filter(isHarmful);
  if (harmful.length === 0) return [];
  const earlier = auditNodeLoss(
    schedule(base, { now }),
    harmful.map(({ failure }) => failure.node),
  );
  const groups = groupIndex(cib);
  const newIds = new Map(renames);
  return harmful.flatMap((consequence) => {
    const { failure, stalled, losesQuorum } = consequence;
    const old = earlier.find((each) => each.failure.node === failure.node);
    // Losing this node already cost quorum before the change, so the outage is not new.
    if (losesQuorum && old?.losesQuorum) return [];
    const known = new Set(old && outagesIn(old).map((service) => newIds.get(service) ?? service));
    const resources = outagesIn(consequence).filter((service) => !known.has(service));
    const isNewStall = stalled !== undefined && old?.stalled === undefined;
    const reason = stalled ?? (losesQuorum ? 'the cluster has no quorum' : undefined);
    return resources.length > 0 || isNewStall
      ? { node: failure.node, resources: shortNames(groups, resources), ...(reason !== undefined && { reason }) }
      : [];
  });
}
