/** Fences a real node, and follows its return. */

import { parameters } from '../../cib/cluster/meta.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { hasJoined } from '../../cib/cluster/placement/instances.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { FencingAction, FencingActionName } from '../clients/fencer/fencer.js';
import { withClient } from '../clients/with-client.js';
import { hostFenceAgents } from '../fencing/agents.js';
import { runToolOrThrow } from '../hosts/setup.js';
import { ownName } from '../os/accounts.js';
import { isStopped } from '../os/processes/services.js';
import { startStack } from '../patching/host.js';
import { addressOf } from '../patching/nodes.js';
import type { LiveContext } from './context.js';
import { type Absence, advanceReturn, type HostView, type ReturnState } from './return.js';
import { nowOf, waitFor } from './wait.js';

/**
 * @param command names the requester in the fencing history
 * @throws CibError `EIO` if the action fails
 */
export async function fence(
  { daemons }: LiveContext,
  { options }: Cluster,
  target: string,
  command: string,
  action: FencingActionName = options.fencingAction === 'reboot' ? 'reboot' : 'off',
): Promise<FencingAction> {
  const request = { target, action, timeout: options.fencingTimeoutMs };
  const result = await withClient(daemons.fencer(`${command}.${ownName()}`), (fencer) => fencer.fence(request));
  if (result.state === 'success') return result;
  throw new CibError('EIO', `the fencing action '${action}' of ${target} failed: ${result.reason ?? result.status}`);
}

const ACTION_PARAMETERS = ['action', 'pcmk_reboot_action', 'pcmk_off_action', 'pcmk_on_action'];
/** Their `reboot` recreates a transient guest, which no longer exists after `off`. */
const RECREATING_AGENTS = ['fence_virt', 'fence_xvm'];

/** Whether the cluster's reboot can be divided into `off` and a later `on`. SBD, for one, cannot switch a node on. */
export async function canSwitchOn({ setup }: LiveContext, cluster: Cluster): Promise<boolean> {
  const { options, enableUnfencing } = cluster;
  if (options.fencingAction !== 'reboot' || options.haveWatchdog || enableUnfencing) return false;
  const { describe } = hostFenceAgents(setup.context.env, () => {});
  for (const device of primitivesOf(cluster).filter(({ fenceDevice }) => fenceDevice)) {
    const { type } = device.agent;
    const given = parameters(device, undefined);
    const timeouts = new Set(['reboot', 'off', 'on'].map((action) => given.get(`pcmk_${action}_timeout`)));
    const isRemapped = ACTION_PARAMETERS.some((name) => given.has(name)) || timeouts.size > 1;
    // The plugins of cluster-glue do not declare their actions.
    const traits = type.startsWith('fence_') && !isRemapped ? await describe(type) : undefined;
    if (!['off', 'on'].every((action) => traits?.actions.includes(action) && !traits.onTarget.includes(action)))
      return false;
    if (RECREATING_AGENTS.includes(type) || (given.get('method') ?? traits?.method)?.toLowerCase() === 'cycle')
      return false;
  }
  return true;
}

/** @throws CibError if the host does not answer */
async function viewHost({ setup: { hosts, runner, services } }: LiveContext, node: Node): Promise<HostView> {
  const host = addressOf(node);
  const runs = async (unit: string): Promise<boolean> => !isStopped(await services.state(host, unit));
  return {
    // A boot removes the cluster lock.
    hasRebooted: (await hosts.swapLock(host, '', '')) === '',
    isBooting: /^(?:initializing|starting)/.test((await runner.run(host, ['systemctl', 'is-system-running'])).stdout),
    runsManager: await runs(node.remote ? 'pacemaker_remote' : 'pacemaker'),
    runsCorosync: !node.remote && (await runs('corosync')),
  };
}

/**
 * Waits until a fenced node has joined.
 * @param mayStart switches it on and starts the cluster there, if that does not happen by itself
 * @returns why it has not
 */
export async function awaitReturn(
  live: LiveContext,
  before: Cluster,
  name: string,
  mayStart: boolean,
): Promise<Absence | undefined> {
  const { setup, timeoutMs } = live;
  const node = findNode(before, name) as Node;
  if (before.enableUnfencing && (await viewHost(live, node).catch(ignoreCibError))?.hasRebooted === false)
    return { isFailure: false, text: `${name} was cut off from its devices, and needs a reboot` };
  if (before.options.fencingAction !== 'reboot') {
    if (!mayStart) return { isFailure: false, text: `${name} stays off, since fencing-action is not reboot` };
    await fence(live, before, name, 'test', 'on');
  }
  let state: ReturnState = { node: name, deadline: nowOf(live) + timeoutMs, mayStart, isConnected: !node.remote };
  let absence: Absence | undefined;
  await waitFor({ ...live, timeoutMs: 2 * timeoutMs }, async (cluster) => {
    const host = await viewHost(live, node).catch(ignoreCibError);
    setup.interruption.check();
    const next = advanceReturn(state, {
      now: nowOf(live),
      host,
      isUp: hasJoined(findNode(cluster, name) ?? node),
    });
    const { effect } = next;
    state = next.state;
    if (effect.kind === 'start') await startStack(setup, node);
    if (effect.kind === 'connect') await runToolOrThrow(setup, 'crm_resource', ['--cleanup', `--resource=${name}`]);
    if (effect.kind !== 'end') return effect.text;
    absence = effect.absence;
    return undefined;
  });
  return absence;
}

/** Waits until the status no longer shows a fenced node's old membership. The node may have joined again by then. */
export function awaitLoss(live: LiveContext, before: Cluster, name: string): Promise<void> {
  const { id, remote } = findNode(before, name) as Node;
  // A remote node has no time of joining, but its history is erased too.
  const membership = ({ cib, history }: Cluster): string | undefined => {
    const [first] = history.get(name)?.values() ?? [];
    return remote
      ? first?.child('lrm_rsc_op')?.get('transition-key')
      : cib.child('status')?.child('node_state', id)?.get('crmd');
  };
  return waitFor(live, (cluster) => {
    const node = findNode(cluster, name);
    const isStale = node && hasJoined(node) && membership(cluster) === membership(before);
    return isStale ? `the cluster has not noticed the loss of ${name}` : undefined;
  });
}
