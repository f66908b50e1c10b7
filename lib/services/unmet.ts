/** The requirements that a state does not meet, and how they are reported. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { firstOf, groupBy } from '../../cib/order/lists.js';
import { excessText } from './account.js';
import { type Excuse, idleWith } from './cib-copy.js';
import { lastingExcess } from './excess.js';
import { AGENTS } from './obstacles/attributes.js';
import { excusesIn } from './obstacles/views.js';
import { type PredictedOutage, predictedOutages } from './predicted-outages.js';
import {
  allowedBy,
  copiesOf,
  instancesFor,
  nameOf,
  type Requirement,
  toRun,
  willRun,
  workingCount,
} from './requirements.js';

/** How long an idle cluster may take to start or promote a resource: agents set scores in their monitors. */
export const OUTAGE_GRACE_MS = 60_000;

/** The most names, or lines of one kind, in a report. */
export const MAX_NAMED = 8;

export const BLOCKED_ON = 'blocked on';

export interface Outage {
  readonly requirement: Requirement;
  /** Such as `not running`. */
  readonly state: string;
}

export interface Unmet {
  readonly outages: readonly Outage[];
  readonly excused: readonly PredictedOutage[];
}

/** Nothing excuses a resource that is active too often, and that the cluster leaves so. */
export function unmet(
  cluster: Cluster,
  requirements: readonly Requirement[],
  requests: Iterable<Excuse> = [],
  obstacles: Iterable<Excuse> = excusesIn(cluster),
): Unmet {
  const excess = requirements.filter((requirement) => lastingExcess(copiesOf(cluster, requirement)).length > 0);
  const short = requirements
    .map((requirement) => allowedBy(cluster, requirement))
    .filter((requirement) => workingCount(cluster, requirement) < requirement.count);
  const excused = predictedOutages(cluster, short, requests, obstacles).filter(
    ({ requirement, count, excuses }) => excuses.length > 0 && workingCount(cluster, requirement) >= count,
  );
  const skipped = new Set(excused.map(({ requirement }) => requirement));
  const down = [...excess, ...short.filter((requirement) => !skipped.has(requirement))];
  return { outages: down.map((requirement) => outageOf(cluster, requirement)), excused };
}

/** A resource that does not run at all is reported as that, whichever instance or role is required. */
export function outageOf(cluster: Cluster, requirement: Requirement): Outage {
  const whole = toRun(nameOf(requirement));
  const excess = lastingExcess(copiesOf(cluster, requirement));
  if (excess.length > 0) return { requirement, state: excessText(excess) };
  const blocked = instancesFor(cluster, whole).flatMap(({ primitive, place }) => (primitive.blocked ? place.name : []));
  if (blocked.length > 0) return { requirement, state: `${BLOCKED_ON} ${blocked.join(', ')}, and may still run` };
  if (workingCount(cluster, whole) === 0) return { requirement: { ...requirement, ...whole }, state: 'not running' };
  const count = workingCount(cluster, requirement);
  const role = requirement.isPromoted ? 'promoted' : 'running';
  return { requirement, state: count > 0 ? `only ${count} of ${requirement.count} instances ${role}` : `not ${role}` };
}

/** Whether agents can still meet these requirements, by setting attributes. */
export function dependsOnAgents(cluster: Cluster, requirements: readonly Requirement[]): boolean {
  const end = requirements.length > 0 && idleWith(cluster, [AGENTS]);
  return end && requirements.every((requirement) => willRun(end, requirement));
}

export const idsOf = (outages: readonly Outage[]): string[] => [
  ...new Set(outages.map(({ requirement }) => requirement.id)),
];

export const outageLines = (outages: readonly Outage[]): string[] =>
  [...groupBy(outages, ({ state }) => state)].map(
    ([state, same]) =>
      `${state}: ${firstOf(idsOf(same), MAX_NAMED)} (see \`crm resource why ${same[0]?.requirement.id}\`)`,
  );
