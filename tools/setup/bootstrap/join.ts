import { CibError } from '../../../cib/result/error.js';
import { parseDocument, type Section, valueIn, valuesAt, writeDocument } from '../../../daemon/corosync/document.js';
import { HostError } from '../../../daemon/host/processes/host-error.js';
import { isActive } from '../../../daemon/host/processes/services.js';
import { hasDevice, nodeSections } from '../../hosts/corosync/edit.js';
import { configurationFile, readConfiguration, writeConfiguration } from '../../hosts/corosync/file.js';
import { linksOf } from '../../hosts/corosync/links.js';
import { addNode, labelsOf, nodeNamed, removeNode } from '../../hosts/corosync/nodes.js';
import { reload } from '../../hosts/corosync/reload.js';
import { everywhere } from '../../hosts/fanout.js';
import { type Setup, type Step, takeSteps } from '../../hosts/setup.js';
import { forgetCib, openFirewall, SHARED_FILES, startCluster, waitForCluster } from './cluster.js';
import { REMOTE_KEY } from './keys.js';
import { locked } from './lock.js';
import { arrangeLogins } from './logins.js';
import { linkAddresses } from './network.js';
import { checkPrerequisites, isClusterActive, removeSampleCluster } from './prerequisites.js';
import { joinDevice } from './qdevice.js';
import { type Undo, withRollback } from './rollback.js';
import { joinSbd } from './sbd.js';
import { pushTo } from './spread.js';

export interface JoinOptions {
  /** A node of the cluster. */
  readonly seed: string;
  readonly interfaces: readonly string[];
}

export const JOIN_STAGES = ['ssh', 'firewalld', 'csync2', 'ssh_merge', 'cluster'] as const;
export type JoinStage = (typeof JOIN_STAGES)[number];

/** Adds this node to the cluster of another node. @throws CibError with the step and the node */
export async function join(setup: Setup, options: JoinOptions, stage: JoinStage | undefined): Promise<void> {
  const { seed } = options;
  if (stage !== 'ssh' && (await isClusterActive(setup)))
    throw new CibError('EBUSY', 'Abort: Cluster is currently active. Run this command on a node joining the cluster.');
  const ssh = { name: 'ssh', run: () => arrangeLogins(setup, [seed]) };
  const merge = { name: 'ssh_merge', run: () => trustMembers(setup, seed) };
  const firewall = { name: 'firewalld', run: () => openFirewall(setup) };
  const files = { name: 'csync2', run: () => fetchShared(setup, seed) };
  const cluster = (undos: Undo[]): Step => ({
    name: 'cluster',
    run: () => locked(setup, seed, () => enter(setup, options, undos)),
  });
  if (stage === 'cluster') return withRollback(setup, (undos) => takeSteps([cluster(undos)]));
  if (stage !== undefined) return takeSteps([ssh, merge, firewall, files].filter(({ name }) => name === stage));
  await checkPrerequisites(setup);
  await takeSteps([ssh, { name: 'seed', run: () => awaitSeed(setup, seed) }, merge]);
  await withRollback(setup, (undos) => takeSteps([firewall, files, cluster(undos)]));
}

async function configurationOn({ runner, context }: Setup, node: string): Promise<Section> {
  const path = configurationFile(context.env);
  const content = await runner.read(node, path);
  if (!content) throw new HostError('ENOENT', node, `${path}: No such file`);
  return parseDocument(content.toString('utf8'), `${node}:${path}`);
}

const otherMembers = ({ context }: Setup, root: Section): string[] =>
  nodeSections(root)
    .map((node) => labelsOf(node)[0] ?? '')
    .filter((name) => name !== context.host);

/** This also shows that every member is reachable, before any of them is reconfigured. */
async function trustMembers(setup: Setup, seed: string): Promise<void> {
  await mergeKnownHosts(setup, seed);
  const members = otherMembers(setup, await configurationOn(setup, seed));
  await arrangeLogins(
    setup,
    members.filter((name) => name !== seed),
    seed,
  );
}

const TRIES = 60;
const STEP = 10_000;

/** The other node may be starting itself. @throws CibError `ENOTCONN` */
async function awaitSeed({ services, context, note }: Setup, seed: string): Promise<void> {
  for (let at = 0; at < TRIES; at++) {
    if (await isActive(services, seed, 'pacemaker')) return;
    note(`Cluster is inactive on ${seed}. Retry in ${STEP / 1000} seconds`);
    await context.sleep(STEP);
  }
  throw new CibError('ENOTCONN', `Cluster is inactive on ${seed}`);
}

async function fetchShared({ runner, note }: Setup, seed: string): Promise<void> {
  note(`Fetching the cluster configuration from ${seed}`);
  for (const [path, mode, needed] of SHARED_FILES) {
    const content = await runner.read(seed, path);
    if (content) await runner.write(undefined, path, content, mode);
    else if (needed) throw new HostError('ENOENT', seed, `${path}: No such file`);
    if (content && path === REMOTE_KEY) await runner.run(undefined, ['chown', 'hacluster:haclient', path]);
  }
}

/** What the other node knows of hosts this one need not be asked about. */
async function mergeKnownHosts({ runner, context }: Setup, seed: string): Promise<void> {
  const path = `${context.env['HOME'] ?? '/root'}/.ssh/known_hosts`;
  const texts = [await runner.read(undefined, path), await runner.read(seed, '/root/.ssh/known_hosts')];
  const lines = new Set(texts.flatMap((text) => (text?.toString('utf8') ?? '').split('\n').filter(Boolean)));
  if (lines.size > 0) await runner.write(undefined, path, [...lines, ''].join('\n'), 0o600);
}

/** Add this node to the configuration, give that to all others, and start. */
async function enter(setup: Setup, { seed, interfaces }: JoinOptions, undos: Undo[]): Promise<void> {
  const { context, note } = setup;
  const path = configurationFile(context.env);
  const root = await configurationOn(setup, seed);
  const others = otherMembers(setup, root);
  // Another node may have joined while this one waited for the lock
  await trustMembers(setup, seed);
  if (!nodeNamed(root, context.host)) {
    addNode(root, await ownAddresses(setup, root, interfaces), context.host);
    note('Adding this node to corosync.conf');
    undos.push(() => locked(setup, seed, () => withdraw(setup, seed)));
  }
  await removeSampleCluster(setup);
  await joinSbd(setup, seed);
  writeConfiguration(root, context.env);
  await forgetCib(setup);
  await pushTo(context, path, others);
  await reload(context, seed);
  await startCluster(setup, () => waitForMembership(setup));
  await waitForCluster(setup);
  if (hasDevice(readConfiguration(context.env))) await joinDevice(setup, seed);
}

const MEMBERSHIP_TIMEOUT_S = 60;

/** Behind a firewall this node would form a partition of its own. @throws CibError `ETIME` */
async function waitForMembership({ context, runner }: Setup): Promise<void> {
  for (let seconds = 0; seconds < MEMBERSHIP_TIMEOUT_S; seconds++) {
    if (!/^Nodes:\s+1$/m.test((await runner.run(undefined, ['corosync-quorumtool', '-s'])).stdout)) return;
    await context.sleep(1000);
  }
  const problem = `Corosync reached no other node within ${MEMBERSHIP_TIMEOUT_S} seconds`;
  throw new CibError('ETIME', `${problem}; check that UDP ports 5405-5412 are open`);
}

/** Removes this node from the configuration of the others, after a failed join. */
async function withdraw(setup: Setup, seed: string): Promise<void> {
  const { context, runner } = setup;
  const root = await configurationOn(setup, seed);
  if (nodeNamed(root, context.host)) removeNode(root, context.host);
  const text = writeDocument(root);
  await everywhere(otherMembers(setup, root), (node) => runner.write(node, configurationFile(context.env), text));
  await reload(context, seed);
  await runner.run(seed, ['crm_node', '--force', '--remove', context.host]);
}

/** As many addresses as the other nodes have links. */
async function ownAddresses(setup: Setup, root: Section, interfaces: readonly string[]): Promise<string[]> {
  const links = Math.max(1, nodeSections(root)[0] ? linkCount(root) : 1);
  const ipv6 = valuesAt(root, 'totem.ip_version')[0] === 'ipv6';
  const addresses = await linkAddresses(setup, interfaces, { ipv6, second: links > 1 });
  if (addresses.length < links) {
    throw new CibError('EINVAL', `the cluster has ${links} links: specify one interface per link with -i`);
  }
  return addresses.slice(0, links);
}

function linkCount(root: Section): number {
  const [transport = 'knet'] = valuesAt(root, 'totem.transport');
  if (transport === 'knet') return linksOf(root).length;
  const [first] = nodeSections(root);
  return [0, 1].filter((link) => first && valueIn(first, `ring${link}_addr`) !== undefined).length;
}
