/** Steps that remove nodes from a cluster. */

import { unpack } from '../../../cib/cluster/unpack.js';
import { CibError } from '../../../cib/result/error.js';
import { isSampleConfiguration } from '../../clients/node/wipe.js';
import { parseDocument, parseLeniently } from '../../corosync/document.js';
import type { Step } from '../driver.js';
import { isUnreachable, onEach } from '../fanout.js';
import type { HostEngine } from '../hosts.js';
import { checkLeftRunning } from '../left-running.js';
import { namesIn } from '../members.js';
import { wipesNodes } from '../protection/effects.js';
import { lossByStopping, refuseLoss, UnknownVotes, viewOf, viewsOf } from '../quorum.js';
import { refuseUnlessForced } from '../refusal.js';
import { currentCib, liveNode, nodesRunning } from '../running.js';
import { configurationStep } from './configuration.js';
import { leaveSteps } from './stack.js';
import { storedDelaySteps } from './stored-delays.js';

export interface NodeRemoval {
  readonly leaving: readonly string[];
  readonly remaining: readonly string[];
  /** corosync.conf without the leaving nodes. */
  readonly configuration: string;
  /** Throws unless the removal may go on without a node that is down. */
  onUnreachable(node: string, error: CibError): void;
  /**
   * Removes a node from the CIB and the daemons' caches.
   * @param via a remaining node that runs the cluster
   */
  forget(node: string, via: string): Promise<void>;
}

/** A second run finds the node by its CIB entry or this host's corosync.conf, so those are deleted last. */
export async function removalSteps(engine: HostEngine, removal: NodeRemoval): Promise<Step[]> {
  const { hosts, context } = engine;
  const down = await unreachableNodes(engine, removal);
  const leaving = removal.leaving.filter((node) => !down.includes(node));
  const remaining = removal.remaining.filter((node) => !down.includes(node));
  if (remaining.length === 0 && removal.remaining.length > 0 && !engine.isForced)
    throw new CibError(
      'ENOTCONN',
      'No remaining node can be reached, so all would still expect the removed votes',
      {},
      ['Restore access to one of them, or put --force before the command'],
    );
  for (const node of leaving) await checkSameCluster(engine, node, removal.configuration);
  if (!engine.isForced) refuseLoss(engine, await lossByStopping(engine, leaving));
  if (remaining.length > 0) await checkResourcesStop(engine, leaving, [...remaining, ...leaving]);
  if (remaining.length === 1) await checkLastNode(engine, remaining[0] as string);
  const destroy = (node: string): Step => ({
    name: 'destroy',
    title: `Deleting the cluster configuration on ${node}`,
    isIrreversible: true,
    effect: wipesNodes([node]),
    run: () => hosts.wipe(node, 'leave'),
  });
  const forget = (node: string): Step => ({
    name: 'delete',
    title: `Removing the node ${node}`,
    isIrreversible: true,
    effect: 'none',
    async run() {
      const via = await liveNode(engine, remaining);
      if (via !== undefined) await removal.forget(node, via);
      else if (remaining.length > 0)
        engine.warn(`${node} stays in the CIB: run 'crm_node --force -R ${node}' once the cluster runs`);
    },
  });
  const votes = [
    ...(leaving.length > 0 ? leaveSteps(engine, leaving) : []),
    ...(remaining.length > 0 ? [configurationStep(engine, remaining, removal.configuration)] : []),
  ];
  return [
    ...votes,
    ...storedDelaySteps(engine, removal.configuration),
    ...leaving.filter((node) => node !== context.host).map(destroy),
    ...removal.leaving.map(forget),
    ...leaving.filter((node) => node === context.host).map(destroy),
  ];
}

/** @throws CibError if an unreachable node is still a member, because it would keep running with the old votes */
async function unreachableNodes(
  engine: HostEngine,
  { leaving, remaining, onUnreachable }: NodeRemoval,
): Promise<string[]> {
  const results = await onEach([...leaving, ...remaining], (node) => viewOf(engine, node));
  const members = results.flatMap((result) => (result.ok ? (result.value?.members ?? []) : []));
  return results.flatMap((result) => {
    if (result.ok) return [];
    const { node, error } = result;
    if (engine.isForced && error instanceof UnknownVotes) return [];
    if (!isUnreachable(error)) throw error;
    if (members.some(({ name }) => name === node))
      throw new CibError('ENOTCONN', error.message, {}, [
        `${node} is still a Corosync member: restore access to it, or power it off`,
      ]);
    onUnreachable(node, error);
    return [node];
  });
}

/** @param sources the cluster nodes to ask for the CIB */
export async function checkResourcesStop(
  engine: HostEngine,
  leaving: readonly string[],
  sources: readonly string[],
): Promise<void> {
  if (leaving.length === 0) return;
  const { cib } = await currentCib(engine, await nodesRunning(engine, sources, 'pacemaker'));
  const { now, env, gateEnv = env } = engine.context;
  const warning =
    cib && checkLeftRunning(unpack(cib.clone(), { now: now().getTime(), allHistories: true }), leaving, gateEnv);
  if (warning) engine.warn(warning);
}

/** Until the reload, the remaining node of a pair has only the quorum of `two_node`, which sbd distrusts. */
async function checkLastNode(engine: HostEngine, node: string): Promise<void> {
  const view = (await viewsOf(engine, [node])).get(node);
  if (!view?.isTwoNode || view.members.length < 2) return;
  if ((await engine.hosts.readSbd(node)).running?.disks.length !== 0) return;
  const text = `Stopping its peer would make diskless SBD reset ${node}`;
  refuseUnlessForced(engine, text, 'remove SBD first');
}

/** A host that was reinstalled for another cluster must not be stopped and wiped. */
async function checkSameCluster({ hosts }: HostEngine, node: string, configuration: string): Promise<void> {
  const text = await hosts.readConfiguration(node);
  const theirs = isSampleConfiguration(text) ? [] : namesIn(parseLeniently(text));
  const ours = namesIn(parseDocument(configuration));
  if (theirs.includes(node) && ours.length > 0 && !theirs.some((name) => ours.includes(name)))
    throw new CibError('EBUSY', `${node} belongs to another cluster, of ${theirs.join(', ')}`, {}, [
      "Remove its entries here with 'crm corosync del-node' and 'crm node delete'",
    ]);
}

/** The node names that the local Corosync has loaded. After an interrupted removal, its file may list fewer. */
export const loadedNames = (cmap: string): string[] =>
  [...cmap.matchAll(/^nodelist\.node\.\d+\.name \(str\) = (.+)$/gm)].map(([, name]) => name as string);
