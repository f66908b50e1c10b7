/** Steps that add, replace or remove the quorum device. */

import { isFencingPolicy } from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import { optionValue } from '../../../cib/view/view.js';
import { parseDocument, parseLeniently } from '../../corosync/document.js';
import { hasDevice, QDEVICE } from '../../corosync/stack.js';
import { type QuorumView, withConfiguration, withoutDevice } from '../../corosync/tally.js';
import { nodeSections } from '../corosync/edit.js';
import { type Step, waitAtMost, waitUntil } from '../driver.js';
import { everywhere, ifReachable, nodesWhere } from '../fanout.js';
import type { HostEngine, ServiceVerb } from '../hosts.js';
import { lossByChange, refuseLoss, refuseLossInRollback, viewOf, viewsOf } from '../quorum.js';
import { refuseUnlessForced } from '../refusal.js';
import { currentCib } from '../running.js';
import { configurationStep, lossByLoading } from './configuration.js';
import { storedDelaySteps } from './stored-delays.js';

export interface DeviceChange {
  readonly nodes: readonly string[];
  /** corosync.conf after the change. */
  readonly configuration: string;
  /** Prepare the server and the certificates, while corosync-qdevice is stopped. */
  readonly preparation?: readonly Step[];
  /** A single node has no quorum while its device starts or stops, which is harmless if no resource would stop. */
  readonly isIdle: boolean;
  /** Only the device's options change, so its service is not enabled. */
  readonly keepsBootState?: boolean;
}

/**
 * Stops corosync-qdevice on all nodes first: it reads its settings only at startup, and qnetd rejects nodes whose
 * settings differ.
 */
export async function deviceSteps(given: HostEngine, change: DeviceChange): Promise<Step[]> {
  const { nodes, preparation = [], configuration } = change;
  const root = parseDocument(configuration);
  const isSingle = nodeSections(root).length === 1;
  const engine = isSingle && change.isIdle ? { ...given, isForced: true, warn: () => {} } : given;
  if (isSingle) for (const node of nodes) await checkQuorumPolicy(given, node, configuration);
  if (!engine.isForced) {
    const loss = await lossByDeviceChange(engine, nodes, configuration);
    if (loss && isSingle)
      throw new CibError(
        'EBUSY',
        `${loss} for a moment, which stops its resources: set maintenance-mode first, or put --force before the command`,
      );
    refuseLoss(engine, loss);
  }
  const stop = stopDeviceStep(engine, nodes);
  const propagate = configurationStep(engine, nodes, configuration);
  if (!hasDevice(root)) return [bootStep(engine, nodes, 'disable'), stop, propagate];
  const enable = change.keepsBootState ? [] : [bootStep(engine, nodes, 'enable')];
  return [
    stop,
    ...preparation,
    ...enable,
    propagate,
    startDeviceStep(engine, nodes, isSingle),
    ...storedDelaySteps(engine, configuration),
  ];
}

const lossByStoppingDevice = async (engine: HostEngine, nodes: readonly string[]): Promise<string | undefined> =>
  lossByChange(await viewsOf(engine, nodes), `Stopping ${QDEVICE}`, withoutDevice);

const lossByDeviceChange = async (
  engine: HostEngine,
  nodes: readonly string[],
  text: string,
): Promise<string | undefined> =>
  (await lossByStoppingDevice(engine, nodes)) ?? lossByLoading(await viewsOf(engine, nodes), text);

/** With sbd and a fencing `no-quorum-policy`, a node resets as soon as it loses quorum, even in maintenance mode. */
async function checkQuorumPolicy(engine: HostEngine, node: string, configuration: string): Promise<void> {
  if (!(await engine.hosts.state(node, 'sbd')).running) return;
  const { cib, isLive } = await currentCib(engine, [node]);
  if (!cib || !isLive) return;
  const policy = optionValue(cib, 'no-quorum-policy', engine.context.now().getTime()) ?? '';
  const loss = isFencingPolicy(policy) && (await lossByDeviceChange(engine, [node], configuration));
  if (loss)
    refuseUnlessForced(engine, `${loss}, and no-quorum-policy=${policy} would reset it`, 'change the policy first');
}

const control = ({ hosts }: HostEngine, nodes: readonly string[], verb: ServiceVerb): Promise<void> =>
  everywhere(nodes, (node) => hosts.controlDevice(node, verb));

function stopDeviceStep(engine: HostEngine, nodes: readonly string[]): Step {
  let running: readonly string[] = [];
  return {
    name: 'qdevice',
    title: `Stopping ${QDEVICE}`,
    effect: 'none',
    async isDone() {
      running = await nodesWhere(nodes, async (node) => (await engine.hosts.state(node, QDEVICE)).running !== false);
      return running.length === 0;
    },
    async run() {
      refuseLoss(engine, await lossByStoppingDevice(engine, nodes));
      await control(engine, running, 'stop');
    },
    async undo() {
      const configured = await nodesWhere(running, async (node) =>
        hasDevice(parseLeniently(await ifReachable(engine.hosts.readConfiguration(node)))),
      );
      await control(engine, configured, 'start');
      await waitUntil(engine, () => missingDeviceVote(engine, configured));
    },
  };
}

function bootStep(engine: HostEngine, nodes: readonly string[], verb: 'enable' | 'disable'): Step {
  const enables = verb === 'enable';
  let pending: readonly string[] = [];
  return {
    name: 'qdevice',
    title: `${enables ? 'Enabling' : 'Disabling'} ${QDEVICE}`,
    effect: 'none',
    async isDone() {
      pending = await nodesWhere(nodes, async (node) => (await engine.hosts.state(node, QDEVICE)).enabled !== enables);
      return pending.length === 0;
    },
    run: () => control(engine, pending, verb),
    undo: () => control(engine, pending, enables ? 'disable' : 'enable'),
  };
}

/** A single node has no quorum until the device votes, so a rollback must finish before diskless SBD resets it. */
async function waitWithinWatchdog(engine: HostEngine, node: string): Promise<void> {
  const { running } = await engine.hosts.readSbd(node);
  if (running?.disks.length === 0)
    await waitAtMost(engine, () => missingDeviceVote(engine, [node]), (1000 * running.watchdog) / 3);
}

const startDeviceStep = (engine: HostEngine, nodes: readonly string[], isSingle: boolean): Step => ({
  name: 'qdevice',
  title: `Starting ${QDEVICE}.service in cluster`,
  effect: 'none',
  async run() {
    // The service would also start Corosync on a node that is meant to stay stopped.
    const running = [...(await viewsOf(engine, nodes)).keys()];
    await control(engine, running, 'start');
    if (isSingle) for (const node of running) await waitWithinWatchdog(engine, node);
  },
  verify: () => missingDeviceVote(engine, nodes),
  async undo() {
    refuseLossInRollback(await lossByStoppingDevice(engine, nodes));
    await control(engine, nodes, 'stop');
  },
});

const hasOwnDeviceVote = ({ self, members }: QuorumView): boolean =>
  members.some(({ id, hasDeviceVote }) => id === self && hasDeviceVote);

/** Names the running nodes that lack the device's vote, if there are any. */
export async function missingDeviceVote(engine: HostEngine, nodes: readonly string[]): Promise<string | undefined> {
  const lacking = [...(await viewsOf(engine, nodes))].flatMap(([node, view]) => (hasOwnDeviceVote(view) ? [] : node));
  if (lacking.length === 0) return undefined;
  return `The quorum device does not vote for ${lacking.join(', ')}: check qnetd's port and firewall, and 'journalctl -u ${QDEVICE}'`;
}

/** After an interrupted removal, the device may be left in one node's file, or only in the running votes. */
export async function hasDeviceAnywhere(engine: HostEngine, nodes: readonly string[]): Promise<boolean> {
  const found = await nodesWhere(nodes, async (node) => {
    const root = parseLeniently(await engine.hosts.readConfiguration(node));
    const view = await viewOf(engine, node);
    return hasDevice(root) || (view !== undefined && view.expected > withConfiguration(view, root).expected);
  });
  return found.length > 0;
}
