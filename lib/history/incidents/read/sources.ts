/** Combines the logs, the scheduler's inputs and the CIB into evidence, whether they are in a report or in a cluster. */

import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import { isGuest } from '../../../../cib/cluster/model/relations.js';
import { unpack } from '../../../../cib/cluster/unpack.js';
import { unpackWithConstraints } from '../../../scheduler/dependencies/dependencies.js';
import type { Input } from '../../../simulation/causes/difference.js';
import { lineTime } from '../../report/logs.js';
import { clockErrors } from '../../timeline/clocks.js';
import type { Log, Report } from '../../timeline/report.js';
import {
  type Evidence,
  type Fact,
  type NodeHost,
  type Operation,
  ofKind,
  type SavedInputs,
  type Transition,
} from '../evidence.js';
import { survivorsView } from '../membership.js';
import { presentInventory } from '../replay/inventory.js';
import { parseCibChanges } from './cib-changes.js';
import { recordedOperations } from './cib-history.js';
import { erasedInstancesIn } from './erased.js';
import { initialInput } from './inputs.js';
import { pacemakerEvents } from './pacemaker-log.js';

/** The nodes log the same fencing result within this time. */
const SAME_RESULT_MS = 5000;

export interface Sources extends Pick<Report, 'events' | 'collected'>, Pick<Evidence, 'detectionMs'> {
  /** The text logs. A node whose log has no events has an entry too. */
  readonly logs: readonly Pick<Log, 'node' | 'lines'>[];
  readonly current: Input | undefined;
  /** How many recent inputs supply operation history if a node's log is missing. */
  readonly maxHistories: number;
  /** @param begin the time at which the logs begin */
  openInputs(transitions: readonly Transition[], begin: number): SavedInputs;
}

export interface ReportEvidence {
  readonly evidence: Evidence;
  /** How far each node's clock is ahead, in milliseconds. */
  readonly clocks: ReadonlyMap<string, number>;
}

export async function evidenceFrom(sources: Sources): Promise<ReportEvidence> {
  const { current, maxHistories, detectionMs } = sources;
  const { logged, clocks, commits, observed } = loggedFacts(sources);
  const survivorFacts = survivorsView(logged);
  const transitions = ofKind(survivorFacts, 'transition');
  const inputs = sources.openInputs(transitions, survivorFacts[0]?.at ?? 0);
  const first = await initialInput(inputs, survivorFacts);
  const latest = current && unpackWithConstraints(current.cib, current.now);
  const clusters = [first && unpack(first.cib, { now: first.now, validateOnly: true }), latest];
  const { nodes, hosts } = nodesIn(clusters.filter((cluster) => cluster !== undefined));
  const withLog = new Set(logged.map(({ node }) => node));
  // A node whose log has no events does not count as missing.
  const quiet = sources.logs.map(({ node }) => node);
  const nodesWithoutLog = nodes.filter((node) => !withLog.has(node) && !quiet.includes(node));
  const recent = new Set(nodesWithoutLog.length > 0 ? transitions.slice(-maxHistories) : []);
  const departures = aroundDepartures(survivorFacts, transitions, nodesWithoutLog);
  const lost = new Set(
    [...ofKind(survivorFacts, 'lost'), ...ofKind(survivorFacts, 'fenced')].map(({ target }) => target),
  );
  const historyOf = (input: Input | undefined): Operation[] =>
    input ? recordedOperations(input.cib, (node) => lost.has(node)) : [];
  const histories = [historyOf(first)];
  let unreadUntil = transitions.at(-maxHistories - 1)?.at;
  for (const transition of transitions.filter((each) => recent.has(each) || departures.has(each))) {
    const input = await inputs.of(transition);
    if (!input && recent.has(transition)) unreadUntil = transition.at;
    histories.push(endedBefore(transition, historyOf(input)));
  }
  const names = new Map(clusters.flatMap((cluster) => cluster?.nodes.map(({ id, name }) => [id, name] as const) ?? []));
  const named = observed.flatMap((operation): Operation[] => {
    const node = names.get(operation.node) ?? '';
    return nodesWithoutLog.includes(node) ? [{ ...operation, node, target: node }] : [];
  });
  const unloggedOperations = unlogged(
    [...named, ...histories.flat(), ...historyOf(current)],
    survivorFacts,
    nodesWithoutLog,
  );
  const facts = [...unloggedOperations, ...commits, ...survivorFacts].sort((a, b) => a.at - b.at);
  const present = latest && presentInventory(latest);
  const unobservedNodes = observed.length > 0 ? [] : nodesWithoutLog;
  const evidence = {
    facts,
    inputs,
    nodesWithoutLog,
    unobservedNodes,
    unreadUntil,
    detectionMs,
    hosts,
    present,
    configuration: current?.cib.child('configuration'),
    erased: await erasedInstancesIn({ facts, inputs, present }),
  };
  return { evidence, clocks };
}

/** The transitions around the last departure of each of these nodes. Their inputs have its last operations. */
function aroundDepartures(facts: readonly Fact[], transitions: readonly Transition[], nodes: readonly string[]) {
  const departures = nodes.flatMap((node) =>
    (['lost', 'left', 'fenced'] as const).flatMap(
      (kind) => ofKind(facts, kind).findLast(({ target }) => target === node) ?? [],
    ),
  );
  return new Set(
    departures.flatMap(({ at }) => [
      transitions.findLast((each) => each.at < at),
      transitions.find((each) => each.at >= at),
    ]),
  );
}

/** Rounding must not put a result after a transition whose input contains it. */
const endedBefore = ({ at }: Transition, operations: readonly Operation[]): Operation[] =>
  operations.map((operation) => (operation.at < at ? operation : { ...operation, at: at - 1 }));

/** Reads facts from the event logs, and from text logs for the nodes and periods that no event log covers. */
function loggedFacts({ events, logs, collected: now }: Sources) {
  const coveredFrom = (node: string): number =>
    Date.parse(events.get(node)?.[0]?.time ?? '') - 1000 || Number.POSITIVE_INFINITY;
  const uncovered = logs.map(({ node, lines }) => {
    const from = coveredFrom(node);
    const end = Number.isFinite(from) ? lines.findIndex((line) => (lineTime(line, now) ?? 0) >= from) : -1;
    return { node, lines: end < 0 ? lines : lines.slice(0, end) };
  });
  const parsed = pacemakerEvents(uncovered, now).filter(({ node, time }) => Date.parse(time) < coveredFrom(node));
  const own = [...events].flatMap(([node, records]) => records.map((record) => ({ ...record, node })));
  const all = [...parsed, ...own].map((event) => ({ node: event.node, at: Date.parse(event.time), event }));
  const clocks = clockErrors(all);
  const facts = all.map(({ node, at, event }): Fact => ({ ...event, at: Math.round(at - (clocks.get(node) ?? 0)) }));
  const fencedAt = new Map<string, number>();
  const logged = facts
    .sort((a, b) => a.at - b.at)
    .filter((fact) => {
      if (fact.kind !== 'fenced') return true;
      const key = `${fact.id} ${fact.succeeded}`;
      if (fact.at - (fencedAt.get(key) ?? 0) < SAME_RESULT_MS) return false;
      fencedAt.set(key, fact.at);
      return true;
    });
  return { logged, clocks, ...changesOfCib(uncovered, clocks, now) };
}

/** Every member logs each CIB change, so the earliest timestamp is used. */
function changesOfCib(logs: readonly Pick<Log, 'node' | 'lines'>[], clocks: ReportEvidence['clocks'], now: Date) {
  const commits = new Map<string, Fact>();
  const observed = [] as Operation[];
  for (const log of logs) {
    const error = Math.round(clocks.get(log.node) ?? 0);
    const changes = parseCibChanges(log, now);
    for (const operation of changes.operations) observed.push({ ...operation, at: operation.at - error });
    for (const commit of changes.commits) {
      const key = `${commit.node} ${commit.version}`;
      const at = Date.parse(commit.time) - error;
      if (at < (commits.get(key)?.at ?? Number.POSITIVE_INFINITY)) commits.set(key, { ...commit, at });
    }
  }
  return { commits: commits.values(), observed: observed.sort((a, b) => a.at - b.at) };
}

/** The operations in CIBs that no log has: from before the logs, or on a node without one. */
function unlogged(
  operations: readonly Operation[],
  logged: readonly Fact[],
  nodesWithoutLog: readonly string[],
): Fact[] {
  const keyOf = ({ resource, action, target, coordinator, transition, interval, failed }: Fact & { kind: 'action' }) =>
    [resource, action, target, coordinator, transition, interval, failed].join(' ');
  const known = new Set(ofKind(logged, 'action').map(keyOf));
  const begin = logged[0]?.at ?? Number.POSITIVE_INFINITY;
  return operations.filter((operation) => {
    const isUnlogged = operation.at < begin ? !operation.failed : nodesWithoutLog.includes(operation.node);
    return isUnlogged && !known.has(keyOf(operation)) && known.add(keyOf(operation));
  });
}

function nodesIn(clusters: readonly Cluster[]) {
  const nodes = new Set<string>();
  const hosts = new Map<string, NodeHost>();
  for (const node of clusters.flatMap((cluster) => cluster.nodes)) {
    const host = isGuest(node) ? node.remote.container : node.remote;
    if (host) hosts.set(node.name, { resource: host.id, isGuest: isGuest(node) });
    else nodes.add(node.name);
  }
  return { nodes: [...nodes], hosts };
}
