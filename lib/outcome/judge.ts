/** Decides from the results so far and the cluster's state whether a change has worked. No I/O. */

import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { isRemote } from '../../cib/cluster/model/node.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { hasJoined, isReachable } from '../../cib/cluster/placement/instances.js';
import { operationWaits } from '../../cib/cluster/waits/operations.js';
import { isLasting } from '../../cib/cluster/waits/wait.js';
import { instancesInService, type ResourceExpectation } from '../services/presence.js';
import { awaitsTime, dependsOnAgents } from '../services/wanted.js';
import type { Goal } from '../waiting/waiting.js';
import { type Expectation, isSpontaneous, loopingIn } from './expectation.js';
import { isAsWritten, isDueToOthers, isRedefined, isReturning, isWithdrawn } from './others.js';
import {
  barredAmong,
  type Excuse,
  excuseOfStart,
  isExempt,
  isStoppedOnPurpose,
  missOf,
  type Outage,
  outageLines,
  toRun,
  unmet,
  withoutDormantNodes,
} from './outages.js';
import { fencedText, shortened } from './outcome.js';
import { deviationsFrom, fencedSince, needsOfPlan } from './placement.js';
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
  readonly outages: readonly Outage[];
  /** The primitives whose planned action had not run when the cluster stopped managing them. */
  readonly suspended: readonly string[];
  /** A start is missing, but an agent that the change has started may still allow it. */
  readonly awaitsAgent: boolean;
  readonly problems: readonly string[];
  readonly deviations: readonly string[];
}

const RECONFIGURED = 'the configuration was changed again meanwhile (see `crm cib log`)';

function disturbancesOf(expected: Expectation, cluster: Cluster): string[] {
  const { before, absent, joining } = expected;
  const [then, now] = [before, cluster].map(({ nodes }) =>
    nodes.filter((node) => !isRemote(node) && isReachable(node) && !absent.includes(node.name)).map(({ name }) => name),
  ) as [string[], string[]];
  // On Pacemaker, a cleanup sets this property.
  const isCleanup = new Set([before, cluster].map(({ options }) => options.text.get('last-lrm-refresh'))).size > 1;
  const bootOf = ({ cib }: Cluster, name: string): string | undefined =>
    cib
      .child('status')
      ?.elements('node_state')
      .find((state) => state.get('uname') === name)
      ?.get('boot-id');
  const fenced = fencedSince(before, cluster).filter((name) => !absent.includes(name));
  // A pending node counts as online, and the status may still have its previous boot.
  const isMember = (state: Cluster, name: string): boolean => hasJoined(findNode(state, name));
  const hasLeft = (name: string): boolean =>
    !now.includes(name) || (isMember(before, name) && bootOf(before, name) !== bootOf(cluster, name));
  const hasArrived = (name: string): boolean =>
    !then.includes(name) || (!isMember(before, name) && isMember(cluster, name));
  return [
    ...(isAsWritten(expected, cluster) || isCleanup ? [] : [RECONFIGURED]),
    ...fenced.map(fencedText),
    ...then
      .filter((name) => hasLeft(name) && !fenced.includes(name))
      .map((name) => `${name} was fenced or left the cluster meanwhile (see \`crm history node ${name}\`)`),
    ...now
      .filter((name) => hasArrived(name) && !joining.includes(name))
      .map((name) => `${name} joined the cluster meanwhile`),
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
  const { before, impact, scope, busy, worked } = expected;
  const disturbances = disturbancesOf(expected, cluster);
  const failed = results.filter((each) => each.failed && !each.isMasked);
  const isEarlier = (result: OperationRecord): boolean => isSpontaneous(expected, result);
  const isDisturbed = impact !== undefined && (disturbances.length > 0 || hasForeignAction(expected, cluster));
  const isOnlyCause = !failed.some(isEarlier) && busy.size === 0 && !isDisturbed;
  // A cleanup or a failure-timeout can start these at any time.
  const broken = new Set(
    impact ? recordedFailures(before).flatMap(({ resource }) => (worked.has(resource) ? [] : resource)) : [],
  );
  const isCaused = (name: string): boolean => scope.has(name) || (isOnlyCause && !broken.has(name));
  const looping = loopingIn(expected, results);
  const isRelapse = ({ isInSoak, resource, action }: OperationRecord): boolean =>
    isInSoak === true && worked.has(resource) && action !== 'asyncmon' && !isRedefined(expected, cluster, resource);
  return {
    isOwn: (name) => isCaused(name) && !looping.has(name),
    disturbances,
    failures: failed.filter((each) => (isCaused(each.resource) && !isEarlier(each)) || isRelapse(each)),
  };
}

export function judge(expected: Expectation, results: readonly OperationRecord[], cluster: Cluster): Judgement {
  const { before, impact, goals, busy, ran, worked, woken, mayStop } = expected;
  const attribution = attribute(expected, results, cluster);
  const { isOwn } = attribution;
  const planned = new Set(impact?.effects.map(({ subject }) => withoutInstance(subject)));
  const kept = ran.filter(({ id }) => !planned.has(id) && (worked.has(id) || (isOwn(id) && !busy.has(id))));
  const promised = [...(impact ? needsOfPlan(impact).filter(({ id }) => isOwn(id)) : []), ...kept];
  const stopped = ran.filter(({ id }) => planned.has(id) && (worked.has(id) || isOwn(id)));
  const known = new Set(ran.map(({ id }) => id));
  const added = promised.flatMap(({ id }) => (known.has(id) ? [] : id));
  const unless =
    (isAskedFor: Excuse): Excuse =>
    (_, need) =>
      isAskedFor(cluster, need) ||
      isDueToOthers(expected, cluster, need) ||
      awaitsTime(cluster, need.id) ||
      (!isOwn(need.id) && isReturning(results, cluster, need));
  const isStopped = withoutDormantNodes(before, isStoppedOnPurpose);
  const wasInterrupted = ({ id }: ResourceExpectation): boolean =>
    results.some(
      ({ resource, node, action }) =>
        resource === id &&
        /^(stop|demote)$/.test(action) &&
        instancesInService(before, id).some(({ place }) => place.name === node),
    );
  const isHeldDown = withoutDormantNodes(before, isExempt);
  // Unless the cluster has stopped it, a probe has only found what was down already.
  const isFoundHeld: Excuse = (now, need) =>
    expected.probed.has(need.id) && !wasInterrupted(need) && isHeldDown(now, need);
  const isDeferred: Excuse = (now, need) =>
    (known.has(need.id) ? isStopped : isStoppedOnPurpose)(now, need) || isFoundHeld(now, need);
  const outages = [
    ...unmet(promised, cluster, unless(isDeferred)),
    ...unmet(stopped, cluster, unless(withoutDormantNodes(before, mayStop))),
    ...unmet(woken.map(toRun), cluster, unless(excuseOfStart)),
    ...barredAmong([...added, ...woken], cluster),
  ];
  const down = new Set(outages.map(({ id }) => id));
  const counted = new Set(attribution.failures);
  for (const each of results) if ((each.isMasked || each.failed) && down.has(each.resource)) counted.add(each);
  const surprises = kept
    .filter(({ id }) => impact && isOwn(id) && !busy.has(id) && !down.has(id))
    .filter(wasInterrupted);
  const missed = down.size > 0 ? [] : goals.flatMap((goal) => judgeGoal(expected, goal, cluster) ?? []);
  const isAwaited = (goal: Goal): boolean =>
    goal.kind === 'start' &&
    !expected.doomed.has(goal.id) &&
    missOf(cluster, goal)?.isDeferred === false &&
    dependsOnAgents(cluster, goal.id);
  const texts = (isFailure: boolean): string[] =>
    missed.flatMap((each) => (each.isFailure === isFailure && each.text) || []);
  const deviations = impact ? deviationsFrom(impact, cluster, results, (name) => isOwn(name) && !down.has(name)) : [];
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
      ...surprises.map(({ id }) => `${id} was interrupted, which the plan did not foresee`),
    ],
  };
}

function suspendedIn({ impact }: Expectation, results: readonly OperationRecord[], cluster: Cluster): string[] {
  const unmanaged = new Set(primitivesOf(cluster).flatMap(({ id, managed }) => (managed ? [] : withoutInstance(id))));
  const done = new Set(results.flatMap((each) => (/^(?:stop|monitor|probe)$/.test(each.action) ? [] : each.resource)));
  const due = impact ? needsOfPlan(impact).map(({ id }) => id) : [];
  return [...new Set(due.filter((name) => unmanaged.has(name) && !done.has(name)))];
}

function judgeGoal(
  expected: Expectation,
  goal: Goal,
  cluster: Cluster,
): { text: string; isFailure: boolean } | undefined {
  const miss = missOf(cluster, goal);
  if (!miss) return undefined;
  if (miss.isDeferred) return { text: miss.text, isFailure: false };
  return {
    text: 'id' in goal ? `${miss.text} (see \`crm resource why ${goal.id}\`)` : miss.text,
    isFailure: goal.kind !== 'start' || !isWithdrawn(expected, cluster, goal.id),
  };
}
