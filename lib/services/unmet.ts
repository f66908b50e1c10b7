/** The demands that a state does not meet, and how they are reported. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { firstOf, groupBy } from '../../cib/order/lists.js';
import { excessText } from './account.js';
import { type Lift, played } from './copy.js';
import { allowedBy, copiesOf, type Demand, instancesFor, nameOf, toRun, willRun, workingCount } from './demands.js';
import { lastingExcess } from './excess.js';
import { AGENTS } from './obstacles/attributes.js';
import { waitsIn } from './obstacles/views.js';
import { type Shortfall, shortfallsOf } from './shortfalls.js';

/** How long an idle cluster may take to start or promote a resource: agents set scores in their monitors. */
export const OUTAGE_GRACE_MS = 60_000;

/** The most names, or lines of one kind, in a report. */
export const MAX_NAMED = 8;

export const BLOCKED_ON = 'blocked on';

export interface Outage {
  readonly demand: Demand;
  /** Such as `not running`. */
  readonly state: string;
}

export interface Unmet {
  readonly outages: readonly Outage[];
  readonly waiting: readonly Shortfall[];
}

/** Nothing excuses a resource that is active too often, and that the cluster leaves so. */
export function unmet(
  cluster: Cluster,
  demands: readonly Demand[],
  requests: Iterable<Lift> = [],
  waits: Iterable<Lift> = waitsIn(cluster),
): Unmet {
  const excess = demands.filter((demand) => lastingExcess(copiesOf(cluster, demand)).length > 0);
  const short = demands
    .map((demand) => allowedBy(cluster, demand))
    .filter((demand) => workingCount(cluster, demand) < demand.count);
  const waiting = shortfallsOf(cluster, short, requests, waits).filter(
    ({ demand, count, lifts }) => lifts.length > 0 && workingCount(cluster, demand) >= count,
  );
  const excused = new Set(waiting.map(({ demand }) => demand));
  const down = [...excess, ...short.filter((demand) => !excused.has(demand))];
  return { outages: down.map((demand) => outageOf(cluster, demand)), waiting };
}

/** A resource that does not run at all is reported as that, whichever instance or role is demanded. */
export function outageOf(cluster: Cluster, demand: Demand): Outage {
  const whole = toRun(nameOf(demand));
  const excess = lastingExcess(copiesOf(cluster, demand));
  if (excess.length > 0) return { demand, state: excessText(excess) };
  const blocked = instancesFor(cluster, whole).flatMap(({ primitive, place }) => (primitive.blocked ? place.name : []));
  if (blocked.length > 0) return { demand, state: `${BLOCKED_ON} ${blocked.join(', ')}, and may still run` };
  if (workingCount(cluster, whole) === 0) return { demand: { ...demand, ...whole }, state: 'not running' };
  const count = workingCount(cluster, demand);
  const role = demand.isPromoted ? 'promoted' : 'running';
  return { demand, state: count > 0 ? `only ${count} of ${demand.count} instances ${role}` : `not ${role}` };
}

/** Whether agents can still meet these demands, by setting attributes. */
export function dependsOnAgents(cluster: Cluster, demands: readonly Demand[]): boolean {
  const end = demands.length > 0 && played(cluster, [AGENTS]);
  return end && demands.every((demand) => willRun(end, demand));
}

export const idsOf = (outages: readonly Outage[]): string[] => [...new Set(outages.map(({ demand }) => demand.id))];

export const outageLines = (outages: readonly Outage[]): string[] =>
  [...groupBy(outages, ({ state }) => state)].map(
    ([state, same]) => `${state}: ${firstOf(idsOf(same), MAX_NAMED)} (see \`crm resource why ${same[0]?.demand.id}\`)`,
  );
