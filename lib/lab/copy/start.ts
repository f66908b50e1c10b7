/** Starts a new lab as a copy of a cluster. */

import { recordedId } from '../../../cib/cluster/find.js';
import { changesRole } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import { diff } from '../../../cib/patch/diff.js';
import { writePatchset } from '../../../cib/patch/patchset.js';
import { CibError } from '../../../cib/result/error.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import type { Element } from '../../../cib/xml/element.js';
import { type Conditions, type Fault, matchesOperation } from '../../agents/stand-ins/model.js';
import type { CopyStore } from '../../agents/stand-ins/store.js';
import type { CibClient } from '../../clients/cib/client.js';
import { openLive } from '../../clients/cib/live.js';
import { retrying } from '../../clients/cib/retry.js';
import { connectLauncher } from '../../clients/launcher/launcher.js';
import { copyNodeDirectory, labCopyDirectory } from '../../os/lab.js';
import { MAX_SOCKET_PATH_BYTES } from '../../os/net/sockets.js';
import { systemClock } from '../../os/time/clock.js';
import { schedule } from '../../scheduler/schedule.js';
import type { Lab } from '../lab.js';
import { MAX_NODES } from '../layout.js';
import { runsProgram, signalNode } from '../processes.js';
import { callCib, setAttributes, withDaemon } from './clients.js';
import { writeCopy } from './files.js';
import { inOneTransition, untilIdle } from './idle.js';
import type { CopyPlan } from './plan.js';

export interface StartedCopy {
  readonly store: CopyStore;
  /** The state that was not copied, as predicted by the plan or found in the running copy. */
  readonly lostState: readonly string[];
}

/**
 * The cluster first probes the stand-ins in maintenance mode. It then gets the status and the real configuration.
 * The caller waits for the actions that were pending in the original.
 */
export async function startCopy(lab: Lab, plan: CopyPlan, conditions: Partial<Conditions> = {}): Promise<StartedCopy> {
  const { directory, exists } = lab.layout;
  if (exists) throw new CibError('EEXIST', `there is already a lab in ${directory}: run 'crm lab down --delete' first`);
  if (Buffer.byteLength(`${copyNodeDirectory(directory, 'n', MAX_NODES)}/run/membership`) > MAX_SOCKET_PATH_BYTES)
    throw new CibError('EINVAL', `the path ${directory} is too long for the sockets of a lab`);
  if (labCopyDirectory({ METRONOME_DIR: copyNodeDirectory(directory, 'n', 1) }) !== directory)
    throw new CibError('EINVAL', `invalid lab directory ${directory}: expected a path below / without ':'`);
  const store = writeCopy(lab.layout, plan);
  await store.change(() => conditions);
  for (const { node, resource, role } of plan.instances) {
    store.setRole(node, resource, role);
    store.record({ kind: 'copied', node, resource, role }, systemClock.now());
  }
  for (const { name } of plan.standIns.remotes) if (store.hostOf(name) !== undefined) await lab.start(name);
  await lab.up(undefined);
  if ((await untilIdle(lab, store))[0]?.members.length !== lab.nodes.length) await lab.waitForIdle(0);
  checkProbes(store, plan);
  for (const node of plan.offline) {
    await lab.stop(node);
    lab.kill(node);
  }
  if (plan.offline.length > 0) await untilIdle(lab, store);
  const restoreAll = async (): Promise<void> => {
    await restore(lab, plan);
    for (const node of plan.unclean) lab.kill(node);
    for (const node of plan.leaving) await requestShutdown(lab, node);
  };
  const lostState = [...plan.lostState];
  await inOneTransition(lab, store, restoreAll, async ([partition]) => {
    if (!partition || !plan.cluster.nodes.some(({ kind, online }) => kind === 'cluster' && online)) return;
    const { root } = await upgradeConfigured((await callCib(lab, partition.dc, { operation: 'query' })) as Element);
    const difference = pendingDifference(plan.cluster, schedule(root, { now: plan.cluster.run.now }), plan.faults);
    if (difference !== undefined) lostState.push(difference);
  });
  return { store, lostState };
}

/** Checks that every copied instance was probed. The cluster would start an unprobed instance a second time. */
function checkProbes({ records }: CopyStore, { instances, unclean }: CopyPlan): void {
  const probed = new Set(records.flatMap((each) => (each.kind === 'end' ? `${each.resource} ${each.node}` : [])));
  const missed = instances.find(({ resource, node }) => !unclean.includes(node) && !probed.has(`${resource} ${node}`));
  if (missed) throw new CibError('ENOTSUP', `cannot copy the state of ${missed.resource} on ${missed.node}`);
}

async function restore(lab: Lab, plan: CopyPlan): Promise<void> {
  const via = lab.nodes.find((node) => !plan.offline.includes(node));
  if (via === undefined) throw new CibError('EINVAL', 'cannot copy the cluster: no node has joined it');
  await withDaemon(lab, via, openLive, (client) => copyStateOrder(client, plan.cib));
  const attributes = Object.entries(plan.attributes).filter(([node]) => !plan.offline.includes(node));
  await setAttributes(lab, via, Object.fromEntries(attributes));
  const tickets = plan.cib.child('status')?.child('tickets')?.clone();
  if (tickets) await callCib(lab, via, { operation: 'create', section: 'status', input: tickets });
  const configuration = (plan.cib.child('configuration') as Element).clone();
  await callCib(lab, via, { operation: 'replace', section: 'configuration', input: configuration });
}

/** Does not wait, since a resource that cannot stop blocks the shutdown. */
export async function requestShutdown(lab: Lab, node: string): Promise<void> {
  if (lab.nodes.includes(node)) await withDaemon(lab, node, connectLauncher, (launcher) => launcher.shutDown());
  else signalNode(lab.layout.nodeDirectory(node), 'SIGTERM');
}

/**
 * Powers off the nodes that have finished shutting down.
 * @returns whether any node was powered off
 */
export async function completeShutdowns(lab: Lab, store: CopyStore, nodes: readonly string[]): Promise<boolean> {
  const runsCluster = (node: string): boolean =>
    lab.nodes.includes(node) ? runsProgram(lab.layout.nodeDirectory(node), 'pacemakerd') : lab.runs(node);
  const stopped = nodes.filter((node) => store.isPowered(node) && !runsCluster(node));
  for (const node of stopped) {
    await lab.stop(node);
    lab.kill(node);
  }
  return stopped.length > 0;
}

const statesOf = (cib: Element): Element[] => cib.child('status')?.elements('node_state') ?? [];

/**
 * Copies the order of the `node_state` elements. It determines clone instance numbers, which break ties between
 * promotion scores.
 */
function copyStateOrder(client: CibClient, original: Element): Promise<void> {
  return retrying(
    () => client.call({ operation: 'query' }),
    async ({ output, version: { adminEpoch, epoch, numUpdates } }) => {
      const current = output as Element;
      const ordered = current.clone();
      for (const wanted of statesOf(original)) {
        const state = statesOf(ordered).find((each) => each.get('uname') === wanted.get('uname'));
        if (!state) continue;
        state.remove();
        ordered.child('status')?.append(state);
      }
      const changes = diff(current, ordered)?.changes ?? [];
      const input = writePatchset({
        source: [adminEpoch, epoch, numUpdates],
        target: [adminEpoch, epoch, numUpdates + 1],
        changes,
      });
      return async () => {
        if (changes.length > 0) await client.call({ operation: 'patch', input });
      };
    },
  );
}

function pendingActions(cluster: Cluster, faults: readonly Fault[]): Set<string> {
  const operations = primitivesOf(cluster)
    .filter(({ removed }) => !removed)
    .flatMap((primitive) =>
      primitive.actions.flatMap(({ task: action, node, runnable, optional, pseudo }) =>
        node && runnable && !optional && !pseudo && changesRole(action)
          ? { resource: recordedId(primitive), action, node: node.name }
          : [],
      ),
    )
    // The copy learns of a missing agent only from a failed start.
    .filter((operation) => !faults.some((fault) => matchesOperation(fault, operation)));
  return new Set(operations.map(({ resource, action, node }) => `${action} of ${resource} on ${node}`));
}

/**
 * Compares the pending actions of a lab copy and its original. They can differ because the copy's operation history
 * begins with probes. Both clusters must already be scheduled.
 * @returns the first difference, worded like `CopyPlan.lostState`
 */
function pendingDifference(original: Cluster, copy: Cluster, faults: readonly Fault[]): string | undefined {
  const expected = pendingActions(original, faults);
  const actual = pendingActions(copy, faults);
  const missing = [...expected].find((action) => !actual.has(action));
  const extra = [...actual].find((action) => !expected.has(action));
  return missing ? `the pending ${missing}` : extra && `the state that prevents the ${extra}`;
}
