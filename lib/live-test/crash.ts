/** `fail monitor of`: stops a service with its own agent, without the cluster's knowledge. */

import { failures } from '../../cib/cluster/failcounts.js';
import { recordedId } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { hasJoined, historyIdOn, type Instance } from '../../cib/cluster/placement/instances.js';
import { CibError } from '../../cib/result/error.js';
import { agentCall } from '../agents/call.js';
import type { Operation } from '../history/incidents/evidence.js';
import { runOrThrow, runToolOrThrow, type Setup } from '../hosts/setup.js';
import { addressOf } from '../patching/nodes.js';
import { monitorOf } from '../player/events.js';
import { number, object, text, type ValueOf, where } from '../shape/shape.js';
import { currentState } from '../waiting/waiting.js';
import type { LiveContext } from './context.js';
import { monitorDelayMs } from './plan.js';
import { unloggedOperation } from './records.js';
import { nowOf, waitFor } from './wait.js';

export const CRASH = object({
  resource: text(),
  node: text(),
  /** The fail count before it. */
  failCount: where(number(), Number.isInteger),
});
export type Crash = ValueOf<typeof CRASH>;

/** For the DC to record a result. */
const MARGIN_MS = 10_000;

export const crashOf = ({ primitive, place }: Instance): Crash => ({
  resource: recordedId(primitive),
  node: place.name,
  failCount: failures(primitive, place).failCount,
});

/** Undefined if the node is down, which has erased its failures, or the resource is gone. */
function failCountOf(cluster: Cluster, { resource, node }: Crash): number | undefined {
  const primitive = primitivesOf(cluster).find((each) => recordedId(each) === resource);
  const place = findNode(cluster, node);
  return primitive && place && hasJoined(place) ? failures(primitive, place).failCount : undefined;
}

const historyOf = ({ history }: Cluster, { primitive, place }: Instance): string | undefined => {
  const entries = history.get(place.name)?.get(historyIdOn(primitive, place))?.elements('lrm_rsc_op');
  return entries?.map((entry) => entry.get('call-id')).join();
};

/**
 * Returns when the cluster has noticed: by a monitor, or because the agent's stop has withdrawn a score.
 * @param onStopped gets the stop, which no log has
 * @throws CibError
 */
export async function crashInstance(
  live: LiveContext,
  instance: Instance,
  onStopped: (stop: Operation) => void,
): Promise<void> {
  const { primitive, place, isPromoted } = instance;
  const crash = crashOf(instance);
  const run = (action: string): Promise<string> =>
    runOrThrow(live.setup, addressOf(place), [
      'crm_resource',
      `--force-${action}`,
      '--force',
      `--resource=${crash.resource}`,
    ]);
  const start = nowOf(live);
  await run('stop').catch(async (error) => {
    // Some agents refuse to stop a promoted instance.
    if (!isPromoted || !(error instanceof CibError) || error.code !== 'EIO') throw error;
    await run('demote');
    await run('stop');
  });
  onStopped({ ...unloggedOperation(crash.resource, 'stop', crash.node, nowOf(live)), took: nowOf(live) - start });
  const { timeoutMs } = agentCall(primitive, place.name, 'monitor', monitorOf(primitive)?.intervalMs);
  await waitFor({ ...live, timeoutMs: monitorDelayMs(primitive) + timeoutMs + MARGIN_MS }, (cluster) =>
    failCountOf(cluster, crash) === crash.failCount &&
    historyOf(cluster, instance) === historyOf(primitive.cluster, instance)
      ? `no monitor has noticed that ${crash.resource} stopped on ${crash.node}`
      : undefined,
  );
}

/** Clears the failed monitor. If no monitor has noticed yet, a probe does, so that the service starts again. */
export async function clearCrash(setup: Setup, crash: Crash): Promise<void> {
  const { cluster } = await currentState(await setup.context.cib(), setup.context.now());
  const failCount = failCountOf(cluster, crash);
  // A further failure is not the test's own, and the operator needs to see it.
  if (failCount === undefined || failCount > crash.failCount + 1) return;
  const action = failCount > crash.failCount ? '--cleanup' : '--refresh';
  // --force leaves out the other members of its group.
  await runToolOrThrow(setup, 'crm_resource', [
    action,
    '--force',
    `--resource=${crash.resource}`,
    `--node=${crash.node}`,
  ]);
}
