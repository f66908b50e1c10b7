/** Restarts resources for crm, pcs, crm_resource and the web UI: hold, await the stop, release, await the start. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isClone, isPrimitive, topResource, within } from '../../../cib/cluster/model/relations.js';
import { isDisabled } from '../../../cib/cluster/target-role.js';
import { holdsIn, isHeld } from '../../../cib/merge/holds.js';
import { CibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../clients/cib/client.js';
import { delaysRestart } from '../impact/awaited.js';
import { foresee } from './foresee.js';
import { placementOf } from './goals.js';
import { holdersIn } from './held.js';
import { BY_TARGET_ROLE, Hold, type HoldMethod } from './hold.js';
import { busyAmong, historyOf } from './pending.js';
import { activeResources, currentState, instancesNamed } from './state.js';
import { type Waiter, WaitTimeout, waitForIdle, waitUntil } from './wait.js';

/** How long to wait for another command to release a hold that it took over, in case that command was killed. */
const TAKEOVER_TIMEOUT_MS = 30_000;

export type Phase = 'stop' | 'start';

export interface RestartRequest {
  readonly ids: readonly string[];
  /** Restart only the instances on one node, or only demote and promote them. */
  readonly on?: { readonly node: string; readonly method: HoldMethod; readonly promoted: boolean } | undefined;
  /**
   * Called before each wait with the resources that it concerns.
   * @returns a timeout instead of the waiter's
   */
  announce?(phase: Phase, affected: readonly string[]): number;
}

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

interface Plan extends RestartRequest {
  readonly before: Cluster;
  /** The resources themselves, and those that stop or are demoted with them. */
  readonly affected: readonly string[];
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
  let plan = await planRestart(client, waiter.now(), request);
  const parts = plan.affected.flatMap((id) => instancesNamed(plan.before, id)).flatMap((each) => [...within(each)]);
  const names = new Set(parts.map(({ id }) => withoutInstance(id)));
  // The hold would stop the resources at once, and leave them down until their starts can run.
  if (delaysRestart(plan.before, names)) {
    await waitUntil(client, waiter, async (read) => !delaysRestart(await read(), names));
    plan = await planRestart(client, waiter.now(), request);
  }
  const hold = new Hold(client, 'restart', request.on?.method);
  return hold.during(waiter, () => stopAndStart(client, waiter, plan, hold));
}

async function stopAndStart(client: CibClient, waiter: Waiter, plan: Plan, hold: Hold): Promise<RestartResult> {
  const { ids, affected } = plan;
  const isQuiet = (cluster: Cluster): boolean => busyAmong(cluster, affected).length === 0;
  const wait = (phase: Phase, orUntil: (cluster: Cluster) => boolean): Promise<Cluster> => {
    const timeoutMs = plan.announce?.(phase, affected) ?? waiter.timeoutMs;
    return waitForIdle(client, { ...waiter, timeoutMs }, { needsDc: true, orUntil });
  };
  await hold.apply(ids);
  const isStoppedOrBlocked = (cluster: Cluster): boolean => {
    const active = activeResources(cluster);
    return notStopped(plan, cluster).length === 0 || affected.some((id) => active.get(id)?.isBlocked);
  };
  const stopped = await wait('stop', (now) => !hold.isInForce(now.cib) || (isQuiet(now) && isStoppedOrBlocked(now)));
  if (hold.isReleased) throw new CibError('ECANCELED', 'the restart was interrupted');
  await hold.release();
  const wasOverridden = !hold.isInForce(stopped.cib);
  const stuck = wasOverridden ? [] : notStopped(plan, stopped);
  if (stuck.length > 0) {
    return { phase: 'stop', problems: stuck.map((id) => ({ id, text: `${id} did not stop` })), warnings: [] };
  }
  await waitForOtherHolds(client, waiter, ids);
  const after = await wait(
    'start',
    (now) => isQuiet(now) && startProblems(plan, now).length + notPromoted(plan, now).length === 0,
  );
  const skipped = wasOverridden ? idsIn(plan, after).filter((id) => keptRunning(plan, after, id)) : [];
  return {
    phase: 'start',
    problems: [
      ...skipped.map((id) => ({ id, text: `${id} was not restarted: another command started it before it stopped` })),
      ...startProblems(plan, after),
    ],
    warnings: notPromoted(plan, after).map((id) => `${id} was not promoted again: see \`crm resource why ${id}\``),
  };
}

const primariesOf = (cluster: Cluster, id: string): number => placementOf(cluster, id).promoted.length;

const promotableIn = ({ resources }: Cluster): string[] =>
  resources.filter((top) => [...within(top)].some(({ promotable }) => promotable)).map(({ id }) => id);

async function planRestart(client: CibClient, now: Date, request: RestartRequest): Promise<Plan> {
  const { cib, cluster: before } = await currentState(client, now);
  const heldCib = (request.on?.method ?? BY_TARGET_ROLE).add(cib, request.ids, 'restart-0');
  const { cluster: held } = await foresee(client, heldCib, now.getTime());
  // Resources that would stop without the restart are not expected to start again.
  const { cluster: unheld } = await foresee(client, cib, now.getTime());
  const without = activeResources(unheld);
  const during = activeResources(held);
  const stopping = [...activeResources(before).keys()].filter(
    (id) => (during.get(id)?.nodes.size ?? 0) < (without.get(id)?.nodes.size ?? 0),
  );
  const demoted = promotableIn(before).filter((id) => primariesOf(held, id) < primariesOf(unheld, id));
  return { ...request, before, affected: [...new Set([...stopping, ...demoted, ...request.ids])] };
}

/** The ids to restart. The members stand for a group or clone that another command has renamed since. */
const idsIn = ({ ids, before }: Plan, cluster: Cluster): string[] =>
  ids.flatMap((id) => {
    const exists = (each: string): boolean => instancesNamed(cluster, each).some(({ removed }) => !removed);
    if (exists(id)) return id;
    const parts = instancesNamed(before, id).flatMap((each) => [...within(each)].filter(isPrimitive));
    const members = [...new Set(parts.map((part) => part.xml.id ?? part.id))];
    return members.length > 0 && members.every(exists) ? members : id;
  });

function notStopped(plan: Plan, cluster: Cluster): string[] {
  const { on } = plan;
  const ids = idsIn(plan, cluster);
  if (on?.promoted) return ids.filter((id) => placementOf(cluster, id).promoted.includes(on.node));
  const active = activeResources(cluster);
  return ids.filter((id) => (on ? active.get(id)?.nodes.has(on.node) : active.has(id)));
}

function startProblems(plan: Plan, cluster: Cluster): Problem[] {
  const { affected, before } = plan;
  const ids = idsIn(plan, cluster);
  const then = activeResources(before);
  const now = activeResources(cluster);
  return affected.flatMap((id) => {
    const presence = now.get(id);
    const countBefore = then.get(id)?.nodes.size ?? 1;
    const countNow = presence ? presence.nodes.size - presence.failedOn.size : 0;
    if (countNow >= countBefore && !presence?.isBlocked) return [];
    const [resource] = instancesNamed(cluster, id);
    const isGone = !resource || resource.removed;
    if (isGone || isDisabled(resource)) {
      const text = `${id} did not start again: another command ${isGone ? 'deleted or renamed' : 'disabled'} it`;
      return ids.includes(id) ? { id, text } : [];
    }
    if (countNow === 0 || countNow >= countBefore)
      return { id, text: `${id} did not start again: see \`crm resource why ${id}\`` };
    // The instances of a unique clone may come back on fewer nodes.
    if (isClone(topResource(resource)) && resource.unique) return [];
    return { id, text: `${id} runs on ${countNow} of ${countBefore} nodes again` };
  });
}

const notPromoted = ({ affected, before }: Plan, cluster: Cluster): string[] =>
  promotableIn(cluster).filter((id) => affected.includes(id) && primariesOf(cluster, id) < primariesOf(before, id));

/** Whether an active part of a resource was not restarted, judging by its unchanged last operation. */
function keptRunning({ before, on }: Plan, after: Cluster, id: string): boolean {
  const latestIn = (cluster: Cluster): string[] =>
    historyOf(cluster, id)
      .filter((entry) => entry.id?.endsWith('_last_0') && (!on || entry.get('on_node') === on.node))
      .filter((entry) => entry.get('operation') !== 'stop' && entry.get('rc-code') !== '7')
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
