/**
 * `crm cluster remove`: removes cluster nodes with `removalSteps`, and remote nodes by deleting their connection
 * resource.
 */

import { isRemoteNode } from '../../../cib/cluster/model/relations.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { CibError } from '../../../cib/result/error.js';
import { requireCapability } from '../../clients/cib/capabilities.js';
import { overridesIn } from '../../command/override.js';
import { parseDocument, type Section, valueIn, writeDocument } from '../../corosync/document.js';
import { deleteNode } from '../../editing/workspace.js';
import { nodeSections } from '../../hosts/corosync/edit.js';
import { readConfiguration } from '../../hosts/corosync/file.js';
import { nodeNamed, removeNodes } from '../../hosts/corosync/nodes.js';
import { runOperation, type Step } from '../../hosts/driver.js';
import { clusterNodes, namesIn, namesInConfiguration } from '../../hosts/members.js';
import { dropsUnknownNodes } from '../../hosts/protection/effects.js';
import { viewsOf } from '../../hosts/quorum.js';
import { runOrThrow, type Setup } from '../../hosts/setup.js';
import { checkResourcesStop, loadedNames, removalSteps } from '../../hosts/steps/removal.js';
import { crmOnPeers } from '../../os/processes/subdaemon.js';
import { checkRunning, localCib, requireCib } from './cluster.js';
import { isClusterActive } from './prerequisites.js';

interface Target {
  /** The name as spelled in the CIB. */
  readonly name: string;
  readonly isRemote: boolean;
  /** Its section of corosync.conf, unless an interrupted run has deleted it. */
  readonly section: Section | undefined;
}

/**
 * Stops the cluster on nodes, and deletes their configuration.
 * @param isForced allows removing this node, or one that is down, but not a loss of quorum
 */
export async function removeFromCluster(setup: Setup, names: readonly string[], isForced: boolean): Promise<void> {
  const { context } = setup;
  const members = namesInConfiguration(context);
  // An interrupted removal of this node may have stopped it.
  if (!names.includes(context.host) || members.length === 0)
    await checkRunning(setup, "Cluster is not active - can't execute removing action");
  // An interrupted run may have locked a node that corosync.conf no longer lists.
  const named = (await clusterNodes(context)).filter((node) => names.includes(node));
  await runOperation(setup, {
    name: 'remove',
    nodes: [...new Set([...members, ...named])],
    plan: () => plan(setup, names, isForced),
  });
}

async function plan(setup: Setup, names: readonly string[], isForced: boolean): Promise<Step[]> {
  const { context } = setup;
  const root = await currentConfiguration(setup);
  const targets: Target[] = [];
  for (const target of await findTargets(setup, root, names)) {
    if (target.name === context.host && !isForced) throw new CibError('EPERM', 'Removing self requires --force');
    if (isForced || (await setup.confirm(`Removing node "${target.name}" from the cluster: Are you sure?`)))
      targets.push(target);
  }
  const remoteNodes = targets.filter(({ isRemote }) => isRemote).map(({ name }) => name);
  await checkResourcesStop(setup, remoteNodes, [context.host]);
  const remoteSteps = remoteNodes.flatMap((name) => remoteNodeSteps(setup, name));
  const leaving = targets.filter(({ isRemote }) => !isRemote).map(({ name }) => name);
  if (leaving.length === 0) return remoteSteps;
  removeNodes(
    root,
    targets.flatMap(({ section }) => section ?? []),
  );
  const steps = await removalSteps(setup, {
    leaving,
    remaining: namesIn(root),
    configuration: writeDocument(root),
    onUnreachable(node, error) {
      if (!leaving.includes(node) && !setup.isForced)
        throw new CibError('ENOTCONN', error.message, {}, [
          `${node} needs the new corosync.conf: start it, remove it too, or put --force before the command`,
        ]);
      if (!isForced)
        throw new CibError('ENOTCONN', error.message, {}, [
          `If ${node} is powered off, use --force to go on without it`,
        ]);
      const remedy = leaving.includes(node) ? 'delete it there' : `run 'crm corosync push ${node}'`;
      setup.warn(`${node} cannot be reached and keeps its corosync.conf: ${remedy} before the cluster starts on it`);
    },
    forget: (node, via) => forget(setup, node, via),
  });
  // `onUnreachable` has required --force for each node that is down.
  return [{ effect: isForced ? dropsUnknownNodes : 'none' }, ...remoteSteps, ...steps];
}

/** A stopped node's own file may be outdated. */
async function currentConfiguration(setup: Setup): Promise<Section> {
  const own = readConfiguration(setup.context.env);
  if (await isClusterActive(setup)) return own;
  const [running] = (await viewsOf(setup, namesIn(own))).keys();
  const text = running && (await setup.hosts.readConfiguration(running));
  return text ? parseDocument(text) : own;
}

async function findTargets(setup: Setup, root: Section, names: readonly string[]): Promise<Target[]> {
  const { context, runner } = setup;
  const cib = await localCib(setup);
  if (cib) requireCapability(await context.cib(), 'nodeRemoval');
  const inCib = cib ? unpack(cib, { now: context.now().getTime() }).nodes : [];
  const removable = inCib.filter((node) => !node.remote || isRemoteNode(node)).map(({ name }) => name);
  const loaded = loadedNames((await runner.run(undefined, ['corosync-cmapctl', 'nodelist.node.'])).stdout);
  const known = [...new Set([...removable, ...namesInConfiguration(context), ...loaded])];
  return names.map((given) => {
    const name = known.find((each) => each.toLowerCase() === given.toLowerCase());
    if (name === undefined)
      throw new CibError('ENXIO', `Node ${given} is not configured in cluster! (valid nodes: ${known.join(', ')})`);
    const node = inCib.find((each) => each.name === name);
    if (node?.remote?.activeNodes.length && !node.remote.managed)
      throw new CibError('EBUSY', `The connection to ${name} is unmanaged: end maintenance mode or manage it first`);
    const unnamed = nodeSections(root).find(
      (each) => !valueIn(each, 'name') && node && valueIn(each, 'nodeid') === node.id,
    );
    return { name, isRemote: node !== undefined && node.kind !== 'cluster', section: nodeNamed(root, name) ?? unnamed };
  });
}

async function forget(setup: Setup, node: string, via: string): Promise<void> {
  const { context } = setup;
  const overrides = overridesIn(context.gateEnv ?? context.env).flatMap((code) => ['--override', code]);
  await runOrThrow(setup, via, ['crm_node', '--force', '--remove', node, ...overrides]);
  if (via === context.host) await deleteNode(await context.cib(), node);
}

const DRAIN_TIMEOUT_MS = 600_000;

/** The connection stops first, so that the node's resources move instead of being orphaned. */
function remoteNodeSteps(setup: Setup, name: string): Step[] {
  const { context } = setup;
  const connection = async () => {
    const cib = await requireCib(setup);
    return unpack(cib, { now: context.now().getTime() }).nodes.find((node) => node.name === name)?.remote;
  };
  const isDone = async (): Promise<boolean> => (await connection()) === undefined;
  const stop = [
    'crm_resource',
    `--resource=${name}`,
    '--meta',
    '--set-parameter=target-role',
    '--parameter-value=Stopped',
  ];
  return [
    {
      name: 'stop',
      title: `Stopping the connection to ${name}`,
      effect: 'none',
      isDone,
      run: () => runOrThrow(setup, undefined, stop),
      verify: async () => ((await connection())?.activeNodes.length ? `${name} is still connected` : undefined),
      timeoutMs: DRAIN_TIMEOUT_MS,
    },
    {
      name: 'delete',
      title: `Removing the node ${name}`,
      effect: 'none',
      isDone,
      run: () => runOrThrow(setup, undefined, [crmOnPeers(), 'configure', 'delete', name]),
    },
    { name: 'delete', effect: 'none', run: () => forget(setup, name, context.host) },
  ];
}
