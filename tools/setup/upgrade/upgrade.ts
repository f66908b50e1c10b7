import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { everywhere, onEach } from '../../hosts/fanout.js';
import { withLock } from '../../hosts/lock.js';
import { namesInConfiguration } from '../../hosts/members.js';
import type { Setup } from '../../hosts/setup.js';
import { takeTurns, withResumeAdvice } from '../../hosts/turns.js';
import { putInCharge } from '../migration/charge.js';
import { enterMaintenance } from '../migration/migrate.js';
import { cibAtHand, MAINTENANCE, type MigrationRecord, recordIn, removeVoidRecord } from '../migration/record.js';
import { restartPcsd, selectStack } from '../migration/service.js';
import { type ClusterState, StackTools } from '../migration/stack.js';
import { checkSbdWatchers } from '../sbd/watchers.js';
import {
  isExecutable,
  type NodeBuild,
  type NodeSurvey,
  previousBuild,
  savePreviousBuild,
  surveyNode,
} from './builds.js';
import { installedBuild, planRestarts } from './plan.js';
import { restartNodes, type Switch, stackOf, waitUntilOnline } from './restart.js';

/**
 * Restarts the daemons on another build while resources keep running. Each restart is a small migration: the
 * cluster enters maintenance mode and records what runs, the daemons restart and probe, and maintenance mode ends
 * only if that interrupts nothing. The next step always follows from that record and from what the nodes run, so an
 * interrupted upgrade resumes from any node, in either direction.
 */

export interface UpgradeRequest {
  /** Where metronome is installed on every node. */
  readonly prefix: string;
  /** All nodes if empty. */
  readonly nodes: readonly string[];
  readonly isBack: boolean;
  readonly isDryRun: boolean;
}

export const memberNodes = ({ context }: Setup): string[] => namesInConfiguration(context).sort();

const toolsOf = (setup: Setup, build: NodeBuild) => new StackTools(setup, stackOf(build));

/** The commands that match this node's daemons. */
export async function localTools(setup: Setup, prefix: string): Promise<StackTools> {
  const { running, installed } = await surveyNode(setup, setup.context.host, prefix);
  return toolsOf(setup, running[0] ?? installed);
}

/** The record of an upgrade or migration that holds the cluster in maintenance mode. */
export async function openRecord(setup: Setup, tools: StackTools): Promise<MigrationRecord | undefined> {
  const cib = await cibAtHand(setup, [tools]);
  return cib && recordIn(cib);
}

/** @throws CibError; resources keep running in any case */
export async function upgrade(setup: Setup, request: UpgradeRequest): Promise<void> {
  const members = memberNodes(setup);
  if (members.length === 0)
    throw new CibError('ENXIO', 'This host is not a cluster node: corosync.conf lists no nodes');
  const unknown = request.nodes.find((node) => !members.includes(node));
  if (unknown !== undefined)
    throw new CibError('ENXIO', `Unknown node '${unknown}': expected one of ${members.join(', ')}`);
  await withLock(setup, 'upgrade', members, () => checkAndRun(setup, request, members));
}

async function checkAndRun(setup: Setup, request: UpgradeRequest, members: readonly string[]): Promise<void> {
  const { prefix, isBack } = request;
  const selected = request.nodes.length > 0 ? request.nodes : members;
  const surveys = await Promise.all(members.map((node) => surveyNode(setup, node, prefix)));
  const chosen = surveys.filter(({ node }) => selected.includes(node));
  const target = isBack ? await previousBuild(setup) : { ...installedBuild(chosen), commands: `${prefix}/sbin` };
  const tools = await localTools(setup, prefix);
  const record = await openRecord(setup, tools);
  if (record && !record.isUpgrade)
    throw new CibError('EBUSY', "A migration is unfinished; see 'crm cluster migrate --status'");
  if (record) setup.note('Resuming an interrupted upgrade');
  else await healthyState(tools);
  const batches = planRestarts(surveys, selected, target);
  // The nodes that already run the target may still have the overrides of an earlier build.
  const tidy = async () => {
    const current = selected.filter((node) => !batches.flat().includes(node));
    await everywhere(current, (node) => selectStack(setup, node, stackOf(target)));
    await removeVoidRecord(tools);
  };
  if (!record && batches.length === 0) {
    if (!request.isDryRun) await tidy();
    return setup.note(`Nothing to do: ${target.id} runs on ${selected.join(', ')}`);
  }
  await checkTarget(setup, tools, batches.flat(), target);
  if (!record) await checkSbdWatchers(setup, await tools.cib(), batches.flat());
  if (batches.length > 0)
    setup.note(`Plan: start ${target.id} on ${batches.map((batch) => batch.join(' + ')).join(', then ')}`);
  if (request.isDryRun || !(await setup.confirm('Restart the cluster daemons? Resources keep running.'))) return;
  await tidy();
  const previous = isBack ? undefined : await rememberPrevious(setup, surveys, target);
  const advice = `The cluster stays in ${MAINTENANCE}. Resume with 'crm cluster upgrade', or revert with --back`;
  await withResumeAdvice(restartInTurn(setup, prefix, batches, { target, previous }, record), async () =>
    (await openRecord(setup, tools)) ? [advice] : [],
  );
  setup.note(`${target.id} runs on ${selected.join(', ')}`);
}

async function restartInTurn(
  setup: Setup,
  prefix: string,
  batches: readonly (readonly string[])[],
  change: Switch,
  interrupted: MigrationRecord | undefined,
): Promise<void> {
  const members = memberNodes(setup);
  const finish = async (record: MigrationRecord, restarted: readonly string[]) => {
    const tools = await localTools(setup, prefix);
    await waitUntilOnline(setup, tools, members);
    const { services } = await putInCharge(setup, tools, members, record);
    // An interrupted run may have restarted the daemons of any node.
    await onEach(record === interrupted ? members : restarted, (node) => restartPcsd(setup, node));
    return services;
  };
  if (interrupted && batches.length === 0) await finish(interrupted, []);
  await takeTurns(setup, batches, async (batch, progress) => {
    const record = (batch === batches[0] && interrupted) || (await begin(setup, await localTools(setup, prefix)));
    progress('restarting the daemons in maintenance mode');
    await restartNodes(setup, batch, change);
    progress(`done; ${await finish(record, batch)} resources kept running`);
  });
}

async function begin(setup: Setup, tools: StackTools): Promise<MigrationRecord> {
  await tools.settled();
  const maintenance = (await tools.property(MAINTENANCE)) ?? null;
  const state = await healthyState(tools);
  return enterMaintenance(setup, tools, state, { maintenance, services: [], attributes: [], isUpgrade: true });
}

/** @returns the state, without remote nodes @throws CibError unless every cluster node is online */
async function healthyState(tools: StackTools): Promise<ClusterState> {
  const state = await tools.state();
  if (!state) throw new CibError('ENOTCONN', 'The cluster is not running on this node');
  const nodes = state.nodes.filter(({ remote }) => !remote);
  const offline = nodes.filter(({ online }) => !online).map(({ name }) => name);
  if (offline.length > 0)
    throw new CibError('EHOSTDOWN', `All nodes must be online; these are not: ${offline.join(', ')}`);
  return { ...state, nodes };
}

/** The target is on the nodes and can schedule this CIB, and no remote node depends on their daemons. */
async function checkTarget(
  setup: Setup,
  tools: StackTools,
  nodes: readonly string[],
  target: NodeBuild,
): Promise<void> {
  const cib = await tools.run('cibadmin', '--query');
  const status = await tools.run('crm_mon', '--output-as=xml');
  const elements = status.status === 0 ? [...parseXml(status.stdout).walk()] : [];
  // A guest node depends on the resource that runs its virtual machine or container
  const remoteNodes = elements.filter((element) => element.name === 'node' && element.get('type') === 'remote');
  const ids = remoteNodes.map((node) => node.get('id_as_resource') ?? node.id);
  const connections = elements.filter(({ name, id }) => name === 'resource' && ids.includes(id));
  await everywhere(nodes, async (node) => {
    const hosted = connections.find((resource) => resource.child('node')?.get('name') === node);
    if (hosted)
      throw new CibError(
        'EBUSY',
        `A restart would disconnect a remote node; move ${hosted.id} away and upgrade the nodes by name`,
      );
    if (!(await isExecutable(setup, node, `${target.commands}/pacemakerd`)))
      throw new CibError(
        'ENOENT',
        `${target.id} is no longer in ${target.commands}; install its package and upgrade to it`,
      );
    if (cib.status !== 0) return;
    const simulation = await setup.runner.run(
      node,
      [`${target.commands}/crm_simulate`, '--xml-pipe', '--run'],
      cib.stdout,
    );
    if (simulation.status !== 0)
      throw new CibError('ENOTSUP', `${target.id} rejects the CIB: ${simulation.stderr.trim()}`);
  });
}

async function rememberPrevious(
  setup: Setup,
  nodes: readonly NodeSurvey[],
  target: NodeBuild,
): Promise<NodeBuild | undefined> {
  const previous = nodes.flatMap(({ running }) => running).find(({ id }) => id !== target.id);
  if (!previous) return previousBuild(setup).catch(() => undefined);
  await Promise.all(nodes.map(({ node }) => savePreviousBuild(setup, node, previous)));
  return previous;
}
