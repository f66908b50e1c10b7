import { isIPv6 } from 'node:net';
import { CibError } from '../../../cib/result/error.js';
import { clusterOptions } from '../../../cib/view/view.js';
import { readSharedFiles } from '../../clients/node/shared-files.js';
import { parseDocument, type Section, valuesAt, writeDocument } from '../../corosync/document.js';
import { hasDevice } from '../../corosync/stack.js';
import { addressKey, linkNumbers } from '../../hosts/corosync/edit.js';
import { configurationFile } from '../../hosts/corosync/file.js';
import { addNode, nodeNamed } from '../../hosts/corosync/nodes.js';
import { runOperation, type Step } from '../../hosts/driver.js';
import { onEach } from '../../hosts/fanout.js';
import { openFirewall } from '../../hosts/firewall.js';
import { namesIn } from '../../hosts/members.js';
import { UNFENCED } from '../../hosts/protection/effects.js';
import { viewOf } from '../../hosts/quorum.js';
import { parseAddress } from '../../hosts/runner.js';
import { newNodeSbdSteps } from '../../hosts/sbd/nodes.js';
import { runToolOrThrow, type Setup } from '../../hosts/setup.js';
import { accessTo } from '../../hosts/ssh-access.js';
import { missingDeviceVote } from '../../hosts/steps/device.js';
import { joinSteps } from '../../hosts/steps/join.js';
import { storedDelaySteps } from '../../hosts/steps/stored-delays.js';
import { HostError } from '../../os/processes/host-error.js';
import { isActive } from '../../os/processes/services.js';
import { firstStartSteps, requireCib } from './cluster.js';
import { arrangeLogins, arrangeLoginTo, loginsOn, loginUser, sshDirectory, useAddress } from './logins.js';
import { linkAddresses } from './network.js';
import { checkPrerequisites, isClusterActive, removeSampleCluster } from './prerequisites.js';
import { checkDeviceClient } from './qdevice.js';
import { finishStep, isUnfinished, saveHostStep } from './rollback.js';

export interface JoinOptions {
  /** A node of the cluster, as `[user@]host`. */
  readonly seed: string;
  readonly interfaces: readonly string[];
  /** Nodes join one at a time, so a larger cluster has two nodes until the next one joins. */
  readonly expectsMore: boolean;
}

export const JOIN_STAGES = ['ssh', 'firewalld', 'csync2', 'ssh_merge', 'cluster'] as const;
export type JoinStage = (typeof JOIN_STAGES)[number];

/**
 * Adds this node to the cluster of another node.
 * @throws CibError with the step and the node
 */
export async function join(setup: Setup, options: JoinOptions, stage: JoinStage | undefined): Promise<void> {
  const isResumed = await isUnfinished(setup, 'join');
  if (!stage?.startsWith('ssh') && !isResumed && (await isClusterActive(setup))) throw alreadyActive();
  const seed = useAddress(setup, options.seed);
  const isJoining = stage === undefined || stage === 'cluster';
  if (isJoining) await checkPrerequisites(setup);
  const trusted = new Set([seed]);
  const access: Step[] = [
    { name: 'ssh', title: 'Setting up SSH keys', effect: 'none', run: () => arrangeLogins(setup, [options.seed]) },
    seedStep(setup, seed),
    { name: 'ssh_merge', effect: 'none', run: () => trustMembers(setup, seed, trusted) },
    {
      name: 'firewalld',
      title: 'Opening the firewall, if there is one',
      effect: 'none',
      run: () => openFirewall(setup, undefined),
    },
  ];
  const fetch = async () =>
    setup.hosts.installFiles([setup.context.host], await readSharedFiles(accessTo(setup, seed)));
  const files: Step = { name: 'csync2', title: `Fetching the keys from ${seed}`, effect: 'none', run: fetch };
  const first = isJoining ? access : [...access, files].filter(({ name }) => name === stage);
  await runOperation(setup, { name: 'join', nodes: [], plan: () => first });
  if (!isJoining) return;
  if (isResumed) setup.note('Resuming an interrupted join');
  await runOperation(setup, {
    name: 'join',
    nodes: otherMembers(setup, await configurationOn(setup, seed)),
    tolerated: options.expectsMore ? [...UNFENCED, 'sbd-two-node'] : UNFENCED,
    lockTimeoutSeconds: setup.lockTimeoutSeconds,
    async plan(lock) {
      // Another node may have joined while this one waited for the lock
      if (!setup.isDryRun) {
        await trustMembers(setup, seed, trusted);
        await lock.take(otherMembers(setup, await configurationOn(setup, seed)));
      }
      return planJoin(setup, { ...options, seed });
    },
  });
}

const alreadyActive = (): CibError =>
  new CibError('EBUSY', 'Abort: Cluster is currently active. Run this command on a node joining the cluster.');

async function configurationOn({ runner, context }: Setup, node: string): Promise<Section> {
  const path = configurationFile(context.env);
  const content = await runner.read(node, path);
  if (!content) throw new HostError('ENOENT', node, `${path}: No such file`);
  return parseDocument(content.toString('utf8'), `${node}:${path}`);
}

const otherMembers = ({ context }: Setup, root: Section): string[] =>
  namesIn(root).filter((name) => name !== context.host);

/**
 * Exchanges SSH keys with the members. This also verifies that every member is reachable, before any of them is
 * reconfigured.
 * @param trusted the nodes to skip; newly trusted nodes are added to the set
 */
async function trustMembers(setup: Setup, seed: string, trusted: Set<string>): Promise<void> {
  const root = await configurationOn(setup, seed);
  const members = otherMembers(setup, root).filter((name) => !trusted.has(name));
  const servers = valuesAt(root, 'quorum.device.net.host').filter((name) => !trusted.has(name));
  if (members.length + servers.length === 0) return;
  await mergeKnownHosts(setup, seed);
  const user = await loginUser(setup, seed);
  const logins = user === 'root' ? [] : await loginsOn(setup, seed);
  const addressOf = (host: string): string =>
    logins.find((entry) => parseAddress(entry).host === host) ?? `${user}@${host}`;
  await arrangeLogins(setup, members.map(addressOf), seed);
  // Only `corosync status qnetd` needs this login, so do not prompt for a password.
  const { runWithPassword: _, ...unattended } = setup;
  for (const result of await onEach(servers, (server) => arrangeLoginTo(unattended, addressOf(server), seed)))
    if (!result.ok) setup.warn(`No login to the qnetd host: ${result.error.message}`);
  for (const name of [...members, ...servers]) trusted.add(name);
}

const SEED_TIMEOUT_MS = 120_000;

/** The seed node may still be starting. */
function seedStep({ services }: Setup, seed: string): Step {
  const isDone = (): Promise<boolean> => isActive(services, seed, 'pacemaker');
  return {
    name: 'seed',
    title: `Waiting up to ${SEED_TIMEOUT_MS / 1000} seconds for the cluster to start on ${seed}`,
    effect: 'none',
    isDone,
    verify: async () => ((await isDone()) ? undefined : `Cluster is inactive on ${seed}`),
    timeoutMs: SEED_TIMEOUT_MS,
  };
}

/** Copies the seed's known host keys, so that ssh does not prompt for them. */
async function mergeKnownHosts(setup: Setup, seed: string): Promise<void> {
  const { runner } = setup;
  const path = `${sshDirectory(setup, undefined)}/known_hosts`;
  const texts = [await runner.read(undefined, path), await runner.read(seed, '/root/.ssh/known_hosts')];
  const lines = new Set(texts.flatMap((text) => (text?.toString('utf8') ?? '').split('\n').filter(Boolean)));
  if (lines.size > 0) await runner.write(undefined, path, [...lines, ''].join('\n'), 0o600);
}

async function planJoin(setup: Setup, { seed, interfaces }: JoinOptions): Promise<Step[]> {
  const { context, runner } = setup;
  const root = await configurationOn(setup, seed);
  const others = otherMembers(setup, root);
  const isListed = nodeNamed(root, context.host) !== undefined;
  const isRunning = await isClusterActive(setup);
  if (isRunning && !isListed) throw alreadyActive();
  if (!isListed) addNode(root, await ownAddresses(setup, root, interfaces), context.host);
  if (hasDevice(root)) await checkDeviceClient(setup, context.host, root);
  // Wait for the quorum device's vote only if the seed has it, so that a device outage does not block the join.
  const awaitsDevice = hasDevice(root) && (await missingDeviceVote(setup, [seed])) === undefined;
  const steps = await joinSteps(setup, {
    node: context.host,
    members: others,
    configuration: writeDocument(root),
    source: accessTo(setup, seed),
    sbd: await newNodeSbdSteps(setup, others, context.host),
    progress: isRunning ? 'running' : 'none',
    hasBackup: true,
  });
  const removeFromSeed = async () => isListed || runner.run(seed, ['crm_node', '--force', '--remove', context.host]);
  const deviceVote: Step = { name: 'qdevice', effect: 'none', verify: () => missingDeviceVote(setup, [context.host]) };
  return [
    saveHostStep(setup, 'join'),
    { name: 'wipe', effect: 'none', run: () => removeSampleCluster(setup), undo: removeFromSeed },
    ...steps,
    ...firstStartSteps(setup, () => missingPeers(setup, seed)),
    ...(awaitsDevice ? [deviceVote] : []),
    ...storedDelaySteps(setup, writeDocument(root)),
    ...(others.length === 1 ? [quorumPolicyStep(setup)] : []),
    finishStep(setup, 'join'),
  ];
}

/** Behind a firewall this node would form a partition of its own. */
async function missingPeers(setup: Setup, seed: string): Promise<string | undefined> {
  const members = (await viewOf(setup, setup.context.host))?.members ?? [];
  return members.length > 1
    ? undefined
    : `Cannot see peer node "${seed}", please check the communication IP and UDP ports 5405-5412`;
}

/** Ignoring quorum is harmless on a single node, but lets both sides of a split run resources. */
function quorumPolicyStep(setup: Setup): Step {
  const property = ['--type=crm_config', '--name=no-quorum-policy'];
  return {
    name: 'cluster',
    title: 'Removing no-quorum-policy=ignore',
    isIrreversible: true,
    effect: 'none',
    async isDone() {
      return clusterOptions(await requireCib(setup)).usual('no-quorum-policy') !== 'ignore';
    },
    run: () => runToolOrThrow(setup, 'crm_attribute', [...property, '--delete']),
  };
}

/** This node's addresses, one for each of the cluster's links. */
async function ownAddresses(setup: Setup, root: Section, interfaces: readonly string[]): Promise<string[]> {
  const links = Math.max(1, linkNumbers(root).length);
  const others = valuesAt(root, `nodelist.node.${addressKey(linkNumbers(root)[0] ?? 0)}`);
  const ipv6 = valuesAt(root, 'totem.ip_version')[0] === 'ipv6' || others.some(isIPv6);
  const addresses = await linkAddresses(setup, interfaces, { ipv6, second: links > 1 });
  if (addresses.length < links) {
    throw new CibError('EINVAL', `the cluster has ${links} links: specify one interface per link with -i`);
  }
  return addresses.slice(0, links);
}
