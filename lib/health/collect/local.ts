/** Collects the facts of this node. A failure is recorded in `gaps`, and collection continues. */

import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { PRODUCT_BUILD } from '../../../cib/document/product.js';
import { booleanValue } from '../../../cib/options/boolean.js';
import { WATCHDOG_AGENT } from '../../../cib/options/watchdog.js';
import { CibError, tryOrUndefined } from '../../../cib/result/error.js';
import { unitState } from '../../agents/boot.js';
import { agentFile, unitFile } from '../../agents/list.js';
import { connectFencer } from '../../clients/fencer/live.js';
import { connectLauncher } from '../../clients/launcher/launcher.js';
import { openVoteReader } from '../../clients/membership/open.js';
import { findPacemaker } from '../../clients/pacemaker/commands.js';
import { readSbd } from '../../clients/sbd/node.js';
import { readSettings, settingOf } from '../../clients/sbd/sysconfig.js';
import { withClient } from '../../clients/with-client.js';
import { votesIn } from '../../corosync/votes.js';
import { hostFenceAgents } from '../../fencing/agents.js';
import { readConfiguration } from '../../fencing/configuration.js';
import { UNKNOWN_AGENT } from '../../fencing/device.js';
import type { SetupContext } from '../../hosts/context.js';
import { readConfiguration as readCorosyncConf } from '../../hosts/corosync/file.js';
import type { Runner } from '../../hosts/runner.js';
import { accessTo } from '../../hosts/ssh-access.js';
import { fencingDisks } from '../../hosts/steps/cib.js';
import { logFile } from '../../os/fs/directories.js';
import { isLab, isLabCopy } from '../../os/lab.js';
import { EVENTS_FILE, readEvents } from '../../os/logging/events.js';
import { findSbd, holdsWatchdog } from '../../os/processes/panic.js';
import { isActive, servicesBy } from '../../os/processes/services.js';
import { type DeviceRehearsal, fencingTargets, membersOf } from '../../protection/protection.js';
import { basicFacts } from '../basic.js';
import {
  type AgentFacts,
  FENCE_ACTION,
  type MembershipFacts,
  type NodeFacts,
  type RecordedDuration,
  type ResolvedName,
  type SbdFacts,
  type SbdMonitoring,
  type StackVersions,
} from '../facts.js';
import { agentSpec } from '../survey.js';
import { missingAlertAgents } from './alerts.js';
import { disconnectedLinks, membershipFacts } from './membership.js';
import { rehearse } from './rehearsal.js';
import { resourceSessions } from './sessions.js';

const EVENTS_TAIL_BYTES = 4 * 1024 * 1024;

type Gaps = NodeFacts['gaps'][number][];

async function attempt<Value>(gaps: Gaps, subject: string, result: Promise<Value>): Promise<Value | undefined> {
  try {
    return await result;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    gaps.push({ subject, reason: error.message });
    return undefined;
  }
}

const isRemote = ({ nodes }: Cluster, node: string): boolean =>
  nodes.some(({ name, kind }) => name === node && kind !== 'cluster');

/** The facts that downtime prediction needs. Runs no agent. */
export async function timingFacts(context: SetupContext, cluster: Cluster, node: string): Promise<NodeFacts> {
  const runner = await context.runner();
  const gaps: Gaps = [];
  const sbd = await attempt(gaps, 'SBD', sbdFacts(context, runner, cluster));
  if (isRemote(cluster, node)) return { node, sbd, gaps };
  const membership = await attempt(gaps, 'Corosync', queryMembership(context, cluster));
  const durations = await attempt(gaps, 'recorded durations', recordedDurations(context, runner));
  return { node, sbd, membership, durations, gaps };
}

/** @param node the name of this node in the CIB */
export async function localFacts(context: SetupContext, cluster: Cluster, node: string): Promise<NodeFacts> {
  const timing = await timingFacts(context, cluster, node);
  const gaps = [...timing.gaps];
  const agents = await attempt(gaps, 'agents', agentFacts(context, cluster));
  const sessions = await attempt(gaps, 'login sessions', resourceSessions(context, cluster, node));
  // A remote node counts as self-fencing only while pacemaker-remoted makes these checks itself.
  if (isRemote(cluster, node)) return { ...timing, agents, sessions, gaps };
  const sbd = timing.sbd?.active
    ? { ...timing.sbd, monitoring: await attempt(gaps, 'SBD', sbdMonitoring(context)) }
    : timing.sbd;
  const basic = await attempt(gaps, 'services', basicFacts(context, undefined, node, false));
  const rehearsal = await attempt(gaps, 'fence devices', queryFenceDevices(context, cluster, node));
  const versions = (await attempt(gaps, 'versions', stackVersions(context))) ?? {};
  // The nodes of a lab on loopback have no host names.
  const hostNames = isLab(context.env) ? [] : membersOf(cluster).map(({ name }) => name);
  const names = await attempt(gaps, 'node names', resolveNames(await context.runner(), hostNames));
  const alerts = await attempt(gaps, 'alert agents', missingAlertAgents(cluster, context.env));
  return { ...timing, sbd, agents, missingAlertAgents: alerts, sessions, basic, rehearsal, versions, names, gaps };
}

async function queryMembership({ env }: SetupContext, cluster: Cluster): Promise<MembershipFacts> {
  return withClient(openVoteReader(env, 'crm'), async (engine) => {
    const facts = await membershipFacts(engine, membersOf(cluster));
    const isCorosync = facts.hasSingleLink !== undefined;
    const disconnected = isCorosync ? await disconnectedLinks(engine, membersOf(cluster)) : undefined;
    // The basic checks report an unreadable corosync.conf.
    return { ...facts, disconnected, configuredVotes: tryOrUndefined(() => votesIn(readCorosyncConf(env))) };
  });
}

async function queryFenceDevices(context: SetupContext, cluster: Cluster, node: string): Promise<DeviceRehearsal[]> {
  const { devices } = readConfiguration(cluster.cib, { node, now: cluster.run.now, watchdogSeconds: undefined });
  const agents = hostFenceAgents(context.env, () => {});
  const traits = new Map(
    [...new Set(devices.map(({ agent }) => agent))].map((agent) => [agent, agents.describe(agent)]),
  );
  return withClient(connectFencer(context.env, 'crm'), (fencer) =>
    rehearse({
      fencer,
      devices,
      targets: fencingTargets(cluster).flatMap(({ name }) => (name === node ? [] : [name])),
      describe: async (agent) => (await traits.get(agent)) ?? UNKNOWN_AGENT,
      now: () => context.now().getTime(),
    }),
  );
}

async function sbdFacts(context: SetupContext, runner: Runner, { cib }: Cluster): Promise<SbdFacts> {
  const services = servicesBy(runner);
  const unit = (await isActive(services, undefined, 'sbd_remote')) ? 'sbd_remote' : 'sbd';
  const { text: _, ...setup } = await readSbd(accessTo({ context, runner, services }), fencingDisks(cib), unit);
  const { running, headers } = setup;
  const unreadable = running?.disks.find((disk) => !headers.some(({ path }) => path === disk));
  if (unreadable) throw new CibError('EIO', `Cannot get metadata from SBD device ${unreadable}`);
  return { active: running !== undefined, setup };
}

async function sbdMonitoring(context: SetupContext): Promise<SbdMonitoring> {
  // Only root can see which files sbd has open.
  if (process.getuid?.() !== 0) throw new CibError('EACCES', 'only root can inspect sbd');
  const settings = await readSettings(await context.runner(), undefined);
  const inquisitor = findSbd(context.env);
  return withClient(connectLauncher(context.env, 'crm'), async (launcher) => ({
    pacemaker: booleanValue(settingOf(settings, 'SBD_PACEMAKER')) !== false,
    hasWatcher: (await launcher.status()).hasSbdWatcher,
    hasWatchdog: inquisitor !== undefined && holdsWatchdog(inquisitor),
  }));
}

async function recordedDurations({ env }: SetupContext, runner: Runner): Promise<RecordedDuration[]> {
  // Pacemaker writes no event log, so only the CIB has durations.
  if (findPacemaker(env)) return [];
  const file = join(dirname(logFile(env)), EVENTS_FILE);
  const { status, stdout, stderr } = await runner.run(undefined, ['tail', '-c', String(EVENTS_TAIL_BYTES), file]);
  if (status !== 0) throw new CibError('EIO', stderr.trim());
  return durationsIn(stdout);
}

async function agentFacts(context: SetupContext, cluster: Cluster): Promise<AgentFacts[]> {
  const agents = new Map([...primitivesOf(cluster)].map((each) => [agentSpec(each), each.agent]));
  const found: AgentFacts[] = [];
  for (const [agent, name] of agents) found.push({ agent, ...(await inspectAgent(context, name)) });
  return found;
}

async function inspectAgent(context: SetupContext, agent: Primitive['agent']): Promise<Omit<AgentFacts, 'agent'>> {
  if (isLabCopy(context.env)) return { state: 'installed' };
  const { class: standard, provider, type } = agent;
  const runner = await context.runner();
  if (['systemd', 'service', 'lsb'].includes(standard)) {
    const systemctl = async (args: readonly string[]) => (await runner.run(undefined, ['systemctl', ...args])).stdout;
    const state = await unitState(type, systemctl);
    if (state.enabled) return { state: 'enabled', disable: [...(state.enabled.disable ?? [])] };
    if (standard === 'systemd' && state.isMasked) return { state: 'masked' };
    if (standard !== 'lsb' && unitFile(type) !== undefined) return { state: 'installed' };
  }
  if (type === WATCHDOG_AGENT) return { state: 'installed' };
  const file = agentFile({ standard, type, ...(provider !== undefined && { provider }) }, context.env);
  if (file === undefined) return { state: 'missing' };
  // A plugin of cluster-glue may be a library.
  const runs = standard === 'stonith' || (await runner.run(undefined, ['test', '-x', file])).status === 0;
  return runs ? { state: 'installed', digest: scriptDigest(file) } : { state: 'missing' };
}

const MAX_SCRIPT_BYTES = 1024 * 1024;
const LOOKUP_TIMEOUT_SECONDS = 15;
/** Exit status of getent(1). */
const NOT_FOUND = 2;

async function stackVersions(context: SetupContext): Promise<StackVersions> {
  const pacemaker = await findPacemaker(context.env)?.run('pacemakerd', ['--version']);
  const { stdout } = await (await context.runner()).run(undefined, ['corosync', '-v']);
  return { manager: pacemaker?.split('\n')[0] ?? PRODUCT_BUILD, corosync: /version '([^']+)'/.exec(stdout)?.[1] };
}

/**
 * Identifies an agent by digest, because metadata versions are rarely updated. Undefined for binaries, which differ
 * between architectures.
 */
function scriptDigest(file: string): string | undefined {
  try {
    const content = statSync(file).size <= MAX_SCRIPT_BYTES ? readFileSync(file) : undefined;
    return content?.toString('latin1', 0, 2) === '#!' ? createHash('sha256').update(content).digest('hex') : undefined;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return undefined;
  }
}

/** Uses the C library's resolver, as Corosync and ssh do. */
const resolveNames = (runner: Runner, names: readonly string[]): Promise<ResolvedName[]> =>
  Promise.all(
    names.map(async (name) => {
      const lookup = ['timeout', String(LOOKUP_TIMEOUT_SECONDS), 'getent', 'ahosts', '--', name];
      const { status, stdout, stderr } = await runner.run(undefined, lookup);
      if (status !== 0 && status !== NOT_FOUND)
        throw new CibError('EIO', stderr.trim() || `the lookup of ${name} timed out`);
      return { name, addresses: [...new Set(stdout.match(/^\S+/gm))] };
    }),
  );

const KEPT_PER_OPERATION = 5;

/** Durations from a node's event log, which retains the operations that the CIB has overwritten. */
export function durationsIn(log: string): RecordedDuration[] {
  const recent = new Map<string, RecordedDuration[]>();
  const keep = (duration: RecordedDuration): void => {
    const key = `${duration.subject} ${duration.action} ${duration.intervalMs}`;
    if (duration.ms >= 0) recent.set(key, [...(recent.get(key) ?? []), duration].slice(-KEPT_PER_OPERATION));
  };
  const requested = new Map<string, number>();
  for (const event of readEvents(log)) {
    const at = Date.parse(event.time);
    if (event.kind === 'action' && !event.failed) {
      keep({
        subject: event.resource,
        action: event.action,
        intervalMs: event.interval,
        node: event.target,
        ms: event.took,
        at,
      });
    } else if (event.kind === 'fencing' && event.action !== 'on') {
      requested.set(event.target, at);
    } else if (event.kind === 'lost' || event.kind === 'left') {
      // The result of fencing a live node is delayed until its loss is detected.
      requested.delete(event.target);
    } else if (event.kind === 'fenced' && event.action !== 'on') {
      const began = requested.get(event.target);
      requested.delete(event.target);
      const isOwn = began !== undefined && event.origin === event.node && event.delegate !== 'a human';
      const ms = event.took ?? (isOwn ? at - began : undefined);
      if (ms === undefined || !event.succeeded) continue;
      const agent = event.agentTook !== undefined && { agentMs: event.agentTook };
      keep({ subject: event.target, action: FENCE_ACTION, intervalMs: 0, node: event.node, ms, ...agent, at });
    }
  }
  return [...recent.values()].flat();
}
