import { hostname } from 'node:os';
import type { Reply } from '../../../lib/clients/pcsd/request.js';
import { COMPONENTS, type Component } from '../../../lib/corosync/stack.js';
import { longestStallMs } from '../../../lib/hosts/corosync/timing.js';
import type { Step } from '../../../lib/hosts/driver.js';
import { onEach } from '../../../lib/hosts/fanout.js';
import { wipesNodes, writesConfiguration } from '../../../lib/hosts/protection/effects.js';
import { lossByStopping, viewOf, viewsOf } from '../../../lib/hosts/quorum.js';
import { COPYING_EDIT, checkEditedFile, RELOADING_EDIT, reloadSteps } from '../../../lib/hosts/steps/configuration.js';
import { startStep, stopStep } from '../../../lib/hosts/steps/stack.js';
import { killPrograms } from '../../../lib/lab/processes.js';
import { reasonOn } from '../../../lib/os/processes/host-error.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import { USE_FORCE } from '../../../lib/pcsd/report-text.js';
import type { PcsResult } from '../cli/command.js';
import { requireLiveCib } from '../cli/confirm.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { waitSeconds } from '../cli/wait.js';
import { membersOf } from '../corosync/facts.js';
import { hasConfiguration, localNodeNames, pathOf, readCorosync, textOf } from '../corosync/file.js';
import { nodeNames } from '../corosync/save.js';
import { byCharacters, listed } from '../output/text.js';
import { requestHosts, requestOrReport } from '../pcsd/client.js';
import { changeHosts, type PcsdEngine, pcsdEngine, type Targets } from '../pcsd/engine.js';
import { checkKnown, isKnown } from '../pcsd/known.js';
import { labOf } from '../pcsd/lab.js';
import { findOwnName } from '../pcsd/own-name.js';
import { reporting, requestStep } from '../pcsd/steps.js';
import { localRunner } from '../system/services.js';
import { runTool } from '../system/tool.js';
import { joinState, type NodeQueries } from './joined.js';

/** `pcs cluster start`, `stop` and related commands, on the local node, the named nodes or all nodes. */

/** Root controls the local services without pcsd, unless a setting names another corosync.conf. */
const bypassesPcsd = (context: PcsContext): boolean =>
  process.geteuid?.() === 0 && !labOf(context) && pathOf(context) === PATHS.corosync;

/** Defaults to the local node. */
function parseTargets(words: readonly string[], context: PcsContext): Targets {
  if (words.length > 0 && context.has('all')) throw new Refused('Cannot specify both --all and a list of nodes.');
  if (context.has('all')) return { nodes: nodeNames(readCorosync(context)) };
  if (words.length > 0) return { nodes: [...new Set(words)] };
  return bypassesPcsd(context) ? { nodes: [hostname()], isDirect: true } : { nodes: [ownName(context)] };
}

function ownName(context: PcsContext): string {
  const name = findOwnName(context);
  if (name !== undefined) return name;
  if (labOf(context)) throw new Refused('Running as a lab client, not on a node: specify nodes or --all');
  throw new Refused('This host is not a node of the locally configured cluster');
}

export async function start(words: readonly string[], context: PcsContext): Promise<void> {
  const targets = { ...parseTargets(words, context), takesLock: false };
  startTimeoutSeconds(context);
  const fanout = reporting(context, { success: 'Starting Cluster...', failure: 'unable to start all nodes' });
  await changeHosts(context, 'start', targets, (engine) => [startStep(engine, targets.nodes, fanout)]);
  await waitUntilStarted(context, targets);
}

const POLL_INTERVAL_MS = 1000;
const START_TIMEOUT_SECONDS = 900;

/**
 * The timeout of --wait.
 * @throws Refused if it is invalid, so commands call this before they change anything
 */
export const startTimeoutSeconds = (context: PcsContext): number =>
  context.value('wait') ? waitSeconds(context) : START_TIMEOUT_SECONDS;

function nodeQueries(context: PcsContext, isDirect = false): NodeQueries {
  const engine = pcsdEngine(context, isDirect);
  return {
    status: async (node) => JSON.parse(await engine.request(node, 'pacemaker_node_status')),
    view: (node) => viewOf(engine, node),
  };
}

/** Implements --wait. Call it after the lock is released. */
export async function waitUntilStarted(context: PcsContext, { nodes, isDirect }: Targets): Promise<void> {
  if (!context.has('wait') || context.has('dry-run')) return;
  const queries = nodeQueries(context, isDirect);
  const { reports, world } = context;
  const seconds = startTimeoutSeconds(context);
  reports.info('Waiting for node(s) to start...');
  const deadline = world.now().getTime() + seconds * 1000;
  const local = localNodeNames(context);
  // Use the local node list only if it includes a target, because this host may belong to another cluster.
  const configured = isDirect || nodes.some((node) => local.includes(node)) ? local : nodes;
  // The node name may differ from the host name.
  const peers = isDirect ? configured.filter((name) => name !== findOwnName(context)) : configured;
  const linksUpAt = Math.min(deadline, world.now().getTime() + longestStallMs(context.env));
  let waiting = [...nodes];
  while (waiting.length > 0) {
    for (const result of await onEach(waiting, (node) => joinState(queries, node, peers))) {
      if (!result.ok || result.value === 'waiting') continue;
      if (result.value === 'unconfirmed' && world.now().getTime() < linksUpAt) continue;
      waiting = waiting.filter((other) => other !== result.node);
      reports.info(`${result.node}: Started`);
    }
    if (waiting.length === 0) return;
    if (world.now().getTime() >= deadline)
      throw new Refused(`unable to verify all nodes have started: ${listed(waiting)}`);
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
  }
}

const STOP_FAILURE = 'unable to stop all nodes';
const DESTROY_FAILURE = 'unable to destroy cluster';

/** The error of each unreachable node. `stop` and `destroy` continue on the other nodes, and fail at the end. */
type Unreachable = Map<string, string>;

function reportingStopStep(
  engine: PcsdEngine,
  nodes: readonly string[],
  component: Component,
  unreachable: Unreachable,
): Step {
  const wording = { success: `Stopping Cluster (${component})...`, failure: STOP_FAILURE, unreachable };
  return stopStep(engine, nodes, component, reporting(engine.pcs, wording));
}

/**
 * A node whose pcsd does not respond may still run resources, and SBD would reset it if it lost quorum. `--force` does
 * not override this check, because the user asked to stop that node too, not to leave it without quorum.
 */
const quorumGuard = (engine: PcsdEngine, nodes: readonly string[], unreachable: Unreachable): Step => ({
  effect: 'none',
  async run() {
    if (unreachable.size === 0) return;
    const loss = await lossByStopping(
      engine,
      nodes.filter((node) => !unreachable.has(node)),
    );
    const advice = 'run the command again when pcsd responds on all running nodes';
    if (loss !== undefined) failIfUnreachable(STOP_FAILURE, unreachable, `${loss}, ${advice}`);
  },
});

function failIfUnreachable(failure: string, unreachable: Unreachable, ...advice: string[]): void {
  if (unreachable.size > 0) throw new Refused([failure, ...unreachable.values(), ...advice].join('\n'));
}

export async function stop(words: readonly string[], context: PcsContext): Promise<PcsResult | undefined> {
  const targets = { ...parseTargets(words, context), takesLock: false };
  if (!context.has('dry-run')) await requireLiveCib(context, 'stop the live cluster');
  if (!context.has('force')) await checkQuorum(context, targets);
  const only = COMPONENTS.filter((name) => context.has(name));
  const { dryRunOnNodes, reviewStop } = await import('../cli/node-plan.js');
  const command = {
    kind: 'stop',
    nodes: targets.isDirect ? [findOwnName(context) ?? hostname()] : targets.nodes,
  } as const;
  // The plan is that of a node which also loses its vote.
  const hasPlan = only.length !== 1;
  if (hasPlan || only[0] === 'pacemaker') await reviewStop(context, command, hasPlan);
  const unreachable: Unreachable = new Map();
  await changeHosts(context, 'stop', targets, (engine) =>
    (only.length > 0 ? only : COMPONENTS).flatMap((component) => [
      quorumGuard(engine, targets.nodes, unreachable),
      reportingStopStep(engine, targets.nodes, component, unreachable),
    ]),
  );
  failIfUnreachable(STOP_FAILURE, unreachable);
  return hasPlan && context.has('dry-run') ? dryRunOnNodes(context, command) : undefined;
}

/** @throws Refused if the remaining nodes would lose quorum */
async function checkQuorum(context: PcsContext, { nodes, isDirect }: Targets): Promise<void> {
  // The node name may differ from the host name.
  const stopping = isDirect ? [ownName(context)] : nodes;
  const all = nodeNames(readCorosync(context));
  const unknown = stopping.filter((name) => !all.includes(name));
  if (unknown.length > 0) {
    throw new Refused(`nodes '${[...unknown].sort().join("', '")}' do not appear to exist in configuration`);
  }
  if (all.every((name) => stopping.includes(name))) return;
  if (!isDirect) checkKnown(context, nodes);
  const engine = pcsdEngine(context, isDirect);
  const results = await onEach(nodes, (node) => viewOf(engine, node));
  if (results.some((result) => result.ok && result.value?.isQuorate)) {
    if ((await lossByStopping(engine, nodes)) === undefined) return;
    throw new Refused(`Stopping the node(s) will cause a loss of the quorum, ${USE_FORCE}`);
  }
  const problems = results.flatMap((result) => (result.ok ? [] : reasonOn(result.node, result.error)));
  if (problems.length === 0) return;
  const text = `Unable to determine whether stopping the nodes will cause a loss of the quorum, ${USE_FORCE}`;
  throw new Refused([text, ...problems].join('\n'));
}

export const enable = (verb: 'enable' | 'disable') => async (words: readonly string[], context: PcsContext) => {
  const targets = { ...parseTargets(words, context), takesLock: false };
  const success = verb === 'enable' ? 'Cluster Enabled' : 'Cluster Disabled';
  await changeHosts(context, verb, targets, (engine) => [
    requestStep(engine, targets.nodes, `cluster_${verb}`, 'none', { success, failure: `unable to ${verb} all nodes` }),
  ]);
};

/** `pcs cluster destroy` */
export async function destroy(context: PcsContext): Promise<void> {
  // As in pcs, scripts need no confirmation
  if (context.world.terminal && !context.has('yes') && !context.has('force')) {
    throw new Refused(
      'This would kill all cluster processes and then PERMANENTLY remove cluster state and configuration, use --yes to do it',
    );
  }
  const targets = parseTargets([], context);
  const { nodes } = targets;
  // Destroy the local node last, because a retry reads the node list from its corosync.conf.
  const own = context.has('all') ? findOwnName(context) : undefined;
  const others = nodes.filter((node) => node !== own);
  const last = nodes.filter((node) => node === own);
  const unreachable: Unreachable = new Map();
  const wording = { success: 'Successfully destroyed cluster', failure: DESTROY_FAILURE, unreachable };
  const keepOwnConfiguration = async (): Promise<void> => {
    if (last.length > 0 && !context.has('force'))
      failIfUnreachable(DESTROY_FAILURE, unreachable, `${own} keeps its configuration, ${USE_FORCE}`);
  };
  await changeHosts(context, 'destroy', { ...targets, origin: 'erased' }, async (engine) => {
    const loss = context.has('all') ? undefined : await lossByStopping(engine, nodes);
    if (loss !== undefined) engine.warn(loss);
    const destroyOn = (group: readonly string[]): Step[] =>
      group.length > 0 ? [requestStep(engine, group, 'cluster_destroy', wipesNodes(group), wording)] : [];
    return [
      reportingStopStep(engine, nodes, 'pacemaker', unreachable),
      quorumGuard(engine, nodes, unreachable),
      ...destroyOn(others),
      { effect: 'none', run: keepOwnConfiguration },
      ...destroyOn(last),
    ];
  });
  failIfUnreachable(DESTROY_FAILURE, unreachable);
}

const DAEMONS = [
  'pacemaker-attrd',
  'pacemaker-based',
  'pacemaker-controld',
  'pacemaker-execd',
  'pacemaker-fenced',
  'pacemaker-remoted',
  'pacemaker-schedulerd',
  'pacemakerd',
  'dlm_controld',
  'gfs_controld',
  'corosync-qdevice',
  'corosync',
];

/** `pcs cluster kill`. A daemon that is not running is not an error. */
export async function killCluster(context: PcsContext): Promise<void> {
  await requireLiveCib(context, 'kill the live cluster on this node');
  // Lab nodes share a host, so killall would hit the other nodes too.
  const lab = labOf(context);
  if (lab) return killPrograms(lab.nodeDirectory(ownName(context)), DAEMONS);
  const { status, stderr } = await localRunner(context).run(undefined, ['killall', '-9', ...DAEMONS]);
  if (status > 1) throw new Refused(`Unable to run killall: ${stderr.trim()}`);
}

/** `pcs cluster corosync`: prints a node's corosync.conf. */
export async function showCorosync(words: readonly string[], context: PcsContext): Promise<PcsResult> {
  if (words.length > 1) throw new CommandLineError();
  const text =
    words.length === 0
      ? textOf(context)
      : [...(await requestOrReport(context, words, 'get_corosync_conf')).values()][0];
  context.reports.check();
  return { text: () => [(text ?? '').trimEnd()] };
}

/** `pcs cluster sync`: copies the local corosync.conf to all nodes. */
export async function sync(context: PcsContext): Promise<void> {
  const nodes = nodeNames(readCorosync(context));
  await changeHosts(context, 'sync', { nodes, ...COPYING_EDIT }, async (engine) => {
    checkEditedFile(engine, textOf(context));
    return [
      requestStep(engine, nodes, 'set_corosync_conf', writesConfiguration(nodes, textOf(context)), {
        form: () => ({ corosync_conf: textOf(context) }),
        success: 'Succeeded',
        failure: 'unable to sync all nodes',
      }),
    ];
  });
  if (context.has('dry-run')) return;
  context.reports.warning(
    "Corosync configuration has been synchronized, please reload corosync daemon using 'pcs cluster reload corosync' command.",
  );
}

const ONLINE = 'Online';

/** @param reply undefined for a host without a token */
function pcsdState(reply: Reply | undefined): string {
  if (!reply || (reply.kind === 'answered' && reply.status === 401)) return 'Unable to authenticate';
  if (reply.kind === 'untrusted') return 'Certificate changed';
  return reply.kind === 'answered' && reply.status === 200 ? ONLINE : 'Offline';
}

/** `pcs pcsd status`: shows which hosts are reachable. Automation treats exit status 2 as a cue to authenticate. */
export async function reachability(words: readonly string[], context: PcsContext): Promise<PcsResult> {
  const states = await pcsdStates(context, words.length > 0 ? words : nodeNames(readCorosync(context)));
  return { text: () => stateLines(states), exit: states.every(({ state }) => state === ONLINE) ? 0 : 2 };
}

interface PcsdState {
  readonly name: string;
  readonly state: string;
}

const stateLines = (states: readonly PcsdState[]): string[] => states.map(({ name, state }) => `  ${name}: ${state}`);

/** @param seconds the default timeout of each request */
async function pcsdStates(context: PcsContext, nodes: readonly string[], seconds?: number): Promise<PcsdState[]> {
  const known = nodes.filter((name) => isKnown(context, name));
  const replies = await requestHosts(context, known, 'check_auth', { check_auth_only: '1' }, seconds);
  return [...new Set(nodes)].sort(byCharacters).map((name) => ({ name, state: pcsdState(replies.get(name)) }));
}

/** Short, so that an unresponsive host does not delay the status output. */
const STATUS_TIMEOUT_SECONDS = 5;

/** The pcsd section of `pcs status`. */
export async function pcsdStatus(context: PcsContext): Promise<string[]> {
  const nodes = membersOf(readCorosync(context)).flatMap(({ name }) => name ?? []);
  return ['', 'PCSD Status:', ...stateLines(await pcsdStates(context, nodes, STATUS_TIMEOUT_SECONDS))];
}

/** `pcs cluster reload corosync`: reloads corosync.conf on all nodes. */
export async function reloadCorosync(context: PcsContext): Promise<void> {
  const run = async (): Promise<void> => {
    const { status, output, errorOutput } = await runTool(context, 'corosync-cfgtool', ['-R']);
    if (status !== 0) throw new Refused(`Unable to reload corosync configuration: ${`${errorOutput}${output}`.trim()}`);
    context.reports.info('Corosync reloaded');
  };
  // Only the safety check needs pcsd, so skip the check if the caller has no access to pcsd.
  const hasAccess =
    bypassesPcsd(context) || (hasConfiguration(context) && isKnown(context, findOwnName(context) ?? ''));
  const targets = hasAccess ? parseTargets([], context) : { nodes: [] };
  await changeHosts(context, 'reload', { ...targets, ...RELOADING_EDIT }, async (engine) =>
    reloadSteps(engine, await viewsOf(engine, targets.nodes), run),
  );
}
