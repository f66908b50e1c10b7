/** Chooses the order of the nodes, by simulating each node's standby and return with the scheduler. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Verb } from '../../cib/cluster/model/graph.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { blockageOf } from '../prediction/engine/effects.js';
import { baseline, type Prediction, predict } from '../prediction/engine/predict.js';
import { infrastructureOf } from '../prediction/infrastructure.js';
import { lostSlotsText, replicationsOf, targetWarningText } from '../services/replicas.js';
import { blockedCommits } from './replicas/commits.js';
import { baselineOf, outages, servicesOf, servingOf } from './services.js';

/** Enough to try every order of four nodes. */
const MAX_SIMULATED_TURNS = 64;
/** Simulated turns times resources: a large cluster gets a shorter search. */
const MAX_SEARCH_SIZE = 6400;
const OBSTACLE_COST = 1_000_000;
/** The penalty for not patching the driving node last. An interruption costs 1. */
const EARLY_DRIVER_COST = 0.5;
const INTERRUPTING: ReadonlySet<Verb> = new Set(['Stop', 'Move', 'Restart', 'Recover', 'Demote', 'Re-promote']);

/** A service is unavailable while it moves, restarts or changes its primary. */
export interface Interruption {
  readonly service: string;
  readonly isPromotion: boolean;
  readonly from: readonly string[];
  readonly to: readonly string[];
  /** It happens when the node returns, not when it is drained. */
  readonly isOnReturn: boolean;
}

export interface PlannedTurn {
  readonly node: string;
  readonly interruptions: readonly Interruption[];
  /** The services whose commits wait for a standby during the turn, if the replicas stay as they are. */
  readonly blocked?: readonly string[];
  /** Why the other nodes cannot take over its resources. */
  readonly obstacle: string | undefined;
}

/**
 * The order with the fewest interruptions that a bounded search finds. The search tries the least busy nodes first.
 * @param driver comes last, unless that costs an interruption
 */
export function planOrder(cluster: Cluster, nodes: readonly string[], driver?: string): PlannedTurn[] {
  let budget = Math.min(MAX_SIMULATED_TURNS, MAX_SEARCH_SIZE / [...primitivesOf(cluster)].length);
  let best: { turns: PlannedTurn[]; cost: number } | undefined;
  const search = (state: Prediction, left: readonly string[], turns: PlannedTurn[], cost: number): void => {
    if (best && cost >= best.cost) return;
    if (left.length === 0) best = { turns, cost };
    for (const node of leastBusyFirst(state.cluster, left, driver)) {
      if (best && (budget <= 0 || cost >= best.cost)) return;
      budget--;
      const { turn, after } = predictTurn(state, node);
      const rest = left.filter((other) => other !== node);
      const penalty =
        (turn.obstacle ? OBSTACLE_COST : 0) + (node === driver && rest.length > 0 ? EARLY_DRIVER_COST : 0);
      search(after, rest, [...turns, turn], cost + turn.interruptions.length + penalty);
    }
  };
  search(baseline(cluster, infrastructureOf(cluster)), nodes, [], 0);
  return (best?.turns ?? []).map((turn) => ({ ...turn, blocked: blockedCommits(cluster, turn.node) }));
}

function leastBusyFirst(cluster: Cluster, nodes: readonly string[], driver: string | undefined): string[] {
  const load = new Map(nodes.map((node) => [node, node === driver ? EARLY_DRIVER_COST : 0]));
  for (const instances of servicesOf(cluster).values()) {
    const [only, ...others] = servingOf(instances);
    if (only && others.length === 0) load.set(only.node, (load.get(only.node) ?? 0) + 1);
  }
  return nodes.toSorted((a, b) => (load.get(a) ?? 0) - (load.get(b) ?? 0) || a.localeCompare(b));
}

/** Does not modify the cluster. */
export const simulateTurn = (cluster: Cluster, node: string): { turn: PlannedTurn } =>
  predictTurn(baseline(cluster, infrastructureOf(cluster)), node);

function predictTurn(start: Prediction, node: string): { turn: PlannedTurn; after: Prediction } {
  const named = (state: Prediction) => state.cluster.nodes.filter(({ name }) => name === node);
  const withStandby = (state: Prediction, isOn: boolean): Prediction =>
    predict(
      state,
      named(state).map((each) => ({ kind: 'attribute', node: each, name: 'standby', value: String(isOn) })),
    );
  const drained = withStandby(start, true);
  const returned = withStandby(
    drained,
    named(start).some(({ standby }) => standby),
  );
  const lost = outages(baselineOf(servicesOf(start.cluster)), servicesOf(drained.cluster));
  const stuck = named(drained).flatMap(({ running }) => running.map(({ id }) => id));
  const obstacle =
    (lost.length > 0 ? `no other node can take over ${lost.join(', ')}` : undefined) ??
    blockageOf(drained) ??
    (stuck.length > 0
      ? `these resources are unmanaged or blocked, and would stay on it: ${stuck.join(', ')}`
      : undefined);
  const interruptions = [...interruptionsOf(start, drained, false), ...interruptionsOf(drained, returned, true)];
  return { turn: { node, interruptions, obstacle }, after: returned };
}

function interruptionsOf(start: Prediction, prediction: Prediction, isOnReturn: boolean): Interruption[] {
  const interrupted = new Set<string>();
  for (const { cluster } of prediction.transitions) {
    const changes = cluster.changes.flatMap((change) => (change.kind === 'resource' && !change.blocked ? change : []));
    const affected = new Set(changes.flatMap(({ change, resource }) => (INTERRUPTING.has(change) ? resource : [])));
    for (const [name, instances] of servicesOf(cluster))
      if (instances.length > 0 && servingOf(instances).every(({ id }) => affected.has(id))) interrupted.add(name);
  }
  const before = servicesOf(start.cluster);
  const after = servicesOf(prediction.cluster);
  return [...interrupted].map((service) => {
    const from = servingOf(before.get(service) ?? []);
    const to = servingOf(after.get(service) ?? []);
    const isPromotion = to.some(({ isPromoted }) => isPromoted);
    return { service, isPromotion, from: from.map(({ node }) => node), to: to.map(({ node }) => node), isOnReturn };
  });
}

export function planText(turns: readonly PlannedTurn[]): string[] {
  return turns.flatMap(({ node, interruptions, blocked = [] }, index) => [
    `${index + 1}. ${node}${interruptions.length + blocked.length === 0 ? ': no interruption' : ''}`,
    ...blocked.map((service) => `   commits of ${service} wait until ${node} returns`),
    ...interruptions.map((each) => `   ${interruptionText(each)}${each.isOnReturn ? `, when ${node} returns` : ''}`),
  ]);
}

export const switchoverWarnings = (cluster: Cluster, nodes: readonly string[]): string[] =>
  replicationsOf(cluster.resources).flatMap(({ id, primary, logicalSlots, warnings }) => {
    const texts = [
      ...(logicalSlots ? [`the switchover of ${id} ${lostSlotsText(logicalSlots)}`] : []),
      ...[...warnings].map(([node, warning]) => targetWarningText(id, node, warning)),
    ];
    return nodes.includes(primary) ? texts.map((text) => `Warning: ${text}`) : [];
  });

function interruptionText({ service, isPromotion, from, to }: Interruption): string {
  const source = from.join(', ');
  const target = to.join(', ');
  if (to.length === 0) return `${service} stops on ${source}`;
  if (to.every((node) => from.includes(node))) return `${service} restarts on ${target}`;
  return isPromotion
    ? `${service} is promoted on ${target} instead of ${source}`
    : `${service} moves from ${source} to ${target}`;
}
