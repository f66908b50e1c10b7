/** Restarts resources for crm, pcs, crm_resource and the web UI: hold, await the stop, release, await the start. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import { Exit, isLastEntry } from '../../../cib/cluster/history/operation.js';
import { exitOf } from '../../../cib/cluster/history/record.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isPrimitive, outermost } from '../../../cib/cluster/model/relations.js';
import { isDisabled } from '../../../cib/cluster/target-role.js';
import { holdsIn, isHeld } from '../../../cib/merge/holds.js';
import { firstOf } from '../../../cib/order/lists.js';
import { CibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../clients/cib/client.js';
import { failedStopLines } from '../../services/explain/failure.js';
import { activeNodes, instancesNamed, isBlocked, type NodesByRole, nodesByRole } from '../../services/presence.js';
import { requestsSince } from '../../services/requests.js';
import { nameOf } from '../../services/requirements.js';
import { dependsOnAgents, MAX_NAMED, OUTAGE_GRACE_MS, type Outage, unmet } from '../../services/unmet.js';
import { busyAmong, historyOf } from '../../waiting/pending.js';
import type { Phase } from '../../waiting/phase-timeout.js';
import { partsOf } from '../../waiting/state.js';
import { Stopwatch, type Waiter, WaitTimeout, waitForIdle, waitUntil } from '../../waiting/wait-loop.js';
import { delaysRestart } from '../impact/awaited.js';
import { holdersIn } from './held.js';
import { Hold } from './hold.js';
import { planRestart, purposeOf, type RestartPlan, type RestartRequest } from './restart-plan.js';

/** How long to wait for another command to release a hold that it took over, in case that command was killed. */
const TAKEOVER_TIMEOUT_MS = 30_000;

export interface Problem {
  readonly id: string;
  readonly text: string;
}

export interface RestartResult {
  /** The first phase that had a problem, or the last one. */
  readonly phase: Phase;
  readonly problems: readonly Problem[];
  readonly warnings: readonly string[];
}

/**
 * Unrelated resources neither delay nor fail the restart.
 * @throws WaitTimeout, NoDc, after releasing the hold
 */
export async function restartResources(
  client: CibClient,
  waiter: Waiter,
  request: RestartRequest,
): Promise<RestartResult> {
  let plan = await planRestart(client, request, waiter.now(), request.reviewed);
  const only = request.reviewed && plan.version;
  const names = new Set(partsOf(plan.before, plan.affected).map(({ id }) => withoutInstance(id)));
  // The hold would stop the resources at once, and leave them down until their starts can run.
  if (delaysRestart(plan.before, names)) {
    await waitUntil(client, waiter, async (read) => !delaysRestart(await read(), names));
    plan = await planRestart(client, request, waiter.now());
  }
  const hold = new Hold(client, purposeOf(request), request.on?.method);
  return hold.during(waiter, async () => {
    await hold.apply(request.ids, only);
    return stopAndStart(client, waiter, plan, hold);
  });
}

async function stopAndStart(client: CibClient, waiter: Waiter, plan: RestartPlan, hold: Hold): Promise<RestartResult> {
  const { ids, affected } = plan;
  const isQuiet = (cluster: Cluster): boolean => busyAmong(cluster, affected).length === 0;
  const announce = (phase: Phase): Waiter => ({
    ...waiter,
    timeoutMs: plan.announce?.(phase, affected) ?? waiter.timeoutMs,
  });
  const isStoppedOrBlocked = (cluster: Cluster): boolean =>
    notStopped(plan, cluster).length === 0 || affected.some((id) => isBlocked(cluster, id));
  const stopped = await waitForIdle(client, announce('stop'), {
    needsDc: true,
    orUntil: (now) => !hold.isInForce(now.cib) || (isQuiet(now) && isStoppedOrBlocked(now)),
  });
  if (hold.isReleased) throw new CibError('ECANCELED', 'the restart was interrupted');
  const wasOverridden = !hold.isInForce(stopped.cib);
  const stuck = wasOverridden ? [] : notStopped(plan, stopped);
  if (stuck.length > 0) {
    const reasons = firstOf(failedStopLines(partsOf(stopped, affected).filter(isPrimitive)), MAX_NAMED, '; ');
    const problems = stuck.map((id) => ({ id, text: `${id} did not stop${reasons && `: ${reasons}`}` }));
    return { phase: 'stop', problems, warnings: [] };
  }
  await hold.release();
  await waitForOtherHolds(client, waiter, ids);
  const idle = new Stopwatch(waiter);
  // Only an agent that runs again can still set an attribute because of the restart.
  const awaitsAgent = (now: Cluster): boolean =>
    idle.since('idle') < OUTAGE_GRACE_MS &&
    affected.some((id) => activeNodes(now, id).length > 0) &&
    dependsOnAgents(
      now,
      outagesIn(plan, now).map(({ requirement }) => requirement),
    );
  const after = await waitForIdle(client, announce('start'), {
    needsDc: true,
    orUntil: (now) => isQuiet(now) && startProblems(plan, now).length === 0,
    andUntil: (now) => !awaitsAgent(now),
  });
  const skipped = wasOverridden ? idsIn(plan, after).filter((id) => keptRunning(plan, after, id)) : [];
  return {
    phase: 'start',
    problems: [
      ...skipped.map((id) => ({ id, text: `${id} was not restarted: another command started it before it stopped` })),
      ...startProblems(plan, after),
    ],
    warnings: displaced(plan, after),
  };
}

/** The ids to restart. The members stand for a group or clone that another command has renamed since. */
const idsIn = ({ ids, before }: RestartPlan, cluster: Cluster): string[] =>
  ids.flatMap((id) => {
    const exists = (each: string): boolean => instancesNamed(cluster, each).some(({ removed }) => !removed);
    if (exists(id)) return id;
    const parts = partsOf(before, [id]).filter(isPrimitive);
    const members = [...new Set(parts.map((part) => part.xml.id ?? part.id))];
    return members.length > 0 && members.every(exists) ? members : id;
  });

function notStopped(plan: RestartPlan, cluster: Cluster): string[] {
  const { on } = plan;
  const ids = idsIn(plan, cluster);
  if (on?.promoted) return ids.filter((id) => nodesByRole(cluster, id).promoted.includes(on.node));
  return ids.filter((id) => activeNodes(cluster, id).some((node) => !on || node === on.node));
}

/** Only what other commands have asked for since the restart began excuses an instance. */
const outagesIn = ({ before, requirements }: RestartPlan, cluster: Cluster): readonly Outage[] =>
  unmet(cluster, requirements, requestsSince(before, cluster), []).outages;

function startProblems(plan: RestartPlan, cluster: Cluster): Problem[] {
  const withdrawn = idsIn(plan, cluster).flatMap((id) => {
    const [resource] = instancesNamed(cluster, id);
    const isGone = !resource || resource.removed;
    if (activeNodes(cluster, id).length > 0 || !(isGone || isDisabled(resource))) return [];
    return { id, text: `${id} did not start again: another command ${isGone ? 'deleted or renamed' : 'disabled'} it` };
  });
  const down = outagesIn(plan, cluster).map(({ requirement, state }): Problem => {
    const what = { 'not running': 'did not start again', 'not promoted': 'was not promoted again' }[state];
    const text = `${requirement.id}${what ? ` ${what}` : `: ${state}`}: see \`crm resource why ${requirement.id}\``;
    return { id: nameOf(requirement), text };
  });
  return [...new Map([...withdrawn, ...down].map((problem) => [problem.text, problem])).values()];
}

/** A sentence for each service that runs, or is promoted, on another node than before. */
function displaced({ affected, before }: RestartPlan, after: Cluster): string[] {
  const services = new Set(partsOf(before, affected).map((part) => outermost(part).id));
  return [...services].flatMap((id) => {
    const then = nodesByRole(before, id);
    const now = nodesByRole(after, id);
    const moved = (verb: string, from: readonly string[], to: readonly string[]): string[] => {
      const left = from.filter((node) => !to.includes(node)).join(', ');
      const reached = to.filter((node) => !from.includes(node)).join(', ');
      return left && reached ? [`${id} ${verb} on ${reached} instead of ${left}`] : [];
    };
    const nodesOf = (placement: NodesByRole): string[] => Object.values(placement).flat();
    return [...moved('came back', nodesOf(then), nodesOf(now)), ...moved('was promoted', then.promoted, now.promoted)];
  });
}

/** Whether an active part of a resource was not restarted, judging by its unchanged last operation. */
function keptRunning({ before, on }: RestartPlan, after: Cluster, id: string): boolean {
  const latestIn = (cluster: Cluster): string[] =>
    historyOf(cluster, id)
      .filter((entry) => isLastEntry(entry) && (!on || entry.get('on_node') === on.node))
      .filter((entry) => entry.get('operation') !== 'stop' && exitOf(entry) !== Exit.notRunning)
      .map((entry) => ['on_node', 'operation_key', 'transition-key'].map((name) => entry.get(name)).join(' '));
  const earlier = new Set(latestIn(before));
  return latestIn(after).some((key) => earlier.has(key));
}

async function waitForOtherHolds(client: CibClient, waiter: Waiter, ids: readonly string[]): Promise<void> {
  const isFree = ({ cib }: Cluster): boolean => !holdersIn(cib, ids).flatMap(holdsIn).some(isHeld);
  try {
    await waitUntil(client, { ...waiter, timeoutMs: TAKEOVER_TIMEOUT_MS }, async (read) => isFree(await read()));
  } catch (error) {
    if (!(error instanceof WaitTimeout)) throw error;
  }
}
