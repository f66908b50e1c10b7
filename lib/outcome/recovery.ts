/** After a rollback: clears the failures that the change caused, and waits for the resources to run again. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { isRemote } from '../../cib/cluster/model/node.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { isReachable } from '../../cib/cluster/placement/instances.js';
import { CibError } from '../../cib/result/error.js';
import { findRoute } from '../clients/controller/route.js';
import { withClient } from '../clients/with-client.js';
import { nameOf, requirementsKeptBy, toRun } from '../services/requirements.js';
import { OUTAGE_GRACE_MS, type Outage, outageLines, unmet } from '../services/unmet.js';
import { awaitedLines, WaitTimeout } from '../waiting/waiting.js';
import { hasOtherCause, loopingIn } from './expectation.js';
import { type Follower, REACTION_GRACE_MS } from './follower.js';
import { type Outcome, operationsText, shortened, type TrialEnd } from './outcome.js';
import { relocations } from './placement.js';
import { type OperationRecord, recordedFailures, repeats, resultOf } from './recorded-operations.js';

/** After any other failure, the state of the service is for an operator to judge. */
const CLEANED_ACTIONS: ReadonlySet<string> = new Set(['start', 'monitor', 'probe']);

/**
 * @param kept the parts of the change that are still in place
 * @param onCleaned is called once nothing is left to do but to wait
 */
export async function followRecovery(
  follower: Follower,
  outcome: Outcome,
  kept: readonly string[],
  onCleaned?: () => Promise<void>,
): Promise<TrialEnd> {
  const { log, expected } = follower;
  const untouched = failedAndUntouched(follower, outcome);
  const own = new Set([
    ...expected.scope,
    ...outcome.failures.flatMap(({ resource }) => (untouched.has(resource) ? [] : resource)),
  ]);
  // A failure also moves the resources that depend on it.
  const affected = (): ((name: string) => boolean) => {
    const moved = new Set(follower.actions.map(({ resource }) => resource));
    for (const { resource, failed, isMasked } of log.results) if (failed && !isMasked) moved.delete(resource);
    const looping = loopingIn(expected, log.results);
    return (name) => (own.has(name) || moved.has(name)) && !looping.has(name);
  };
  // Their actions have the failed configuration, also those that end after the rollback.
  const transitions = new Set(log.transitions);
  const failures = (ofChange: boolean): OperationRecord[] =>
    log.results
      .filter((each) => each.failed && own.has(each.resource) && !hasOtherCause(expected, each))
      .filter(({ transition, isMasked }) => !isMasked && transitions.has(transition) === ofChange);
  const requirements = requirementsKeptBy(expected.before);
  if (kept.length > 0) requirements.push(...outcome.failures.map(({ resource }) => toRun(resource)));
  const outagesIn = (cluster: Cluster, isAffected = affected()): readonly Outage[] => {
    const due = requirements.filter((each) => isAffected(nameOf(each)));
    // A resource that was down before the change, and has failed again, has not recovered either.
    return unmet(cluster, [...due, ...failures(false).map(({ resource }) => toRun(resource))]).outages;
  };
  const wait = (graceMs: (cluster: Cluster) => number): Promise<Cluster> =>
    follower.wait({ givesUp: () => repeats(failures(false)), awaits: affected, graceMs });
  const cleaned: OperationRecord[] = [];
  const problems: string[] = [];
  const remarks: string[] = [];
  try {
    // A failure's record makes the cluster stop what is left of the service, so it stays until then.
    const idle = await wait(() => 0);
    for (const failure of cleanable(failures(true), failures(false), idle)) {
      await clean(follower, failure, idle).then(
        () => cleaned.push(failure),
        (error: unknown) => remarks.push(`cannot clean up ${operationsText([failure])}: ${linesOf(error)[0]}`),
      );
    }
    await onCleaned?.();
    const isCleared = (cluster: Cluster): boolean =>
      cleaned.every(
        (each) => attributeOf(cluster, each, 'fail-count') === attributeOf(expected.before, each, 'fail-count'),
      );
    const cluster = await wait((now) => {
      if (failures(false).length > 0) return 0;
      if (!isCleared(now)) return REACTION_GRACE_MS;
      const isExplained = recordedFailures(now).some(({ resource }) => own.has(resource));
      return outagesIn(now).length === 0 ? 0 : isExplained ? REACTION_GRACE_MS : OUTAGE_GRACE_MS;
    });
    problems.push(...outageLines(outagesIn(cluster)));
    problems.push(...outageLines(await stillDownAmong(follower, untouched)));
    remarks.push(...differencesAfterRecovery(expected.before, cluster, failures(true), affected()));
  } catch (error) {
    problems.push(...linesOf(error));
  }
  const again = failures(false);
  if (again.length > 0) remarks.push(`failed after the rollback: ${operationsText(again)}`);
  return {
    state: 'rolled-back',
    ...(kept.length > 0 && { kept }),
    recovered: problems.length === 0 && !repeats(again),
    actions: follower.actions.slice(outcome.actions.length),
    cleaned: cleaned.map(resultOf),
    ...follower.fencings(),
    problems: [...remarks, ...problems],
  };
}

/** The failed resources that the change did not touch. Nothing shows that it caused their failures, so those stay. */
function failedAndUntouched({ log, expected }: Follower, { failures }: Outcome): Set<string> {
  const counted = new Set(failures.map(({ resource }) => resource));
  const unrelated = log.results.filter((each) => each.failed && hasOtherCause(expected, each));
  return new Set(unrelated.map(({ resource }) => resource).filter((id) => counted.has(id) && !expected.scope.has(id)));
}

/** Waits until the cluster has recovered these resources, or one has failed twice more. */
async function stillDownAmong(follower: Follower, ids: ReadonlySet<string>): Promise<readonly Outage[]> {
  if (ids.size === 0) return [];
  const { results } = follower.log;
  const known = results.length;
  const cluster = await follower.wait({
    givesUp: () => repeats(results.slice(known).filter(({ failed, resource }) => failed && ids.has(resource))),
    awaits: () => (id) => ids.has(id),
    graceMs: () => 0,
  });
  return unmet(cluster, [...ids].map(toRun)).outages;
}

/** How a recovered cluster differs from the one before the change. */
function differencesAfterRecovery(
  before: Cluster,
  cluster: Cluster,
  caused: OperationRecord[],
  isAffected: (name: string) => boolean,
): string[] {
  const moves = relocations(before, cluster, isAffected);
  const left = recordedFailures(cluster).filter(({ key }) => caused.some((each) => each.key === key));
  return [
    ...shortened(moves),
    ...(left.length > 0 ? [`left for \`crm resource cleanup\`: ${operationsText(left)}`] : []),
  ];
}

function linesOf(error: unknown): string[] {
  if (!(error instanceof CibError)) throw error;
  return [error.message, ...(error instanceof WaitTimeout ? awaitedLines(error.cluster) : [])];
}

/** A node has one failure record for a resource, so all of its new failures there must be cleanable. */
function cleanable(caused: OperationRecord[], later: OperationRecord[], cluster: Cluster): OperationRecord[] {
  const placeOf = ({ historyId, node }: OperationRecord): string => `${historyId} ${node}`;
  const spared = new Set([...later, ...caused.filter(({ action }) => !CLEANED_ACTIONS.has(action))].map(placeOf));
  const chosen = caused.filter((each) => !spared.has(placeOf(each)) && isReachable(findNode(cluster, each.node)));
  return [...new Map(chosen.map((each) => [`${each.node} ${attributeName(each, '')}`, each])).values()];
}

const attributeName = ({ historyId, action, interval }: OperationRecord, prefix: string): string =>
  `${prefix}-${historyId}#${action === 'probe' ? 'monitor' : action}_${interval}`;

const attributeOf = (cluster: Cluster, failure: OperationRecord, prefix: string): string | undefined =>
  findNode(cluster, failure.node)?.attributes.get(attributeName(failure, prefix));

/** Puts the fail count back to what it was, and removes the failure's record. The rest of the history stays. */
async function clean({ context, expected }: Follower, failure: OperationRecord, cluster: Cluster): Promise<void> {
  const { historyId, node: name } = failure;
  const node = findNode(cluster, name);
  const remote = node !== undefined && isRemote(node);
  const updates = ['fail-count', 'last-failure'].map((prefix) => ({
    name: attributeName(failure, prefix),
    node: name,
    remote,
    value: attributeOf(expected.before, failure, prefix),
  }));
  const route = (node && findRoute(node)) ?? { node: name };
  await withClient(context.controller(), (controller) => controller.forget(historyId, { ...route, failureOnly: true }));
  await withClient(context.attributes(), (attributes) => attributes.update(updates));
}
