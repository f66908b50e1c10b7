/** `crm cluster patch`: checks, plans and confirms a run, then gives each node its turn. */

import { hostname } from 'node:os';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { hasJoined } from '../../cib/cluster/placement/instances.js';
import { CibError } from '../../cib/result/error.js';
import { runOperation, type Step } from '../hosts/driver.js';
import { everywhere, onEach } from '../hosts/fanout.js';
import { type ClusterLock, lockOwner } from '../hosts/lock.js';
import type { Setup } from '../hosts/setup.js';
import { isLab } from '../os/lab.js';
import { crmOnPeers } from '../os/processes/subdaemon.js';
import { ClusterAccess } from './cluster.js';
import { checkHost, runsInLab } from './host.js';
import { JOB_DIRECTORY } from './jobs.js';
import { addressOf, exemption, obstacle, onlineMembers } from './nodes.js';
import { planOrder, planText, switchoverWarnings } from './plan.js';
import { digestOf, newRecord, type Patch, type PatchRecord, readRecord, resumed } from './record.js';
import { commitProblem } from './replicas/commits.js';
import { checkReplicas } from './replicas/probe.js';
import { type Run, turnStep } from './turn.js';

export interface PatchRequest {
  /** Undefined to abort the unfinished run. */
  readonly patch: Patch | undefined;
  readonly timeoutSeconds: number;
}

async function readCluster(access: ClusterAccess): Promise<Cluster> {
  const cluster = await access.read();
  if (!cluster) throw new CibError('ENOTCONN', 'The cluster is not running, or has no DC yet');
  return cluster;
}

/** @throws CibError */
export async function patchCluster(setup: Setup, { patch, timeoutSeconds }: PatchRequest): Promise<void> {
  const access = new ClusterAccess(setup);
  const cluster = await readCluster(access);
  const ownNode = await checkHosts(setup, cluster, patch?.isReboot ?? false);
  let run: Run | undefined;
  const plan = async (lock: ClusterLock): Promise<Step[]> => {
    // The previous owner of the lock may have changed the record.
    const current = await readCluster(access);
    const record = patch ? await prepare(setup, access, current, patch, ownNode) : readRecord(current.cib);
    if (!record) {
      setup.note('No patch run is unfinished');
      return [];
    }
    if (patch?.isReboot && ownNode && record.pending.includes(ownNode)) await checkSuccessors(setup, current, ownNode);
    if (!(await setup.confirm(patch ? 'Patch the nodes?' : 'Abort the patch run?'))) return [];
    run = { setup, access, lock, patch, timeoutSeconds, ownNode, record };
    return stepsOf(run, current);
  };
  await runOperation(setup, {
    name: 'patch',
    nodes: onlineMembers(cluster),
    ownNode,
    plan,
    advice: async () => (run && !run.isHandedOver ? advice(run.record) : []),
  });
}

/** The nodes to patch. A remote node whose turn has begun is among them, although its connection is disabled. */
function targetsOf({ context }: Setup, cluster: Cluster): Node[] {
  const record = readRecord(cluster.cib);
  const isLab = runsInLab(context);
  const isBeingPatched = ({ name, kind }: Node) =>
    !isLab && kind === 'remote' && record?.former && record.pending[0] === name;
  return cluster.nodes.filter((node) => isBeingPatched(node) || !exemption(node, isLab));
}

/** @returns the node whose reboot would end this process */
async function checkHosts(setup: Setup, cluster: Cluster, isReboot: boolean): Promise<string | undefined> {
  const nodes = new Map(targetsOf(setup, cluster).map((node) => [node.name, node]));
  const results = await onEach([...nodes.keys()], (name) => checkHost(setup, nodes.get(name) as Node, isReboot));
  // A node that is out of service must be able to return even if another has been lost.
  const isResumed = readRecord(cluster.cib) !== undefined;
  for (const result of results) if (!result.ok && !(isResumed && result.error.code === 'ENOTCONN')) throw result.error;
  if (isLab(setup.context.env)) return undefined;
  return results.find((result) => result.ok && result.value === hostname())?.node;
}

/**
 * Checks that the other nodes can log in everywhere without a forwarded SSH agent. One of them must reboot the local
 * node and finish the run, and the agent is lost in that reboot.
 */
async function checkSuccessors(setup: Setup, cluster: Cluster, ownNode: string): Promise<void> {
  const addresses = targetsOf(setup, cluster)
    .filter((node) => hasJoined(node) || node.name === ownNode)
    .map(addressOf);
  const successors = onlineMembers(cluster).filter((node) => node !== ownNode);
  await everywhere(successors, async (node) => {
    const { status, stderr } = await setup.runner.run(node, [
      'env',
      '-u',
      'SSH_AUTH_SOCK',
      crmOnPeers(),
      'cluster',
      'run',
      'true',
      ...addresses,
    ]);
    const problem = `to continue the run when ${ownNode} reboots, this node must log in to all others without an SSH agent`;
    if (status !== 0) throw new CibError('EACCES', problem, {}, stderr.split('\n').filter(Boolean));
  });
}

/**
 * Shows the plan.
 * @returns the record with which to start or resume
 * @throws CibError if a node cannot be patched
 */
async function prepare(
  setup: Setup,
  access: ClusterAccess,
  cluster: Cluster,
  patch: Patch,
  ownNode: string | undefined,
): Promise<PatchRecord> {
  const { context, note } = setup;
  const targets = targetsOf(setup, cluster);
  const names = targets.map(({ name }) => name);
  for (const node of cluster.nodes.filter((each) => !targets.includes(each)))
    note(`Skipping ${node.name}: ${exemption(node, runsInLab(context))}`);
  if (isLab(context.env)) note('The nodes of this lab share this host: the command runs here, once for each node');
  const earlier = readRecord(cluster.cib);
  const { ready = new Map<string, string>() } = patch;
  const begun = earlier ? resumed(earlier, patch, context.now(), names) : newRecord(patch, context.now(), names);
  const record = { ...begun, ready: [...ready.keys()] };
  if (earlier?.digest === digestOf(record.id, patch)) note(`Resuming the patch run of ${record.id}`);
  else if (earlier) note('The unfinished patch run had another command or --reboot option: starting over on all nodes');
  await checkReplicas(setup, cluster, record, ready);
  const steps = `Plan: run the command on one node at a time${patch.isReboot ? ', and reboot it' : ''}`;
  if (record.former) {
    note(`${steps}: ${record.pending.join(', then ')}`);
    return record;
  }
  const { essential } = await access.votes(cluster);
  for (const node of targets.filter(({ name }) => record.pending.includes(name)))
    refuse(node.name, hasJoined(node) ? obstacle(cluster, node, essential) : 'it is offline');
  for (const name of record.pending) refuse(name, commitProblem(cluster, name, ready));
  const turns = planOrder(cluster, record.pending, ownNode);
  for (const turn of turns) refuse(turn.node, turn.obstacle);
  for (const line of [steps, ...planText(turns), ...switchoverWarnings(cluster, record.pending)]) note(line);
  return { ...record, pending: turns.map(({ node }) => node) };
}

function refuse(node: string, reason: string | undefined): void {
  if (reason) throw new CibError('EBUSY', `Cannot patch ${node}: ${reason}`);
}

/** No step has an undo: a half-patched node must not return to service unless the operator says so. */
function stepsOf(run: Run, cluster: Cluster): Step[] {
  const { setup, access, patch } = run;
  const { done, pending, former } = run.record;
  const targets = targetsOf(setup, cluster);
  const due = patch ? pending : pending.slice(0, former ? 1 : 0);
  const nodes = due.flatMap((name) => targets.find((node) => node.name === name) ?? []);
  const begin = async (): Promise<void> => {
    setup.note('If interrupted, run the same command again on any node');
    await access.save(run.record);
  };
  const end = async (): Promise<void> => {
    await access.removeRecord();
    setup.note(patch ? `Patched ${run.record.done.join(', ')}` : `Aborted; not completed on ${pending.join(', ')}`);
  };
  return [
    ...(patch ? [{ effect: 'none' as const, run: begin }] : []),
    ...nodes.map((node, index) => turnStep(run, node, `[${done.length + index + 1}/${done.length + nodes.length}]`)),
    { effect: 'none', run: end },
  ];
}

const advice = ({ pending: [node], former }: PatchRecord): string[] => [
  ...(former ? [`${node} may be stopped or in standby. The command's output is in ${JOB_DIRECTORY} there`] : []),
  `Run the command again on any node to resume, or end the run with 'crm cluster patch --abort'`,
];

/** Lines that describe the unfinished run. */
export async function patchStatus(setup: Setup): Promise<string[]> {
  const cluster = await readCluster(new ClusterAccess(setup));
  const record = readRecord(cluster.cib);
  if (!record) return ['No patch run is unfinished'];
  const locks = await onEach(onlineMembers(cluster), (node) => lockOwner(setup, node));
  const [first] = locks;
  if (first?.ok === false && !locks.some(({ ok }) => ok)) throw first.error;
  const owner = locks.map((lock) => (lock.ok ? lock.value : undefined)).find((each) => each?.operation === 'patch');
  const { id, done, pending, former } = record;
  return [
    `The patch run of ${id} ${owner ? `is running on ${owner.host} (process ${owner.pid})` : 'has stopped'}`,
    ...done.map((node) => `${node}: patched`),
    ...pending.map((node, index) => `${node}: ${index === 0 && former ? 'in progress' : 'pending'}`),
    ...(owner ? [] : advice(record)),
  ];
}
