/** Decides from the results so far and the cluster's state whether a change has worked. No I/O. */

import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { isRemote } from '../../cib/cluster/model/node.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { isReachable } from '../../cib/cluster/placement/instances.js';
import { operationWaits } from '../../cib/cluster/waits/operations.js';
import { isLasting } from '../../cib/cluster/waits/wait.js';
import { equal } from '../../cib/xml/element.js';
import { dependsOnAgents } from '../services/wanted.js';
import { type Goal, placementOf, servingNodes } from '../waiting/waiting.js';
import { type Expectation, isSpontaneous, loopingIn } from './expectation.js';
import { barredAmong, missOf, outageLines, unmet } from './outages.js';
import { fencedText, shortened } from './outcome.js';
import { deviationsFrom, fencedSince, type Need, needsOfPlan, nodesOf, placesIn } from './placement.js';
import { type OperationRecord, recordedFailures } from './records.js';

export interface Attribution {
  /** Whether the change is responsible for what happens to a primitive. */
  isOwn(name: string): boolean;
  /** What else has happened that can cause actions, except failures. */
  readonly disturbances: readonly string[];
  readonly failures: readonly OperationRecord[];
}

export interface Judgement extends Attribution {
  readonly unrelated: readonly OperationRecord[];
  readonly outages: readonly Need[];
  /** The primitives whose planned action had not run when the cluster stopped managing them. */
  readonly suspended: readonly string[];
  /** A start is missing, but an agent that the change has started may still allow it. */
  readonly awaitsAgent: boolean;
  readonly problems: readonly string[];
  readonly deviations: readonly string[];
}

const RECONFIGURED = 'the configuration was changed again meanwhile (see `crm cib log`)';

function disturbancesOf({ before, after, epoch, absent }: Expectation, cluster: Cluster): string[] {
  const [then, now] = [before, cluster].map(({ nodes }) =>
    nodes.filter((node) => !isRemote(node) && isReachable(node) && !absent.includes(node.name)).map(({ name }) => name),
  ) as [string[], string[]];
  const written = after.cib.child('configuration');
  const current = cluster.cib.child('configuration');
  const isAsWritten = Number(cluster.cib.get('epoch')) <= epoch && written && current && equal(written, current);
  // On Pacemaker, a cleanup sets this property.
  const isCleanup = new Set([before, cluster].map(({ options }) => options.text.get('last-lrm-refresh'))).size > 1;
  const bootOf = ({ cib }: Cluster, name: string): string | undefined =>
    cib
      .child('status')
      ?.elements('node_state')
      .find((state) => state.get('uname') === name)
      ?.get('boot-id');
  const fenced = fencedSince(before, cluster).filter((name) => !absent.includes(name));
  const hasLeft = (name: string): boolean => !now.includes(name) || bootOf(before, name) !== bootOf(cluster, name);
  return [
    ...(isAsWritten || isCleanup ? [] : [RECONFIGURED]),
    ...fenced.map(fencedText),
    ...then
      .filter((name) => hasLeft(name) && !fenced.includes(name))
      .map((name) => `${name} was fenced or left the cluster meanwhile (see \`crm history node ${name}\`)`),
    ...now.filter((name) => !then.includes(name)).map((name) => `${name} joined the cluster meanwhile`),
  ];
}

/** A slow probe outside the scope is that of a refresh, and a slow notification can be older than the change. */
const hasForeignAction = ({ scope }: Expectation, cluster: Cluster): boolean =>
  operationWaits(cluster)
    .filter(isLasting)
    .some(({ task, resource = '' }) => (task === 'probe' || task === 'notify') && !scope.has(resource));

/**
 * A change is responsible for its scope. If nothing else can have caused an action, it is responsible for that too,
 * because agents can set attributes that no plan foresees.
 */
export function attribute(expected: Expectation, results: readonly OperationRecord[], cluster: Cluster): Attribution {
  const { before, impact, scope, busy } = expected;
  const disturbances = disturbancesOf(expected, cluster);
  const failed = results.filter((each) => each.failed && !each.isMasked);
  const isEarlier = (result: OperationRecord): boolean => isSpontaneous(expected, result);
  const isDisturbed = impact !== undefined && (disturbances.length > 0 || hasForeignAction(expected, cluster));
  const isOnlyCause = !failed.some(isEarlier) && busy.size === 0 && !isDisturbed;
  // A cleanup or a failure-timeout can start these at any time.
  const broken = new Set(impact ? recordedFailures(before).map(({ resource }) => resource) : []);
  const isCaused = (name: string): boolean => scope.has(name) || (isOnlyCause && !broken.has(name));
  const looping = loopingIn(expected, results);
  return {
    isOwn: (name) => isCaused(name) && !looping.has(name),
    disturbances,
    failures: failed.filter((each) => isCaused(each.resource) && !isEarlier(each)),
  };
}

export function judge(expected: Expectation, results: readonly OperationRecord[], cluster: Cluster): Judgement {
  const { impact, goals, busy, ran, mayStop } = expected;
  const attribution = attribute(expected, results, cluster);
  const { isOwn, disturbances } = attribution;
  const planned = new Set(impact?.effects.map(({ subject }) => withoutInstance(subject)));
  const isUnplanned = (name: string): boolean => isOwn(name) && !planned.has(name) && !busy.has(name);
  const kept = ran.filter(({ name }) => isUnplanned(name));
  const promised = [...(impact ? needsOfPlan(impact).filter(({ name }) => isOwn(name)) : []), ...kept];
  const stopped = ran.filter(({ name }) => isOwn(name) && planned.has(name));
  const known = new Set(ran.map(({ name }) => name));
  const started = promised.flatMap(({ name }) => (known.has(name) ? [] : name));
  const outages = [...unmet(promised, cluster), ...unmet(stopped, cluster, mayStop), ...barredAmong(started, cluster)];
  const down = new Set(outages.map(({ name }) => name));
  const counted = new Set(attribution.failures);
  for (const each of results) if (each.isMasked && down.has(each.resource)) counted.add(each);
  const earlier = placesIn(expected.before);
  const surprises = kept
    .filter(({ name }) => impact && !down.has(name))
    .filter(({ name }) =>
      results.some(
        ({ resource, node, action }) =>
          resource === name && /^(stop|demote)$/.test(action) && nodesOf(earlier, name, false).includes(node),
      ),
    );
  const missed = down.size > 0 ? [] : goals.flatMap((goal) => judgeGoal(goal, cluster, disturbances) ?? []);
  const isAwaited = (goal: Goal): boolean =>
    goal.kind === 'start' &&
    !expected.doomed.has(goal.id) &&
    missOf(cluster, goal)?.isDeferred === false &&
    dependsOnAgents(cluster, goal.id);
  const texts = (isFailure: boolean): string[] =>
    missed.flatMap((each) => (each.isFailure === isFailure && each.text) || []);
  const deviations = impact ? deviationsFrom(impact, placesIn(cluster), (name) => isOwn(name) && !down.has(name)) : [];
  return {
    ...attribution,
    failures: [...counted],
    unrelated: results.filter((each) => each.failed && !each.isMasked && !counted.has(each)),
    outages,
    awaitsAgent: Boolean(impact?.effects.length) && goals.some(isAwaited),
    suspended: suspendedIn(expected, results, cluster).filter(isOwn),
    problems: [...outageLines(outages), ...shortened(texts(true))],
    deviations: [
      ...(deviations.length > 0 ? deviations : texts(false)),
      ...surprises.map(({ name }) => `${name} was interrupted, which the plan did not foresee`),
    ],
  };
}

function suspendedIn({ impact }: Expectation, results: readonly OperationRecord[], cluster: Cluster): string[] {
  const unmanaged = new Set(primitivesOf(cluster).flatMap(({ id, managed }) => (managed ? [] : withoutInstance(id))));
  const done = new Set(results.flatMap((each) => (/^(?:stop|monitor|probe)$/.test(each.action) ? [] : each.resource)));
  const due = impact ? needsOfPlan(impact).map(({ name }) => name) : [];
  return [...new Set(due.filter((name) => unmanaged.has(name) && !done.has(name)))];
}

function judgeGoal(
  goal: Goal,
  cluster: Cluster,
  disturbances: readonly string[],
): { text: string; isFailure: boolean } | undefined {
  const miss = missOf(cluster, goal);
  const runsElsewhere = 'before' in goal && servingNodes(placementOf(cluster, goal.id)).length > 0;
  // A ban from the last node asks for the stop.
  if (!miss || (goal.kind === 'ban' && !runsElsewhere)) return undefined;
  if (miss.isDeferred) return { text: miss.text, isFailure: false };
  return {
    text: 'id' in goal ? `${miss.text} (see \`crm resource why ${goal.id}\`)` : miss.text,
    isFailure: !runsElsewhere && !disturbances.includes(RECONFIGURED),
  };
}
