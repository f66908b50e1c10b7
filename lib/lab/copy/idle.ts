/** Waits until every partition of a lab copy is idle. */

import { setTimeout as sleep } from 'node:timers/promises';
import { CibError } from '../../../cib/result/error.js';
import type { StandInRecord } from '../../agents/stand-ins/model.js';
import type { CopyStore } from '../../agents/stand-ins/store.js';
import { connectAttributes } from '../../clients/attributes/live.js';
import { connectController } from '../../clients/controller/controller.js';
import { connectFencer } from '../../clients/fencer/live.js';
import { systemClock as clock } from '../../os/time/clock.js';
import { withTimeout } from '../../os/time/timeout.js';
import type { Lab } from '../lab.js';
import { processesOf, runsProgram } from '../processes.js';
import { callCib, withDaemon } from './clients.js';

export interface Partition {
  readonly dc: string;
  readonly members: readonly string[];
  readonly isQuorate: boolean;
  /** The version of its CIB. */
  readonly version: string;
}

const ROUND_INTERVAL_MS = 40;
const BUSY_INTERVAL_MS = 120;
/**
 * Consecutive unchanged polling rounds that count as idle. Each round makes a round trip through the daemons, so an
 * in-flight message advances one hop per round, however slow the host is.
 */
const QUIET_ROUNDS = 4;
/** The maximum wait for a new stand-in record. It exceeds typical fencing delays. */
const PROGRESS_TIMEOUT_MS = 180_000;
const MAX_REPEATS = 50;

const isDampened = (record: StandInRecord): boolean => record.kind === 'attribute' && Boolean(record.dampening);

const busy = (reason: string): CibError => new CibError('EBUSY', reason);

/**
 * @param accepts the states of a DC that count as idle
 * @returns the partitions, those with quorum first
 * @throws CibError `ETIME`
 */
export async function untilIdle(
  lab: Lab,
  store: CopyStore,
  accepts = (state: string): boolean => state === 'S_IDLE',
): Promise<readonly Partition[]> {
  const first = store.records.length;
  let last = '';
  let quiet = 0;
  let count = first;
  let progressAt = clock.monotonic();
  let busyReason = 'the CIB keeps changing';
  while (clock.monotonic() - progressAt < PROGRESS_TIMEOUT_MS) {
    const { records } = store;
    if (records.length > count) {
      count = records.length;
      progressAt = clock.monotonic();
    }
    checkRepeats(records.slice(first));
    try {
      const partitions = await withTimeout(
        PROGRESS_TIMEOUT_MS,
        observe(lab, store, accepts),
        'a daemon does not answer',
      );
      const current = JSON.stringify([count, partitions]);
      quiet = current === last ? quiet + 1 : 1;
      last = current;
      if (quiet >= QUIET_ROUNDS && processesOf(store.directory).length === 0 && store.records.length === count)
        return partitions;
    } catch (error) {
      // A socket vanishes when its node loses power.
      if (!(error instanceof CibError) && (error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
      quiet = 0;
      busyReason = (error as Error).message;
    }
    await sleep(quiet > 0 ? ROUND_INTERVAL_MS : BUSY_INTERVAL_MS);
  }
  throw new CibError('ETIME', `the cluster did not become idle: ${busyReason}`);
}

function checkRepeats(records: readonly StandInRecord[]): void {
  const counts = new Map<string, number>();
  for (const record of records) {
    if (record.kind !== 'begin' || record.action === 'notify') continue;
    const operation = `${record.action} of ${record.resource} on ${record.node}`;
    const count = (counts.get(operation) ?? 0) + 1;
    if (count > MAX_REPEATS)
      throw new CibError('ETIME', `the cluster did not become idle: it repeats the ${operation}`);
    counts.set(operation, count);
  }
}

/** The status of a node's controller; undefined if the node is not running the cluster. */
async function controllerOn(lab: Lab, node: string) {
  try {
    return await withDaemon(lab, node, connectController, async (client) => ({
      ...(await client.status()),
      ...(await client.nodes()),
      node,
    }));
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    if (runsProgram(lab.layout.nodeDirectory(node), 'pacemakerd')) throw busy(`${node} is starting or stopping`);
    return undefined;
  }
}

/** @throws CibError with the reason why the cluster is not idle */
async function observe(lab: Lab, store: CopyStore, accepts: (state: string) => boolean): Promise<Partition[]> {
  const powered = lab.nodes.filter((node) => store.isPowered(node));
  const up = (await Promise.all(powered.map((node) => controllerOn(lab, node)))).filter((each) => each !== undefined);
  const { serial } = store.conditions;
  for (const node of store.nodes) {
    const isBehind = store.isPowered(node) && store.acknowledged(node) < serial;
    if (isBehind && (powered.includes(node) ? up.some((each) => each.node === node) : lab.runs(node)))
      throw busy(`the monitors on ${node} have not run`);
  }
  const partitions: Partition[] = [];
  for (const side of new Set(up.map(({ node }) => store.sideOf(node)))) {
    const controllers = up.filter(({ node }) => store.sideOf(node) === side);
    const members = controllers.map(({ node }) => node).sort();
    for (const { node, nodes } of controllers) {
      const seen = nodes.flatMap(({ name, isMember }) => (isMember ? name : [])).sort();
      if (seen.join() !== members.join()) throw busy(`${node} has the members ${seen.join(', ')}`);
    }
    const [dc, ...others] = controllers.filter(({ state }) => state !== 'S_NOT_DC');
    if (!dc || others.length > 0 || !accepts(dc.state))
      throw busy(controllers.map(({ node, state }) => `${node} is in ${state}`).join(', '));
    // A dampened change is still to come, and there is no need to wait for it.
    if (store.records.some(isDampened)) await withDaemon(lab, dc.node, connectAttributes, (client) => client.refresh());
    partitions.push({ dc: dc.node, members, isQuorate: dc.isQuorate, version: await flush(lab, dc.node, members) });
  }
  return partitions.sort((a, b) => Number(b.isQuorate) - Number(a.isQuorate) || b.members.length - a.members.length);
}

/**
 * A round trip through the fencer, every attribute manager and every CIB manager.
 * @returns the CIB's version
 */
async function flush(lab: Lab, dc: string, members: readonly string[]): Promise<string> {
  const [pending] = await withDaemon(lab, dc, connectFencer, (fencer) => fencer.pending());
  if (pending) throw busy(`the fencing of ${pending.target} is pending`);
  const barrier = { name: 'lab-barrier', value: '1', private: true };
  await withDaemon(lab, dc, connectAttributes, (client) => client.update([barrier], 'cluster'));
  const roots = members.map((node) => callCib(lab, node, { operation: 'query', options: { noChildren: true } }));
  return (await Promise.all(roots)).map((root) => `${root?.get('epoch')}.${root?.get('num_updates')}`).join();
}

/**
 * Makes several changes take effect in one transition. `change` must wait with `untilJoined`, not `untilIdle`.
 * @param inspect runs just before that transition
 */
export async function inOneTransition(
  lab: Lab,
  store: CopyStore,
  change: () => Promise<void>,
  inspect?: (partitions: readonly Partition[]) => Promise<void>,
): Promise<void> {
  await store.change(() => ({ isPaused: true }));
  await change();
  const partitions = await untilJoined(lab, store);
  await inspect?.(partitions);
  await store.change(() => ({ isPaused: false }));
}

export const untilJoined = (lab: Lab, store: CopyStore): Promise<readonly Partition[]> =>
  untilIdle(lab, store, (state) => state === 'S_IDLE' || state === 'S_POLICY_ENGINE');
