import { hostname, networkInterfaces } from 'node:os';
import { problemOf, type Reply } from '../../../daemon/clients/pcsd/request.js';
import { COMPONENTS } from '../../../daemon/corosync/stack.js';
import { reasonOn } from '../../../daemon/host/processes/host-error.js';
import { PATHS } from '../../../daemon/pcsd/host.js';
import { onEach } from '../../hosts/fanout.js';
import { lossByStopping, viewOf } from '../../hosts/quorum.js';
import { killPrograms } from '../../lab/processes.js';
import type { Answer } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { membersOf } from '../corosync/facts.js';
import { pathOf, readCorosync, textOf } from '../corosync/file.js';
import { nodeNames } from '../corosync/save.js';
import { askHosts, demand } from '../hosts/client.js';
import { type Ask, pcsdEngine } from '../hosts/engine.js';
import { isKnown } from '../hosts/known.js';
import { labOf } from '../hosts/lab.js';
import { askThisHost } from '../hosts/local.js';
import { byCharacters, listed } from '../output/text.js';
import { localRunner } from '../system/services.js';
import { runTool } from '../system/tool.js';
import { secondsIn } from '../validation/values.js';

/** `pcs cluster start`, `stop` and the like: on this host, on those that are named, or on all. */

type Fields = Readonly<Record<string, string>>;

/** Nodes that are meant, and how they are reached. */
interface Targets {
  readonly nodes: readonly string[];
  readonly ask: Ask;
}

const askHere: Ask = async (context, [name = ''], action, form = {}) =>
  new Map([[name, await askThisHost(context, action, form)]]);

/** This host alone if none is named. For that root needs no pcsd, which may not run or know anybody yet. */
function targetsIn(words: readonly string[], context: PcsContext): Targets {
  if (words.length > 0 && context.has('all')) throw new Refused('Cannot specify both --all and a list of nodes.');
  if (context.has('all')) return { nodes: nodeNames(readCorosync(context)), ask: askHosts };
  if (words.length > 0) return { nodes: words, ask: askHosts };
  // Where settings name another corosync.conf, the services and files of this host are not what is meant.
  const isHere = process.geteuid?.() === 0 && !labOf(context) && pathOf(context) === PATHS.corosync;
  return isHere ? { nodes: [hostname()], ask: askHere } : { nodes: [ownName(context)], ask: askHosts };
}

/** The name by which pcsd of this host is known, which is that of its node. */
function ownName(context: PcsContext): string {
  const { METRONOME_NODE: node } = context.env;
  if (node !== undefined) return node;
  if (labOf(context)) throw new Refused('Running as a lab client, not on a node: specify nodes or --all');
  const members = membersOf(readCorosync(context));
  const own = new Set(Object.values(networkInterfaces()).flatMap((each) => (each ?? []).map(({ address }) => address)));
  const found =
    members.find(({ name }) => name === hostname() || name === hostname().split('.')[0]) ??
    members.find(({ addresses }) => [...addresses.values()].some((address) => own.has(address)));
  if (found?.name === undefined) throw new Refused('This host is not a node of the locally configured cluster');
  return found.name;
}

/** Ask nodes for the same, and say what each answered. */
async function tell(context: PcsContext, { nodes, ask }: Targets, action: string, form: Fields, problem: string) {
  const failed: string[] = [];
  for (const [name, reply] of await ask(context, nodes, action, form)) {
    const text = problemOf(name, reply);
    if (text !== undefined) failed.push(text);
    else if (reply.kind === 'answered') context.reports.info(`${name}: ${reply.body.trim()}`);
  }
  if (failed.length > 0) throw new Refused([problem, ...failed].join('\n'));
}

export async function start(words: readonly string[], context: PcsContext): Promise<void> {
  const targets = targetsIn(words, context);
  await tell(context, targets, 'cluster_start', {}, 'unable to start all nodes');
  if (context.has('wait')) await untilStarted(context, targets.nodes, targets.ask);
}

/** Milliseconds between two questions whether nodes have started, and seconds until that is given up. */
const [PAUSE, LONGEST] = [1000, 900];

export async function untilStarted(context: PcsContext, nodes: readonly string[], ask: Ask = askHosts): Promise<void> {
  const { reports, world } = context;
  const given = context.value('wait') ?? '';
  const seconds = given === '' ? LONGEST : secondsIn(given);
  if (seconds === undefined) throw new Refused(`'${given}' is not a valid number of seconds to wait`);
  reports.info('Waiting for node(s) to start...');
  const end = world.now().getTime() + seconds * 1000;
  let waiting = [...nodes];
  while (waiting.length > 0) {
    for (const [name, reply] of await ask(context, waiting, 'pacemaker_node_status')) {
      const status = reply.kind === 'answered' && reply.status === 200 ? JSON.parse(reply.body) : {};
      if (status.online !== true || status.pending !== false) continue;
      waiting = waiting.filter((other) => other !== name);
      reports.info(`${name}: Started`);
    }
    if (waiting.length === 0) return;
    if (world.now().getTime() >= end) throw new Refused(`unable to verify all nodes have started: ${listed(waiting)}`);
    await new Promise((resolve) => setTimeout(resolve, PAUSE));
  }
}

/** That quorum may be lost was thought of here: no host need refuse for it. */
const FORCED = { force: '1' };

/** Pacemaker ends everywhere before Corosync does anywhere, so that there is quorum while resources stop. */
export async function stop(words: readonly string[], context: PcsContext): Promise<void> {
  const targets = targetsIn(words, context);
  const { nodes, ask } = targets;
  // The node may have another name than its host.
  if (!context.has('force')) await checkQuorum(context, ask === askHere ? [ownName(context)] : nodes, ask);
  const only = COMPONENTS.filter((name) => context.has(name));
  for (const component of only.length > 0 ? only : COMPONENTS) {
    await tell(context, targets, 'cluster_stop', { component, ...FORCED }, 'unable to stop all nodes');
  }
}

/** Nodes that go on need quorum. @throws Refused if they would lose it */
async function checkQuorum(context: PcsContext, stopping: readonly string[], ask: Ask = askHosts): Promise<void> {
  const all = nodeNames(readCorosync(context));
  const unknown = stopping.filter((name) => !all.includes(name));
  if (unknown.length > 0) {
    throw new Refused(`nodes '${[...unknown].sort().join("', '")}' do not appear to exist in configuration`);
  }
  if (all.every((name) => stopping.includes(name))) return;
  const engine = pcsdEngine(context, ask);
  const results = await onEach(stopping, (node) => viewOf(engine, node));
  if (results.some((result) => result.ok && result.value?.isQuorate)) {
    if ((await lossByStopping(engine, stopping)) === undefined) return;
    throw new Refused('Stopping the node(s) will cause a loss of the quorum, use --force to override');
  }
  const problems = results.flatMap((result) => (result.ok ? [] : reasonOn(result.node, result.error)));
  if (problems.length === 0) return;
  const text =
    'Unable to determine whether stopping the nodes will cause a loss of the quorum, use --force to override';
  throw new Refused([text, ...problems].join('\n'));
}

export const enable = (verb: 'enable' | 'disable') => async (words: readonly string[], context: PcsContext) => {
  await tell(context, targetsIn(words, context), `cluster_${verb}`, {}, `unable to ${verb} all nodes`);
};

/** `pcs cluster destroy`: a host that belongs to no cluster any more, or all of them with --all. */
export async function destroy(words: readonly string[], context: PcsContext): Promise<void> {
  if (words.length > 0) throw new CommandLineError();
  // As in pcs, scripts need no confirmation
  if (context.world.terminal && !context.has('yes') && !context.has('force')) {
    throw new Refused(
      'This would kill all cluster processes and then PERMANENTLY remove cluster state and configuration, use --yes to do it',
    );
  }
  const targets = targetsIn([], context);
  // While there is quorum, resources stop in order.
  await tell(context, targets, 'cluster_stop', { component: 'pacemaker', ...FORCED }, 'unable to stop all nodes');
  await tell(context, targets, 'cluster_destroy', {}, 'unable to destroy cluster');
}

const DAEMONS = [
  ...['pacemaker-attrd', 'pacemaker-based', 'pacemaker-controld', 'pacemaker-execd', 'pacemaker-fenced'],
  ...['pacemaker-remoted', 'pacemaker-schedulerd', 'pacemakerd', 'dlm_controld', 'gfs_controld'],
  ...['corosync-qdevice', 'corosync'],
];

/** `pcs cluster kill`: for daemons that do not stop. Those that do not run are no error. */
export async function killCluster(words: readonly string[], context: PcsContext): Promise<void> {
  if (words.length > 0) throw new CommandLineError();
  // Its host has other nodes.
  const lab = labOf(context);
  if (lab) return killPrograms(lab.nodeDirectory(ownName(context)), DAEMONS);
  await localRunner(context).run(undefined, ['killall', '-9', ...DAEMONS]);
}

/** `pcs cluster corosync`: the configuration of a node, as it is. */
export async function showCorosync(words: readonly string[], context: PcsContext): Promise<Answer> {
  if (words.length > 1) throw new CommandLineError();
  const text =
    words.length === 0 ? textOf(context) : [...(await demand(context, words, 'get_corosync_conf')).values()][0];
  context.reports.check();
  return { text: () => [(text ?? '').trimEnd()] };
}

/** `pcs cluster sync`: all nodes get the configuration of this one. */
export async function sync(words: readonly string[], context: PcsContext): Promise<void> {
  if (words.length > 0) throw new CommandLineError();
  const targets = { nodes: nodeNames(readCorosync(context)), ask: askHosts };
  await tell(context, targets, 'set_corosync_conf', { corosync_conf: textOf(context) }, 'unable to sync all nodes');
  context.reports.warning(
    "Corosync configuration has been synchronized, please reload corosync daemon using 'pcs cluster reload corosync' command.",
  );
}

const ONLINE = 'Online';

/** @param reply none from a host for which there is no token */
function pcsdState(reply: Reply | undefined): string {
  if (!reply || (reply.kind === 'answered' && reply.status === 401)) return 'Unable to authenticate';
  if (reply.kind === 'untrusted') return 'Certificate changed';
  return reply.kind === 'answered' && reply.status === 200 ? ONLINE : 'Offline';
}

/** `pcs pcsd status`: which hosts can be reached. Automation authenticates when it exits with 2. */
export async function reachability(words: readonly string[], context: PcsContext): Promise<Answer> {
  const states = await pcsdStates(context, words.length > 0 ? words : nodeNames(readCorosync(context)));
  return { text: () => stateLines(states), exit: states.every(({ state }) => state === ONLINE) ? 0 : 2 };
}

interface PcsdState {
  readonly name: string;
  readonly state: string;
}

const stateLines = (states: readonly PcsdState[]): string[] => states.map(({ name, state }) => `  ${name}: ${state}`);

/** @param seconds that a host may take */
async function pcsdStates(context: PcsContext, nodes: readonly string[], seconds?: number): Promise<PcsdState[]> {
  const known = nodes.filter((name) => isKnown(context, name));
  const replies = await askHosts(context, known, 'check_auth', { check_auth_only: '1' }, seconds);
  return [...new Set(nodes)].sort(byCharacters).map((name) => ({ name, state: pcsdState(replies.get(name)) }));
}

/** Seconds after which a host that does not answer is no reason to wait with the rest. */
const SHORT = 5;

/** The same as a part of the cluster's status. */
export async function pcsdStatus(context: PcsContext): Promise<string[]> {
  const nodes = membersOf(readCorosync(context)).flatMap(({ name }) => name ?? []);
  return ['', 'PCSD Status:', ...stateLines(await pcsdStates(context, nodes, SHORT))];
}

/** `pcs cluster reload corosync`: Corosync reads its file again, on all nodes. */
export async function reloadCorosync(words: readonly string[], context: PcsContext): Promise<void> {
  if (words.length > 0) throw new CommandLineError();
  const { status, output, complaints } = await runTool(context, 'corosync-cfgtool', ['-R']);
  if (status !== 0) throw new Refused(`Unable to reload corosync configuration: ${`${complaints}${output}`.trim()}`);
  context.reports.info('Corosync reloaded');
}
