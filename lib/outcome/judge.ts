/** Decides from the results so far and the cluster's state whether a change has worked. No I/O. */

import { withoutInstance } from '../../cib/cluster/find.js';
import type { Action } from '../../cib/cluster/model/action.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { isRemote } from '../../cib/cluster/model/node.js';
import { outermost, primitivesOf } from '../../cib/cluster/model/relations.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { hasJoined, isReachable } from '../../cib/cluster/placement/instances.js';
import { operationWaits } from '../../cib/cluster/waits/operations.js';
import { isLasting } from '../../cib/cluster/waits/wait.js';
import { isReprobe } from '../scheduler/actions/reprobes.js';
import { ownerOf } from '../scheduler/graph/deferral.js';
import { dependantsIn } from '../scheduler/graph/probe-effects.js';
import { absenceOf } from '../services/obstacles/edits.js';
import type { PredictedOutage } from '../services/predicted-outages.js';
import { activeNodes, instancesNamed } from '../services/presence.js';
import { allowedBy, nameOf, type Requirement, toRun, willRun, workingCount } from '../services/requirements.js';
import { dependsOnAgents, outageLines, type Unmet, unmet } from '../services/unmet.js';
import { enabledParts, type Goal, pendingActions } from '../waiting/waiting.js';
import { type Expectation, hasOtherCause, loopingIn } from './expectation.js';
import { isAsWritten, isRedefined, laterChanges } from './later-changes.js';
import { forbiddenPromotions, missOf } from './missed-goals.js';
import { fencedText, shortened } from './outcome.js';
import { deviationsFrom, fencedSince, foundByProbes, requirementsOfPlan } from './placement.js';
import { type OperationRecord, recordedFailures, repeats } from './recorded-operations.js';

export interface Attribution {
  /** Whether the change is responsible for what happens to a primitive. */
  isOwn(name: string): boolean;
  /** What else has happened that can cause actions, except failures. */
  readonly disturbances: readonly string[];
  readonly failures: readonly OperationRecord[];
}

export interface Judgement extends Attribution, Unmet {
  readonly unrelated: readonly OperationRecord[];
  /** The primitives whose planned action had not run when the cluster stopped managing them. */
  readonly suspended: readonly string[];
  /** A start is missing, but an agent that the change has started may still allow it. */
  readonly awaitsAgent: boolean;
  readonly problems: readonly string[];
  readonly deviations: readonly string[];
  /** The only deviations are starts that wait for an operator's next step. */
  readonly isDeferred: boolean;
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

const isReprobeResult = ({ reprobed }: Expectation, { action, resource }: OperationRecord): boolean =>
  action === 'probe' && reprobed.has(resource);

/**
 * A change is responsible for its scope. If nothing else can have caused an action, it is responsible for that too,
 * because agents can set attributes that no plan foresees.
 */
export function attribute(expected: Expectation, results: readonly OperationRecord[], cluster: Cluster): Attribution {
  const { before, impact, scope, busy, worked } = expected;
  const disturbances = disturbancesOf(expected, cluster);
  // What a reprobe finds counts only if the resource stays down.
  const failed = results.filter((each) => each.failed && !each.isMasked && !isReprobeResult(expected, each));
  const isUnrelated = (result: OperationRecord): boolean => hasOtherCause(expected, result);
  const isDisturbed = impact !== undefined && (disturbances.length > 0 || hasForeignAction(expected, cluster));
  const isOnlyCause = !failed.some(isUnrelated) && busy.size === 0 && !isDisturbed;
  // A cleanup or a failure-timeout can start these at any time.
  const broken = new Set(
    impact ? recordedFailures(before).flatMap(({ resource }) => (worked.has(resource) ? [] : resource)) : [],
  );
  const isCaused = (name: string): boolean => scope.has(name) || (isOnlyCause && !broken.has(name));
  const looping = loopingIn(expected, results);
  const failsDuringSoak = ({ isInSoak, resource, action }: OperationRecord): boolean =>
    isInSoak === true && worked.has(resource) && action !== 'asyncmon' && !isRedefined(expected, cluster, resource);
  return {
    isOwn: (name) => isCaused(name) && !looping.has(name),
    disturbances,
    failures: failed.filter((each) => (isCaused(each.resource) && !isUnrelated(each)) || failsDuringSoak(each)),
  };
}

/** The requirements that a change answers for, and that neither it nor another actor excuses. */
function unmetIn(
  expected: Expectation,
  results: readonly OperationRecord[],
  cluster: Cluster,
  isOwn: Attribution['isOwn'],
): Unmet {
  const { impact, requirements, busy, worked, afterColdStart, absent, probed, excused } = expected;
  const planned = new Set(impact?.effects.map(({ subject }) => withoutInstance(subject)));
  const isResponsibleFor = (name: string): boolean =>
    worked.has(name) || (isOwn(name) && (planned.has(name) || !busy.has(name)));
  // The cluster is moving or recovering it. A recovery after which it has failed again may never end.
  const isRecovering = (requirement: Requirement, name = nameOf(requirement)): boolean =>
    !isOwn(name) &&
    willRun(cluster, requirement) &&
    !repeats(results.filter((each) => each.failed && each.resource === name));
  const promised = impact ? requirementsOfPlan(impact).filter(({ id }) => isOwn(id)) : [];
  const due = [...requirements.filter((each) => each.isNew || isResponsibleFor(nameOf(each))), ...promised].filter(
    (each) => workingCount(cluster, each) >= each.count || !isRecovering(each),
  );
  // No copy of the CIB could show beforehand what is excused once nodes have left, or what a probe finds stopped.
  const isExcusableNow = (requirement: Requirement): boolean =>
    absent.length > 0 || (probed.has(nameOf(requirement)) && !wasInterrupted(expected, results, nameOf(requirement)));
  const offline = cluster.nodes
    .filter(({ kind, online }) => kind === 'cluster' && !online)
    .map((node) => absenceOf(node));
  const strict = due.filter((each) => !isExcusableNow(each));
  const parts = [
    unmet(cluster, strict, laterChanges(expected, cluster), []),
    unmet(cluster, due.filter(isExcusableNow), laterChanges(expected, cluster)),
    unmet(cluster, afterColdStart, offline),
  ];
  const added = [...due, ...afterColdStart].flatMap(({ id, isNew }) => (isNew ? id : []));
  const isStillDown = ({ requirement }: PredictedOutage): boolean =>
    workingCount(cluster, requirement) < requirement.count;
  return {
    outages: [...parts.flatMap((part) => part.outages), ...forbiddenPromotions(added, cluster)],
    excused: [...excused.filter(isStillDown), ...parts.flatMap((part) => part.excused)],
  };
}

const wasInterrupted = ({ before }: Expectation, results: readonly OperationRecord[], name: string): boolean =>
  results.some(
    ({ resource, node, action }) =>
      resource === name && /^(stop|demote)$/.test(action) && activeNodes(before, name).includes(node),
  );

/** Whether it depends on a resource that was managed again, and found in another state. No plan can foresee that. */
function followsChangeByHand(
  { before, after }: Expectation,
  results: readonly OperationRecord[],
  name: string,
): boolean {
  const isChanged = ({ resource, node }: Action): boolean => {
    const own = results.filter((each) => each.resource === resource?.xml.id && each.node === node?.name);
    return foundByProbes(before, own).length > 0;
  };
  const changed = pendingActions(after).filter(isReprobe).filter(isChanged).map(ownerOf);
  const dependants = changed.length > 0 ? dependantsIn(after)(changed) : undefined;
  return instancesNamed(after, name).some((each) => dependants?.has(outermost(each)));
}

export function judge(expected: Expectation, results: readonly OperationRecord[], cluster: Cluster): Judgement {
  const { impact, goals, busy, requirements } = expected;
  const attribution = attribute(expected, results, cluster);
  const { isOwn } = attribution;
  const { outages, excused } = unmetIn(expected, results, cluster, isOwn);
  const down = new Set(outages.map(({ requirement }) => nameOf(requirement)));
  const counted = new Set(attribution.failures);
  for (const each of results) if ((each.isMasked || each.failed) && down.has(each.resource)) counted.add(each);
  const planned = new Set(impact?.effects.map(({ subject }) => withoutInstance(subject)));
  const unplannedStops = [...new Set(requirements.flatMap((each) => (each.count > 0 ? nameOf(each) : [])))]
    .filter((id) => impact && isOwn(id) && !planned.has(id) && !busy.has(id) && !down.has(id))
    .filter((id) => wasInterrupted(expected, results, id) && !followsChangeByHand(expected, results, id));
  const missed = down.size > 0 ? [] : goals.flatMap((goal) => judgeGoal(expected, goal, cluster) ?? []);
  const unstarted = missed.flatMap(({ isFailure, parts }) => (isFailure ? parts : []));
  const texts = (isFailure: boolean): string[] =>
    missed.flatMap((each) => (each.isFailure === isFailure && each.text) || []);
  const deviations = impact ? deviationsFrom(impact, cluster, results, (name) => isOwn(name) && !down.has(name)) : [];
  return {
    ...attribution,
    failures: [...counted],
    unrelated: results.filter(
      (each) => each.failed && !each.isMasked && !counted.has(each) && !isReprobeResult(expected, each),
    ),
    outages,
    excused,
    awaitsAgent: Boolean(impact?.effects.length) && dependsOnAgents(cluster, unstarted),
    suspended: suspendedIn(expected, results, cluster).filter(isOwn),
    problems: [...outageLines(outages), ...shortened(texts(true))],
    deviations: [
      ...(deviations.length > 0 ? deviations : texts(false)),
      ...unplannedStops.map((id) => `${id} was interrupted, which the plan did not foresee`),
    ],
    isDeferred:
      deviations.length + unplannedStops.length === 0 && missed.length > 0 && missed.every((each) => each.isDeferred),
  };
}

function suspendedIn({ impact }: Expectation, results: readonly OperationRecord[], cluster: Cluster): string[] {
  const unmanaged = new Set(primitivesOf(cluster).flatMap(({ id, managed }) => (managed ? [] : withoutInstance(id))));
  const done = new Set(results.flatMap((each) => (/^(?:stop|monitor|probe)$/.test(each.action) ? [] : each.resource)));
  const due = impact ? requirementsOfPlan(impact).map(({ id }) => id) : [];
  return [...new Set(due.filter((name) => unmanaged.has(name) && !done.has(name)))];
}

function judgeGoal(
  expected: Expectation,
  goal: Goal,
  cluster: Cluster,
): { text: string; isFailure: boolean; isDeferred: boolean; parts: Requirement[] } | undefined {
  const miss = missOf(cluster, goal);
  if (!miss) return undefined;
  if (miss.isDeferred) return { ...miss, isFailure: false, parts: [] };
  const parts = goal.kind === 'start' ? enabledParts(cluster, goal.id).map(toRun) : [];
  const { outages, excused } = unmet(cluster, parts, laterChanges(expected, cluster), []);
  const isCancelledByUser =
    parts.length > 0 &&
    parts.every((part) => allowedBy(expected.after, part).count > 0) &&
    outages.length === 0 &&
    excused.every(({ isRequested }) => isRequested);
  const text = 'id' in goal ? `${miss.text} (see \`crm resource why ${goal.id}\`)` : miss.text;
  return { text, isFailure: !isCancelledByUser, isDeferred: false, parts };
}
