/**
 * One node's turn, as a state machine. Each decision follows from the record and from what is observed, so a turn can
 * be resumed at any point: drain, stop, run the command, reboot, start, restore standby, wait for health.
 */

import assert from 'node:assert/strict';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { hasJoined } from '../../cib/cluster/placement/instances.js';
import { settingsOf } from '../../cib/view/view.js';
import { isYes } from '../command/boolean.js';
import { isSettled } from '../waiting/waiting.js';
import { absentMembers, attributeOf, obstacle } from './nodes.js';
import { simulateTurn } from './plan.js';
import type { FormerState } from './record.js';
import { bansOn, missingBans } from './replicas/bans.js';
import { commitProblem } from './replicas/commits.js';
import { isPrimaryOn, NOT_PROBED, type Readiness, replicatedServices, unready } from './replicas/readiness.js';
import { baselineOf, isDisabled, missingInstances, outages, scoreDelayMs, servicesOf, shortfalls } from './services.js';

/** The result of the command in this run: `none` also if it was killed. */
export type JobState = 'none' | 'running' | { readonly status: number };

export interface HostState {
  /** The cluster's services on the node. */
  readonly stack: 'running' | 'partial' | 'stopped';
  readonly job: JobState;
  /** The node has not booted since the command succeeded. */
  readonly awaitsReboot: boolean;
  /** A shutdown is scheduled, as by `shutdown -r +1`. It could take the node down during another node's turn. */
  readonly isShutdownScheduled?: boolean;
}

/** A field is undefined if its source is unreachable. */
export interface Observation {
  readonly now: number;
  readonly readiness?: Readiness | undefined;
  readonly cluster: Cluster | undefined;
  readonly host: HostState | undefined;
  /** The nodes without which there is no quorum. */
  readonly essential: readonly string[] | undefined;
  /** The quorum device votes for other nodes, but not for this one. */
  readonly lacksDeviceVote?: boolean;
  /** Why the action `stop` left Corosync running. */
  readonly stopRefusal?: string | undefined;
}

/** `disconnect` and `reconnect` disable and enable the connection of a remote node. `ban` forbids promotion. */
export type Action =
  'drain' | 'disconnect' | 'stop' | 'run' | 'reboot' | 'start' | 'reconnect' | 'ban' | 'restore' | 'unban';

export type Effect =
  | { readonly kind: 'begin'; readonly former: FormerState }
  | { readonly kind: 'act'; readonly action: Action }
  | { readonly kind: 'wait'; readonly reason: string }
  /** The node is back in its former state, unpatched if there is a failure. */
  | { readonly kind: 'end'; readonly failure: string | undefined }
  /** The node stays as it is. */
  | { readonly kind: 'fail'; readonly failure: string };

export interface TurnState {
  readonly node: string;
  readonly isReboot: boolean;
  /** Applies to each step except the patch command. */
  readonly timeoutMs: number;
  /** Undefined until the turn begins. */
  readonly former: FormerState | undefined;
  /** The node returns to service unpatched. */
  readonly isAborted: boolean;
  readonly failure?: string;
  /** An action is not repeated: the machine waits for its result. */
  readonly lastAction?: Action;
  /** The action `start` was repeated after the reboot. */
  readonly hasStartedAgain?: boolean;
  /** The command was seen running, or was started, by this process. An older failure is retried. */
  readonly hasRun?: boolean;
  /** When the timeout began. */
  readonly stepSince?: number;
  /** When the current `hold` began. Any other decision resets it. */
  readonly heldSince?: number | undefined;
}

type Decision =
  | Exclude<Effect, { kind: 'wait' }>
  | { readonly kind: 'wait'; readonly reason: string; readonly isDraining?: boolean }
  | { readonly kind: 'roll back'; readonly failure: string }
  | { readonly kind: 'hold'; readonly ms: number; readonly reason: string; readonly next: Decision };

const AWAITED: Readonly<Record<Action, string>> = {
  drain: 'standby to take effect',
  disconnect: 'the connection to stop',
  stop: 'the cluster services to stop',
  run: 'the command to finish',
  reboot: 'the reboot',
  start: 'the cluster services to start',
  reconnect: 'the connection to start',
  ban: 'the ban on promotion to take effect',
  unban: 'the ban on promotion to end',
  restore: 'the former standby state to take effect',
};

const act = (action: Action): Decision => ({ kind: 'act', action });
const wait = (reason: string): Decision => ({ kind: 'wait', reason });

export function advance(state: TurnState, observation: Observation): { state: TurnState; effect: Effect } {
  if (observation.host?.job === 'running' && state.former) {
    const running = { ...state, hasRun: true, stepSince: observation.now };
    return { state: running, effect: { kind: 'wait', reason: AWAITED.run } };
  }
  return apply({ stepSince: observation.now, ...state }, decide(state, observation), observation);
}

function apply(
  previous: TurnState,
  decision: Decision,
  observation: Observation,
): { state: TurnState; effect: Effect } {
  const { now } = observation;
  const state = { ...previous, heldSince: undefined };
  switch (decision.kind) {
    case 'begin':
      return { state: { ...state, former: decision.former, stepSince: now }, effect: decision };
    case 'act': {
      const { action } = decision;
      if (action === state.lastAction) {
        if (action !== 'start' || !mayBeHeld(state, observation))
          return apply(state, wait(AWAITED[action]), observation);
        return { state: { ...state, hasStartedAgain: true, stepSince: now }, effect: decision };
      }
      assertSafe(action, state, observation);
      const hasRun = state.hasRun || action === 'run';
      return { state: { ...state, lastAction: action, hasRun, stepSince: now }, effect: decision };
    }
    case 'hold': {
      const { heldSince = now } = previous;
      if (now - heldSince >= decision.ms) return apply(state, decision.next, observation);
      return { state: { ...state, heldSince }, effect: { kind: 'wait', reason: decision.reason } };
    }
    case 'roll back':
      return advance({ ...state, isAborted: true, failure: decision.failure, stepSince: now }, observation);
    case 'wait': {
      const { reason, isDraining } = decision;
      if (now - (state.stepSince ?? now) < state.timeoutMs) return { state, effect: { kind: 'wait', reason } };
      const timeout = `timed out after ${state.timeoutMs / 1000} s waiting for ${reason}`;
      const failure = state.failure ? `${state.failure}; then ${timeout}` : timeout;
      return apply(state, { kind: isDraining ? 'roll back' : 'fail', failure }, observation);
    }
    default:
      return { state, effect: decision };
  }
}

/** If the boot has started the cluster first, the run's own start was too late to release it from `fencing-loop-limit`. */
const mayBeHeld = ({ isReboot, hasStartedAgain }: TurnState, { host }: Observation): boolean =>
  isReboot && !hasStartedAgain && host?.stack === 'stopped';

function assertSafe(action: Action, { node: name, former }: TurnState, { cluster, host }: Observation): void {
  const node = cluster?.nodes.find((each) => each.name === name);
  assert(former && node, 'a node is changed only after its former state is recorded');
  if (action === 'stop' || action === 'disconnect') assert(node.running.length === 0, 'only a drained node stops');
  if (action === 'run' || action === 'reboot')
    assert(!node.online && host?.stack === 'stopped', 'only a stopped node is patched or rebooted');
}

/** An observation in which both the cluster and the host were reachable. */
interface View {
  readonly cluster: Cluster;
  readonly node: Node;
  readonly readiness: Readiness;
  readonly host: HostState;
  readonly essential: readonly string[] | undefined;
}

function decide(state: TurnState, observation: Observation): Decision {
  const { readiness = NOT_PROBED, cluster, host, essential, lacksDeviceVote, stopRefusal } = observation;
  if (stopRefusal && !state.isAborted) return { kind: 'roll back', failure: stopRefusal };
  if (!cluster) return wait('a node to report the cluster status');
  const node = cluster.nodes.find(({ name }) => name === state.node);
  if (!node) return { kind: 'fail', failure: 'it is no longer a node of the cluster' };
  if (!host) return wait(state.lastAction === 'reboot' ? AWAITED.reboot : 'the node to answer by ssh');
  const view = { cluster, node, host, essential, readiness };
  const { former, isAborted, isReboot } = state;
  if (!former) return check(view);
  const hasSucceeded = typeof host.job === 'object' && host.job.status === 0;
  if (isAborted) return returnToService(view, former, state);
  if (hasSucceeded && !(isReboot && host.awaitsReboot)) {
    if (host.isShutdownScheduled) return wait("the scheduled reboot or shutdown ('shutdown -c' cancels it)");
    if (host.stack === 'running' && lacksDeviceVote) return wait("the quorum device's vote");
    return returnToService(view, former, state);
  }
  // A node that shuts down for its reboot may report outdated service states.
  if (state.lastAction === 'reboot') return wait(AWAITED.reboot);
  if (state.lastAction === 'run' && host.job === 'none') return { kind: 'fail', failure: 'the command was killed' };
  if (state.hasRun && typeof host.job === 'object' && !hasSucceeded)
    return { kind: 'fail', failure: `the command failed with exit status ${host.job.status}` };
  return removeFromService(view, former) ?? act(hasSucceeded ? 'reboot' : 'run');
}

const standbyOf = ({ cluster, node }: View, lifetime: 'forever' | 'reboot'): string | null =>
  attributeOf(cluster.cib, node.name, 'standby', lifetime) ?? null;

function check(view: View): Decision {
  const { cluster, node, essential } = view;
  if (!essential) return wait('Corosync to report the votes');
  const refusal = hasJoined(node) ? obstacle(cluster, node, essential) : 'it is offline';
  if (!refusal && !isSettled(cluster)) return wait('the cluster to become idle');
  const failure = refusal ?? simulateTurn(cluster, node.name).turn.obstacle;
  if (failure) return { kind: 'fail', failure };
  const behind = awaitSuccessors(view);
  if (behind) return behind;
  const transient = standbyOf(view, 'reboot');
  const former = {
    standby: standbyOf(view, 'forever'),
    transientStandby: isYes(transient ?? '') ? transient : null,
    targetRole: (node.remote && settingsOf(node.remote.originalXml, 'meta_attributes').usual('target-role')) ?? null,
    baseline: baselineOf(servicesOf(cluster)),
  };
  return { kind: 'begin', former };
}

/**
 * Waits until all replicas are ready to take over from this node, since the cluster may promote any of them, and until
 * commits can do without it. Undefined once they are ready.
 */
function awaitSuccessors({ cluster, node, readiness }: View): Decision | undefined {
  const due = replicatedServices(cluster).filter((each) => isPrimaryOn(each, node.name));
  const problem = unready(due, readiness) ?? commitProblem(cluster, node.name, readiness.commands);
  return problem ? wait(`the replicas: ${problem}`) : undefined;
}

/** Lifts the ban on promotion once this node's replicas are ready. If they are not, an aborted turn keeps the ban. */
function liftBans(view: View, former: FormerState, aborted: Decision | undefined): Decision {
  const { cluster, node, readiness } = view;
  const problem = unready(replicatedServices(cluster), readiness, node.name) ?? uncheckedReplica(view, former);
  const next = problem ? aborted : act('unban');
  if (!next) return wait(`the replicas: ${problem}`);
  return { kind: 'hold', ms: scoreDelayMs(cluster), reason: 'the monitors to confirm the replicas', next };
}

/** Describes a replica that cannot be checked yet, but could be promoted as soon as it starts or gets a score. */
function uncheckedReplica({ cluster, node }: View, { baseline }: FormerState): string | undefined {
  const all = servicesOf(cluster);
  for (const { service } of replicatedServices(cluster)) {
    const instances = all.get(service) ?? [];
    const only = new Map([[service, instances]]);
    if (missingInstances(baseline, only).length > 0) return `${service} lacks an instance`;
    // Without a shortfall, the score was already negative before the turn.
    if (instances.some((each) => each.node === node.name && each.score < 0) && shortfalls(baseline, only).length > 0)
      return `${service} on ${node.name} has a negative promotion score`;
  }
  return undefined;
}

/** The next step in draining and stopping the node; undefined once it has left the cluster. */
function removeFromService(view: View, { baseline }: FormerState): Decision | undefined {
  const { cluster, node, host, essential } = view;
  // The permanent attribute also keeps resources away if the cluster starts at boot.
  if (!isYes(standbyOf(view, 'forever') ?? '') || !isYes(standbyOf(view, 'reboot') ?? 'on'))
    return awaitSuccessors(view) ?? act('drain');
  const isConnected = node.remote !== undefined && !isDisabled(node.remote);
  if (host.stack === 'stopped' && !isConnected)
    return node.online || node.unclean ? wait('the node to leave the cluster') : undefined;
  const draining = (reason: string): Decision => ({ kind: 'wait', reason, isDraining: true });
  if (!essential) return draining('Corosync to report the votes');
  const failure = obstacle(cluster, node, essential);
  if (failure) return { kind: 'roll back', failure };
  if (!isSettled(cluster) || node.running.length > 0) return draining('its resources to move');
  const lost = outages(baseline, servicesOf(cluster)).join(', ');
  if (lost !== '') {
    const next = { kind: 'roll back', failure: `no other node took over ${lost}` } as const;
    return { kind: 'hold', ms: scoreDelayMs(cluster), reason: `another node to take over ${lost}`, next };
  }
  if (isConnected) return act('disconnect');
  return node.remote && node.online ? wait(AWAITED.disconnect) : act('stop');
}

function returnToService(view: View, former: FormerState, { isAborted, failure }: TurnState): Decision {
  const { cluster, node, host } = view;
  if (host.stack !== 'running') return act('start');
  if (node.remote && isDisabled(node.remote)) return act('reconnect');
  if (!hasJoined(node)) return wait('the node to join the cluster');
  const lacksTransient = former.transientStandby !== null && standbyOf(view, 'reboot') !== former.transientStandby;
  if (lacksTransient || standbyOf(view, 'forever') !== former.standby)
    return act(missingBans(cluster, node.name, view.readiness.commands).length > 0 ? 'ban' : 'restore');
  if (!isSettled(cluster)) return wait('the cluster to become idle');
  const end = { kind: 'end', failure } as const;
  if (bansOn(cluster, node.name).length > 0) return liftBans(view, former, isAborted ? end : undefined);
  if (isAborted) return end;
  const absent = absentMembers(cluster, node);
  if (absent) return { kind: 'fail', failure: absent };
  const missing = shortfalls(former.baseline, servicesOf(cluster));
  if (missing.length > 0) return wait(`the resources to recover: ${missing.join('; ')}`);
  // A promotion score may date from before the node left.
  return { kind: 'hold', ms: scoreDelayMs(cluster), reason: 'the monitors to confirm the replicas', next: end };
}
