/** A node's turn as a step: observes the cluster and the node, and performs the effects of the state machine. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import { type Step, waitUntil } from '../hosts/driver.js';
import type { ClusterLock } from '../hosts/lock.js';
import type { Setup } from '../hosts/setup.js';
import { crmOnPeers } from '../os/processes/subdaemon.js';
import type { ClusterAccess } from './cluster.js';
import { reboot, stackState, startStack, stopStack } from './host.js';
import { JOB_DIRECTORY, Job } from './jobs.js';
import { type Action, advance, type Effect, type Observation, type TurnState } from './machine.js';
import { addressOf, attributeOf, obstacleInVotes, onlineMembers } from './nodes.js';
import type { FormerState, Patch, PatchRecord } from './record.js';
import { bansOn, missingBans } from './replicas/bans.js';
import { probeReplicas } from './replicas/probe.js';
import type { ReadyCommands } from './replicas/readiness.js';

export interface Run {
  readonly setup: Setup;
  readonly access: ClusterAccess;
  readonly lock: ClusterLock;
  /** Undefined for `--abort`. */
  readonly patch: Patch | undefined;
  readonly timeoutSeconds: number;
  /** The node whose reboot would end this process. */
  readonly ownNode: string | undefined;
  /** As last saved. */
  record: PatchRecord;
  /** Another node drives the run, so a signal to this process does not stop it. */
  isHandedOver?: boolean;
}

type Progress = (text: string) => void;

const OBSERVATION_INTERVAL_MS = 1000;

const PROGRESS: Readonly<Record<Action, string>> = {
  drain: 'putting the node in standby',
  disconnect: 'disabling the remote connection',
  stop: 'stopping the cluster services',
  run: 'running the command',
  reboot: 'rebooting',
  start: 'starting the cluster services',
  reconnect: 'enabling the remote connection',
  restore: 'restoring the standby state',
  ban: 'banning promotion until its replicas are ready',
  unban: 'allowing promotion again',
};

/** @param position such as `[1/3]` */
export function turnStep(run: Run, node: Node, position: string): Step {
  const progress: Progress = (text) => run.setup.note(`${position} ${node.name}: ${text}`);
  return {
    effect: 'none',
    async run() {
      // The state machine has a deadline for each action, and none for the command.
      await waitUntil(run.setup, createStepper(run, node, progress), Infinity, OBSERVATION_INTERVAL_MS);
      progress(run.patch ? 'done' : 'back in service');
    },
  };
}

/** Each call of the result advances the state machine once, and returns undefined when the turn has ended. */
function createStepper(run: Run, node: Node, progress: Progress): () => Promise<string | undefined> {
  const { setup, patch, record } = run;
  const job = new Job(setup, addressOf(node), 'command', record.id);
  let state: TurnState = {
    node: node.name,
    isReboot: patch?.isReboot ?? false,
    timeoutMs: run.timeoutSeconds * 1000,
    former: record.former,
    isAborted: !patch,
  };
  let awaited = '';
  let stopRefusal: string | undefined;
  return async () => {
    const observation = await observe(run, node, job, progress);
    const readiness =
      observation.cluster && (await probeReplicas(setup, observation.cluster, [node.name], readyCommands(run)));
    // After Ctrl-C, every node looks unreachable.
    setup.interruption.check();
    const { state: next, effect } = advance(state, { ...observation, readiness, stopRefusal });
    if (next.failure && !state.failure) progress(`${next.failure}; returning the node to service`);
    state = next;
    if (effect.kind === 'wait') {
      if (effect.reason !== awaited) progress(`waiting for ${effect.reason}`);
      awaited = effect.reason;
      return awaited;
    }
    if (effect.kind === 'fail') throw new CibError('EIO', `Cannot patch ${node.name}: ${effect.failure}`);
    const cluster = observation.cluster as Cluster;
    await run.lock.take(onlineMembers(cluster));
    for (const { id } of effect.kind === 'end' ? bansOn(cluster, node.name) : [])
      progress(`a replica is not known to be ready, so ${id} stays; when it is, run 'crm configure delete ${id}'`);
    if (effect.kind === 'act') {
      progress(PROGRESS[effect.action]);
      if (effect.action === 'stop') stopRefusal = await stop(run, cluster, node);
      else await perform(run, effect.action, { cluster, node, job, former: state.former as FormerState });
    } else await recordProgress(run, node.name, effect);
    return effect.kind === 'end' ? undefined : 'the next action';
  };
}

/** Reads the host before the CIB, so that the CIB is at least as recent as the service states. */
async function observe({ setup, access }: Run, node: Node, job: Job, progress: Progress): Promise<Observation> {
  const result = await job.inspect().catch(ignoreCibError);
  for (const line of result?.output ?? []) progress(`| ${line}`);
  const stack = result && (await stackState(setup, node).catch(ignoreCibError));
  const cluster = await access.read();
  const votes = cluster && (await access.votes(cluster).catch(ignoreCibError));
  return {
    now: setup.context.now().getTime(),
    cluster,
    host: result &&
      stack && {
        stack,
        job: result.state,
        awaitsReboot: result.isSameBoot,
        isShutdownScheduled: result.isShutdownScheduled,
      },
    essential: votes?.essential,
    lacksDeviceVote: votes?.withoutDeviceVote.includes(node.name) ?? false,
  };
}

async function recordProgress(run: Run, node: string, effect: Effect & { kind: 'begin' | 'end' }): Promise<void> {
  const { done, pending } = run.record;
  const isPatched = effect.kind === 'end' && run.patch && !effect.failure;
  const record = {
    ...run.record,
    ...(isPatched && { done: [...done, node], pending: pending.slice(1) }),
    former: effect.kind === 'begin' ? effect.former : undefined,
  };
  await run.access.save(record);
  run.record = record;
  if (effect.kind === 'end' && effect.failure) throw new CibError('EIO', `Cannot patch ${node}: ${effect.failure}`);
}

/** `--abort` takes no readiness commands, so replicas that had one count as not ready. */
const readyCommands = ({ patch, record }: Run): ReadyCommands =>
  patch?.ready ?? new Map(record.ready?.map((service) => [service, 'false']));

/** @returns why Corosync was left running */
const stop = ({ setup, access }: Run, cluster: Cluster, node: Node): Promise<string | undefined> =>
  stopStack(setup, node, async () => obstacleInVotes(cluster, node.name, await access.votes(cluster, node.name)));

interface Target {
  readonly cluster: Cluster;
  readonly node: Node;
  readonly job: Job;
  readonly former: FormerState;
}

async function perform(
  run: Run,
  action: Exclude<Action, 'stop'>,
  { cluster, node, job, former }: Target,
): Promise<void> {
  const { setup, access, patch } = run;
  const { name } = node;
  switch (action) {
    case 'drain':
      await access.setStandby(name, 'forever', 'on');
      // A transient standby attribute would override the permanent attribute.
      if (attributeOf(cluster.cib, name, 'standby', 'reboot') !== undefined)
        await access.setStandby(name, 'reboot', null);
      return;
    case 'disconnect':
      return access.setTargetRole(name, 'Stopped');
    case 'run':
      return job.start(['sh', '-c', (patch as Patch).command]);
    case 'reboot':
      return name === run.ownNode ? handOver(run, cluster, patch as Patch) : reboot(setup, node);
    case 'start':
      return startStack(setup, node);
    case 'reconnect':
      return access.setTargetRole(name, former.targetRole);
    case 'ban':
      return access.changeConstraints('--create', missingBans(cluster, name, readyCommands(run)));
    case 'unban':
      return access.changeConstraints(
        '--delete',
        bansOn(cluster, name).map(({ id = '' }) => new Element('rsc_location', { id })),
      );
    case 'restore':
      if (former.transientStandby) await access.setStandby(name, 'reboot', former.transientStandby);
      return access.setStandby(name, 'forever', former.standby);
  }
}

/** Lets another node resume the run and reboot this one, and shows its output until the reboot ends this process. */
async function handOver(run: Run, cluster: Cluster, { command }: Patch): Promise<never> {
  const { setup, record } = run;
  const online = onlineMembers(cluster);
  const successor = online.find((node) => record.done.includes(node)) ?? online[0];
  if (!successor) throw new CibError('EHOSTDOWN', 'No other node is online to reboot this one');
  setup.note(`${successor} continues the run, and logs to ${JOB_DIRECTORY}/driver.log`);
  setup.note("This node reboots now. To follow the run: 'crm cluster patch --status' on any node");
  const job = new Job(setup, successor, 'driver', record.id);
  await run.lock.release();
  await job.start([
    crmOnPeers(),
    'cluster',
    'patch',
    '-y',
    '--reboot',
    `--timeout=${run.timeoutSeconds}`,
    ...[...readyCommands(run)].map((pair) => `--ready=${pair.join('=')}`),
    '--',
    command,
  ]);
  const relayOutput = async (): Promise<string | undefined> => {
    const { state, output } = await job.inspect();
    for (const line of output) setup.note(`${successor}: | ${line}`);
    return state === 'running' ? state : undefined;
  };
  run.isHandedOver = true;
  await waitUntil(setup, relayOutput, Infinity, OBSERVATION_INTERVAL_MS);
  run.isHandedOver = false;
  throw new CibError('EIO', `${successor} stopped before it had rebooted this node`);
}
