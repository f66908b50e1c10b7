/**
 * Traces an outage back to its first cause. Replays of the scheduler find the differences between its inputs that led
 * to an action, and the logs give the origin of each. If that is another cluster action, it is traced in turn.
 */
import { doubleRunsOf } from '../../../../cib/cluster/double-runs.js';
import { withoutInstance } from '../../../../cib/cluster/find.js';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import { within, withinAll } from '../../../../cib/cluster/model/relations.js';
import { findNode } from '../../../../cib/cluster/nodes.js';
import { doubleRunText } from '../../../../cib/document/double-runs.js';
import { HIDDEN } from '../../../../cib/options/secrets.js';
import { schedule } from '../../../scheduler/schedule.js';
import type { Difference, DifferenceOf } from '../../../simulation/causes/difference.js';
import { configurationText, resourcesOf } from '../../../simulation/causes/text.js';
import {
  type Evidence,
  type Fact,
  type FactOf,
  type Operation,
  ofKind,
  operationStart,
  pendingFencing,
  type Transition,
} from '../evidence.js';
import { foundStopped, isScheduledStop, type Outage, roleFound } from '../outages.js';
import { type Decision, keyOf, type Planned } from '../replay/decision.js';
import type { DecisionChange, Replays } from '../replay/replays.js';
import type { Restart } from '../restarts.js';
import type { Transitions } from '../transitions.js';
import { commitOf } from './commits.js';
import { holdOf, holdText } from './holds.js';
import { fencingOf, type Loss, lossOf, NodeEvents, restartOf } from './nodes.js';
import {
  combine,
  extend,
  extendByFault,
  failure,
  failureText,
  operationText,
  origin,
  type Trace,
  unknown,
} from './trace.js';

export interface Context {
  readonly evidence: Evidence;
  readonly transitions: Transitions;
  readonly replays: Replays;
  readonly outages: readonly Outage[];
  readonly restarts: readonly Restart[];
  /** An attribute's value, with secrets masked. */
  masked(name: string, value: string): string;
}

/** The longest chain of the cluster's own actions that is traced. */
const MAX_DEPTH = 20;
/** The tolerated clock offset between nodes, after correction. */
const CLOCK_ERROR_MS = 1000;
/** Shutdowns within this time of the last one count as one cluster-wide shutdown. */
const SAME_SHUTDOWN_MS = 300_000;
/** Node losses within this time of the last log entry count as one cluster-wide failure. */
const SAME_FAILURE_MS = 2000;

const EXCLUDING_KINDS: ReadonlySet<Difference['kind']> = new Set([
  'configuration',
  'attribute',
  'ticket',
  'time',
  'failure',
]);

export class Causes {
  private readonly traces = new Map<Outage, Trace>();
  /** All facts except operations, which are too numerous to search each time. */
  private readonly events: readonly Fact[];
  private readonly operations: readonly Operation[];
  private readonly nodes: NodeEvents;
  private depth = 0;

  constructor(private readonly context: Context) {
    this.events = context.evidence.facts.filter(({ kind }) => kind !== 'action');
    this.operations = ofKind(context.evidence.facts, 'action');
    this.nodes = new NodeEvents(this.events);
  }

  /** Calls must not overlap. */
  async of(outage: Outage): Promise<Trace> {
    const trace = this.traces.get(outage) ?? this.withinRestart(outage, await this.trace(outage));
    this.traces.set(outage, trace);
    return trace;
  }

  private async trace(outage: Outage): Promise<Trace> {
    const { resource, role, node, onset } = outage;
    const place = `${resource} was ${role === 'Promoted' ? 'promoted' : 'running'} on ${node}`;
    if (onset.kind === 'started') {
      const restart = this.context.restarts.find(({ started }) => started === onset);
      if (restart) return extend(restartOf(restart), place);
      // A node that is fenced can boot before its loss is noticed.
      const request = pendingFencing(this.events, onset.node, onset.at);
      return extend(request ? await this.traceFencing(request) : this.nodes.restart(onset), place);
    }
    if (onset.kind !== 'action') return extend(await this.traceNodeDown(onset), place);
    if (onset.resource !== resource) return extend(await this.traceOperation(onset), place);
    if (isScheduledStop(onset)) return this.traceScheduled(onset);
    return onset.interval > 0 || onset.action === 'start' ? failure(onset) : this.traceProbe(onset);
  }

  /** Attributes an outage to a cluster-wide restart, whose nodes go down at slightly different times. */
  private withinRestart({ start, end }: Outage, trace: Trace): Trace {
    const restart = this.context.restarts.find(
      ({ started: { at } }) => start < at && at < (end?.at ?? Number.POSITIVE_INFINITY),
    );
    if (restart?.lastEntry === undefined) return trace;
    const [kind, within] = restart.wasShutDown ? ['shutdown', SAME_SHUTDOWN_MS] : ['node-lost', SAME_FAILURE_MS];
    if (trace.cause.kind !== kind || restart.lastEntry - Date.parse(trace.cause.time) > within) return trace;
    return extend(restartOf(restart), trace.cause.text, ...trace.chain);
  }

  /** A probe found that a resource had lost its role. */
  private async traceProbe(probe: Operation): Promise<Trace> {
    const { resource, target: node, at } = probe;
    const decision = await this.context.replays.decisionOf(this.context.transitions.of(probe));
    const change = foundStopped(probe) ? 'stopped' : 'demoted';
    if (!decision && this.context.evidence.nodesWithoutLog.length > 0) {
      return unknown(
        at,
        `A probe found ${resource} ${change} on ${node}; no input shows whether it was in maintenance`,
      );
    }
    const isInMaintenance = decision && findNode(decision.cluster, node)?.maintenance;
    if (isInMaintenance || decision?.inventory.get(resource)?.isManaged === false) {
      return origin(
        'maintenance',
        at,
        `${resource} was found ${change} on ${node} while it was unmanaged or in maintenance`,
        { node, resource },
      );
    }
    return origin('failure', at, `a probe found ${resource} ${change} on ${node}`, { node, resource });
  }

  /** Calls must not overlap. */
  traceNodeDown(onset: Loss): Promise<Trace> | Trace {
    const request = pendingFencing(this.events, onset.target, onset.at);
    if (request) return this.traceFencing(request);
    return onset.kind === 'fenced' ? fencingOf(onset) : lossOf(onset.target, onset.at);
  }

  private async traceFencing(request: FactOf<'fencing'>): Promise<Trace> {
    const { client, target: node } = request;
    const transition = client.startsWith('pacemaker-controld') && this.context.transitions.on(request.node, request.at);
    if (!transition) return fencingOf(request);
    const trace = await this.traceDecision({ action: 'fence', node }, transition);
    if (trace.cause.kind === 'unknown') return { ...fencingOf(request), gaps: trace.gaps };
    return extendByFault(trace, `${node} was fenced`);
  }

  private async traceScheduled(operation: Operation): Promise<Trace> {
    const transition = this.context.transitions.of(operation);
    if (!transition)
      return unknown(
        operationStart(operation),
        `No log has the transition that ordered the ${operationText(operation)}`,
      );
    const trace = await this.traceDecision({ ...operation, node: operation.target }, transition);
    return trace.hasFault ? trace : ((await this.traceDoubleRun(operation, transition)) ?? trace);
  }

  /** A join only reveals that a resource has run on both sides of a split. Its whole service is then recovered. */
  private async traceDoubleRun({ resource }: Operation, transition: Transition): Promise<Trace | undefined> {
    const cluster = (await this.context.replays.decisionOf(transition))?.cluster;
    const service = cluster?.resources.find((top) =>
      [...within(top)].some(({ xml }) => xml.id === withoutInstance(resource)),
    );
    const ids = service ? [...within(service)].map(({ xml }) => xml.id) : [];
    const run = cluster && doubleRunsOf(cluster).find((each) => ids.includes(each.resource));
    return (
      run && { ...origin('failure', transition.at, doubleRunText(run), { resource: run.resource }), hasFault: true }
    );
  }

  private async traceDecision(planned: Planned, transition: Transition): Promise<Trace> {
    if (this.depth >= MAX_DEPTH)
      return unknown(transition.at, `More than ${MAX_DEPTH} actions of the cluster led up to this one`);
    const replay = await this.context.replays.explain(planned, transition);
    if ('gap' in replay) return unknown(transition.at, replay.gap);
    this.depth++;
    const conditions: Trace[][] = [];
    for (const differences of replay.causes) {
      const traces: Trace[] = [];
      for (const difference of differences) {
        const links = linksOf(replay.decision, planned, difference);
        traces.push(
          extend(withSecondCopy(await this.traceDifference(difference, replay), difference, replay), ...links),
        );
      }
      conditions.push(traces);
    }
    this.depth--;
    return combine(conditions);
  }

  private traceDifference(difference: Difference, inputPair: DecisionChange): Promise<Trace> | Trace {
    const { at } = inputPair.transition;
    switch (difference.kind) {
      case 'configuration': {
        const hasAllLogs = this.context.evidence.nodesWithoutLog.length === 0;
        const hold = holdOf(difference);
        const commit = commitOf(difference.ids, inputPair, this.events, hasAllLogs, hold);
        return extend(commit, hold ? holdText(hold) : configurationText(difference));
      }
      case 'ticket':
        return origin(
          'ticket',
          at,
          `ticket ${difference.ticket} was ${difference.state === 'standby' ? 'put in standby' : difference.state}`,
        );
      case 'time':
        return timeOf(inputPair);
      case 'quorum':
        return this.traceQuorum(difference, inputPair);
      case 'membership':
        return ['online', 'pending'].includes(difference.presence)
          ? this.nodes.join(difference.node, at)
          : this.traceAbsence(difference.node, at);
      case 'attribute':
        return this.traceAttribute(difference, inputPair);
      case 'failure':
        return this.traceFailure(difference, inputPair);
      case 'cleanup':
        return this.traceCleanup(difference, inputPair);
      case 'progress':
        return this.traceProgress(difference, inputPair);
    }
  }

  private traceAbsence(node: string, time: number): Promise<Trace> | Trace {
    if (this.nodes.stopping(node, time)) return this.nodes.shutdown(node, time);
    const absence = this.nodes.absence(node, time);
    if (absence?.kind === 'left') return this.nodes.shutdown(node, absence.at);
    return absence ? this.traceNodeDown(absence as Loss) : lossOf(node, time);
  }

  private async traceQuorum(
    { quorate }: DifferenceOf<'quorum'>,
    { transition, previous, decision }: DecisionChange,
  ): Promise<Trace> {
    const { at, change } = this.nodes.quorumChange(transition);
    const absentIn = ({ cluster }: Decision): string[] =>
      cluster.nodes.flatMap(({ kind, online, name }) =>
        kind === 'cluster' && !online && name !== change?.target ? name : [],
      );
    const down = quorate ? [] : absentIn(previous);
    const text = `the cluster ${quorate ? 'gained' : 'lost'} quorum${down.length > 0 ? `, with ${down.join(', ')} already down` : ''}`;
    if (!change) {
      const unreachable = quorate ? [] : absentIn(decision).filter((name) => !down.includes(name));
      return extend(
        origin('quorum', at, text),
        ...unreachable.map((name) => `${transition.node} lost contact with ${name}`),
      );
    }
    if (quorate) return extend(this.nodes.join(change.target, transition.at), text);
    return extendByFault(await this.traceAbsence(change.target, Math.max(at, change.at)), text);
  }

  private async traceAttribute(
    { node, name, value }: DifferenceOf<'attribute'>,
    inputPair: DecisionChange,
  ): Promise<Trace> {
    const { at } = inputPair.transition;
    if (name === 'shutdown' && value !== undefined && value !== '0')
      return this.nodes.shutdown(node, at + CLOCK_ERROR_MS);
    const maskedValue = value && this.context.masked(name, value);
    const text = `attribute ${name} of ${node} was ${value === undefined ? 'deleted' : `set to ${maskedValue}`}`;
    if (value === undefined && this.nodes.hasStarted(node, inputPair.before.now, at))
      return extend(this.nodes.join(node, at), text);
    const fact = ofKind(this.events, 'attribute').findLast((each) => {
      const isSame = each.value === value || (value !== undefined && each.value?.includes(HIDDEN));
      return each.target === node && each.name === name && isSame && each.at <= at + CLOCK_ERROR_MS;
    });
    // An agent sets its promotion score, also as a part of a start or stop.
    const operation =
      fact &&
      this.earlierOperation(inputPair, (each) => {
        const isDuring = operationStart(each) <= fact.at && fact.at <= each.at;
        return isDuring && each.action !== 'monitor' && each.target === node && name === `master-${each.resource}`;
      });
    if (operation) return extend(await this.traceOperation(operation), text);
    return origin('attribute', fact?.at ?? at, text, { node });
  }

  private traceFailure({ resource, node }: DifferenceOf<'failure'>, inputPair: DecisionChange): Promise<Trace> | Trace {
    const operation = this.earlierOperation(
      inputPair,
      (each) => each.failed && each.target === node && isNamed(each, resource),
    );
    if (operation) return this.traceOperation(operation);
    const trace = origin('failure', inputPair.transition.at, `a failure of ${resource} on ${node} was recorded`, {
      node,
      resource,
    });
    return { ...trace, gaps: ['The logs do not have the operation that failed'] };
  }

  private async traceCleanup(
    { resource, node, hadFailed }: DifferenceOf<'cleanup'>,
    inputPair: DecisionChange,
  ): Promise<Trace> {
    const { transitions } = this.context;
    const { transition, before, previous } = inputPair;
    if (this.nodes.hasStarted(node, before.now, transition.at)) return this.nodes.join(node, transition.at);
    const text = `the ${hadFailed ? 'failures' : 'history'} of ${resource} on ${node} ${hadFailed ? 'were cleaned up' : 'was refreshed'}`;
    // The fail count and the history are cleared separately, so one of them may be a transition late.
    const last = transitions.before(transition);
    for (const earlier of last ? [last, transitions.before(last)] : []) {
      const decision = earlier === last ? previous : await this.context.replays.decisionOf(earlier);
      const cleanupActions = ['clear_failcount', 'delete'].map((action) => ({ action, resource, node }));
      const planned = cleanupActions.find((each) => decision?.planned.has(keyOf(each)));
      if (earlier && planned) return extend(await this.traceDecision(planned, earlier), text);
    }
    return origin('cleanup', transition.at, text, { node, resource });
  }

  private async traceProgress(
    { resource, operations }: DifferenceOf<'progress'>,
    inputPair: DecisionChange,
  ): Promise<Trace> {
    const isRecorded = (operation: Operation): boolean =>
      operations.length === 0 ||
      operations.some((each) => {
        const isSame = each.action === operation.action && each.node === operation.target && operation.interval === 0;
        return isSame && this.context.transitions.named(each) === this.context.transitions.of(operation);
      });
    const isMatch = (each: Operation): boolean => isNamed(each, resource) && isRecorded(each);
    // A probe that finds nothing is the weakest evidence.
    const operation =
      this.earlierOperation(inputPair, (each) => isMatch(each) && !foundStopped(each)) ??
      this.earlierOperation(inputPair, isMatch);
    if (!operation)
      return unknown(
        inputPair.transition.at,
        `The logs do not have the operation that changed the state of ${resource}`,
      );
    const trace = await this.traceOperation(operation);
    return operation.failed && operation.action !== 'monitor'
      ? trace
      : extend(trace, `${operationText(operation)} returned: ${operation.result}`);
  }

  /** The latest matching operation whose result can be in the transition's input. */
  private earlierOperation(
    { transition }: DecisionChange,
    isWanted: (operation: Operation) => boolean,
  ): Operation | undefined {
    return this.operations.findLast((each) => {
      if (operationStart(each) > transition.at + CLOCK_ERROR_MS || !isWanted(each)) return false;
      return (this.context.transitions.of(each)?.at ?? 0) < transition.at;
    });
  }

  /** A failed monitor is a first cause. Any other operation is traced to the decision that scheduled it. */
  private async traceOperation(operation: Operation): Promise<Trace> {
    const { resource, action, interval, failed } = operation;
    const involvesOperation = ({ onset, end }: Outage): boolean =>
      onset === operation || (end === operation && action === 'monitor');
    const outage = this.context.outages.find((each) => each.resource === resource && involvesOperation(each));
    if (action === 'monitor') {
      if (outage) return this.of(outage);
      const isProbeResult = interval === 0 && (foundStopped(operation) || roleFound(operation) !== undefined);
      return failed && !isProbeResult ? failure(operation) : this.traceScheduled(operation);
    }
    const trace = await (outage ? this.of(outage) : this.traceScheduled(operation));
    if (!failed) return trace;
    return trace.cause.kind === 'unknown' ? failure(operation) : extendByFault(trace, failureText(operation));
  }
}

/** A history or fail count may have the instance number of a clone where the log has none, or the reverse. */
const isNamed = ({ resource }: Operation, name: string): boolean =>
  resource === name || withoutInstance(resource) === name || resource === withoutInstance(name);

function resourcesIn(difference: Difference): string[] {
  if (difference.kind === 'configuration') return resourcesOf(difference);
  return 'resource' in difference ? [difference.resource] : [];
}

function nodesIn(difference: Difference): string[] {
  if (difference.kind !== 'configuration') return 'node' in difference ? [difference.node] : [];
  return difference.changes.flatMap(({ ancestors }) => ancestors.flatMap((each) => each.get('uname') ?? []));
}

/** The dependencies through which a difference has led to an action. */
export function linksOf(decision: Decision, planned: Planned, difference: Difference): string[] {
  const { kind } = difference;
  const links = decision.links(planned, resourcesIn(difference), EXCLUDING_KINDS.has(kind), nodesIn(difference));
  // The end of maintenance permits the recovery of a resource that was multiply active in both inputs.
  const fromCopies = kind === 'configuration' ? decision.linksFromCopies(planned) : [];
  return links.every((link) => fromCopies.includes(link)) ? fromCopies : links;
}

/** Extends a trace if a probe found the resource active on several nodes. */
function withSecondCopy(trace: Trace, difference: Difference, { decision, transition }: DecisionChange): Trace {
  if (difference.kind !== 'progress' || !difference.operations.some(({ action }) => action === 'monitor')) return trace;
  const { resource } = difference;
  const found = withinAll(decision.cluster.resources).find(({ id }) => id === resource);
  const nodes = found?.activeNodes.map(({ name }) => name).sort() ?? [];
  if (nodes.length < 2) return trace;
  const text = `${resource} was found active on ${nodes.length} nodes: ${nodes.join(', ')}`;
  const fault = origin('failure', transition.at, text, { resource });
  if (trace.cause.kind === 'unknown') return fault;
  if (trace.cause.kind !== 'cleanup') return extendByFault(trace, text);
  // The refresh only revealed the fault.
  return extend(fault, `the probes followed a refresh of ${resource}`);
}

function expiriesIn({ expiredOperations, resourcesById }: Cluster): Set<string> {
  return new Set(
    [...expiredOperations].map(({ parent }) => {
      const resource = withoutInstance(parent?.id ?? '');
      const timer = resourcesById.get(resource)?.remoteReconnectMs ? 'reconnect_interval' : 'failure-timeout';
      return `the ${timer} of ${resource} expired`;
    }),
  );
}

/** Names the timers and date rules that can explain a decision that changed with time. */
function timeOf({ transition, before, after, decision }: DecisionChange): Trace {
  const { cib, ...run } = after;
  const earlier = expiriesIn(schedule(cib, { ...run, now: before.now, validateOnly: true }));
  const texts = [...expiriesIn(decision.cluster)].filter((text) => !earlier.has(text));
  if (cib.child('configuration')?.some(({ name }) => name === 'date_expression')) {
    texts.push('the time of a rule was reached');
  }
  return origin('time', transition.at, texts.join(', or ') || 'a timer of the cluster expired');
}
