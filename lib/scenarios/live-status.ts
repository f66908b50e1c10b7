/** Keeps an expectation from passing on the stale or incomplete status of a cluster that is starting. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { configuredIdOf } from '../../cib/cluster/placement/services.js';
import { CibError } from '../../cib/result/error.js';
import { requestWithTimeout } from '../command/daemon-request.js';
import type { Daemons } from '../command/daemons.js';
import { isRecurring } from '../scheduler/orderings/remote.js';
import { schedule } from '../scheduler/schedule.js';
import { nodesOutOfSight } from '../services/account.js';
import { presentFailure } from './present.js';
import { nodeNames, servicesNamed } from './progress.js';
import type { StateExpectation } from './scenario.js';
import { StepFailure } from './step-failure.js';

const REPLY_TIMEOUT_MS = 5000;
const UNJOINED_STATES: readonly string[] = ['S_STARTING', 'S_PENDING', 'S_ELECTION'];

/** @returns undefined if the local controller has joined a DC, or refuses to tell this user */
export async function joinFailure(daemons: Pick<Daemons, 'controller'>): Promise<StepFailure | undefined> {
  try {
    const { state } = await requestWithTimeout(REPLY_TIMEOUT_MS, daemons.controller(), (client) => client.status());
    return UNJOINED_STATES.includes(state) ? new StepFailure('this node has not joined the cluster') : undefined;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const isDown = error.code === 'ENOTCONN' || error.code === 'ETIME';
    return isDown ? new StepFailure('the controller of this node does not answer') : undefined;
  }
}

/** As `presentFailure`, for the CIB of a running node. */
export function liveFailure(cluster: Cluster, expectation: StateExpectation): StepFailure | undefined {
  const { cib, dc } = cluster;
  // ACLs may hide the DC's node, but not its id.
  const hasDc = cib.has('dc-uuid') && (dc ? dc.online && !dc.pending : true);
  if (!hasDc) return new StepFailure('the cluster has no DC');
  if (cluster.nodes.length === 0 && expectation.kind !== 'quorum') return new StepFailure('the CIB has no nodes');
  return presentFailure(cluster, expectation) ?? unknownState(cluster, expectation);
}

/** An empty history shows neither instances nor failures. */
function unknownState(cluster: Cluster, expectation: StateExpectation): StepFailure | undefined {
  if (expectation.kind !== 'stopped' && expectation.kind !== 'no-failures') return undefined;
  const scene = { current: { cluster } };
  const names = expectation.node && nodeNames(scene, expectation.node);
  const services = expectation.resource && servicesNamed(scene, expectation.resource.id);
  const isMeant = (name: string): boolean => names?.includes(name) ?? true;
  const unseen = cluster.nodes.find(
    ({ name, unclean }) =>
      unclean && isMeant(name) && (!cluster.history.get(name)?.size || nodesOutOfSight(cluster).includes(name)),
  );
  if (unseen) return new StepFailure(`${unseen.name} is unclean, and has not reported its resources`);
  const { actions } = cluster.graph ? cluster : schedule(cluster.cib, cluster.run);
  for (const action of actions) {
    const { node, resource, optional, runnable } = action;
    const isProbe = action.task === 'monitor' && !isRecurring(action);
    if (!isProbe || optional || !runnable || !node?.online || !resource || !isMeant(node.name)) continue;
    const service = configuredIdOf(resource);
    if (service !== undefined && (services?.includes(service) ?? true))
      return new StepFailure(`${service} has not been probed on ${node.name}`);
  }
  return undefined;
}
