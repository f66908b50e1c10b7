/** Chooses the order of the nodes, by simulating each node's standby and return with the scheduler. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Verb } from '../../cib/cluster/model/graph.js';
import type { Element } from '../../cib/xml/element.js';
import { schedule } from '../../daemon/scheduler/schedule.js';
import { primitivesOf } from '../../daemon/simulation/audit.js';
import { SimulatedCluster } from '../../daemon/simulation/simulated-cluster.js';
import { simulateTransition } from '../../daemon/simulation/transition.js';
import { setAttribute } from '../configuration/workspace/meta.js';
import { nodeNamed } from '../configuration/workspace/nodes.js';
import { attributePair } from './nodes.js';
import { baselineOf, outages, type Services, servicesOf, servingOf } from './services.js';

const MAX_TRANSITIONS = 8;
/** Enough to try every order of four nodes. */
const MAX_SIMULATED_TURNS = 64;
/** Simulated turns times resources: a large cluster gets a shorter search. */
const MAX_SEARCH_SIZE = 6400;
const OBSTACLE_COST = 1_000_000;
/** Less than one interruption. */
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
  /** Why the other nodes cannot carry its resources. */
  readonly obstacle: string | undefined;
}

/**
 * The order with the fewest interruptions that a bounded search finds. The search tries the least busy nodes first.
 * @param driver comes last, unless that costs an interruption
 */
export function planOrder(cluster: Cluster, nodes: readonly string[], driver?: string): PlannedTurn[] {
  let budget = Math.min(MAX_SIMULATED_TURNS, MAX_SEARCH_SIZE / [...primitivesOf(cluster)].length);
  let best: { turns: PlannedTurn[]; cost: number } | undefined;
  const search = (state: Cluster, left: readonly string[], turns: PlannedTurn[], cost: number): void => {
    if (best && cost >= best.cost) return;
    if (left.length === 0) best = { turns, cost };
    for (const node of leastBusyFirst(state, left, driver)) {
      if (best && (budget <= 0 || cost >= best.cost)) return;
      budget--;
      const { turn, after } = simulateTurn(state, node);
      const rest = left.filter((other) => other !== node);
      const penalty =
        (turn.obstacle ? OBSTACLE_COST : 0) + (node === driver && rest.length > 0 ? EARLY_DRIVER_COST : 0);
      search(after, rest, [...turns, turn], cost + turn.interruptions.length + penalty);
    }
  };
  search(cluster, nodes, [], 0);
  return best?.turns ?? [];
}

function leastBusyFirst(cluster: Cluster, nodes: readonly string[], driver: string | undefined): string[] {
  const load = new Map(nodes.map((node) => [node, node === driver ? EARLY_DRIVER_COST : 0]));
  for (const instances of servicesOf(cluster).values()) {
    const [only, ...others] = servingOf(instances);
    if (only && others.length === 0) load.set(only.node, (load.get(only.node) ?? 0) + 1);
  }
  return nodes.toSorted((a, b) => (load.get(a) ?? 0) - (load.get(b) ?? 0) || a.localeCompare(b));
}

/** @param cluster only read */
export function simulateTurn(cluster: Cluster, node: string): { turn: PlannedTurn; after: Cluster } {
  const { now } = cluster.run;
  const before = servicesOf(cluster);
  const drained = play(withStandby(cluster.cib, node, true), now, false);
  const wasInStandby = cluster.nodes.some(({ name, standby }) => name === node && standby);
  const returned = play(withStandby(drained.after.cib, node, wasInStandby), now, true);
  const lost = outages(baselineOf(before), servicesOf(drained.after));
  const stuck = drained.after.nodes.find(({ name }) => name === node)?.running.map(({ id }) => id) ?? [];
  const obstacle =
    (lost.length > 0 ? `no other node can take over ${lost.join(', ')}` : undefined) ??
    (stuck.length > 0
      ? `these resources are unmanaged or blocked, and would stay on it: ${stuck.join(', ')}`
      : undefined);
  const interruptions = [...drained.interruptions, ...returned.interruptions];
  return { turn: { node, interruptions, obstacle }, after: returned.after };
}

function withStandby(original: Element, name: string, isOn: boolean): Element {
  const cib = original.clone();
  attributePair(cib, name, 'standby', 'reboot')?.remove();
  const node = nodeNamed(cib, name);
  if (node) setAttribute(node, 'instance_attributes', ['standby', String(isOn)], new Set(), `patch-${node.id}`);
  return cib;
}

/** Plays transitions on a CIB until no resource changes any more. */
function play(cib: Element, now: number, isOnReturn: boolean): { after: Cluster; interruptions: Interruption[] } {
  const simulated = new SimulatedCluster(cib, Math.floor(now / 1000));
  let cluster = schedule(cib, { now });
  const before = servicesOf(cluster);
  const interrupted = new Set<string>();
  for (let count = 0; count < MAX_TRANSITIONS && cluster.graph; count++) {
    const changes = cluster.changes.flatMap((change) => (change.kind === 'resource' && !change.blocked ? change : []));
    if (changes.length === 0) break;
    const affected = new Set(changes.flatMap(({ change, resource }) => (INTERRUPTING.has(change) ? resource : [])));
    const services = servicesOf(cluster);
    for (const [name, instances] of services)
      if (instances.length > 0 && servingOf(instances).every(({ id }) => affected.has(id))) interrupted.add(name);
    simulateTransition(cluster, cluster.graph, simulated, [], () => {});
    cluster = schedule(cib, { now });
    if (swapPromotionScores(cib, services, servicesOf(cluster))) cluster = schedule(cib, { now });
  }
  const after = servicesOf(cluster);
  const interruptions = [...interrupted].map((service) => {
    const [from, to] = [servingOf(before.get(service) ?? []), servingOf(after.get(service) ?? [])];
    const isPromotion = to.some(({ isPromoted }) => isPromoted);
    return { service, isPromotion, from: from.map(({ node }) => node), to: to.map(({ node }) => node), isOnReturn };
  });
  return { after: cluster, interruptions };
}

/** Stands in for the agents, which give a new primary the highest score. @returns whether a primary has changed */
function swapPromotionScores(cib: Element, before: Services, after: Services): boolean {
  let isChanged = false;
  for (const [service, instances] of after) {
    const primaries = [before.get(service) ?? [], instances].map((all) => all.find(({ isPromoted }) => isPromoted));
    const [old, next] = primaries.map((primary) => primary && scorePair(cib, primary.node, service));
    if (!old || !next || old === next) continue;
    const [oldScore = '', nextScore = ''] = [old.get('value'), next.get('value')];
    old.set('value', nextScore);
    next.set('value', oldScore);
    isChanged = true;
  }
  return isChanged;
}

const scorePair = (cib: Element, node: string, service: string): Element | undefined =>
  attributePair(cib, node, `master-${service}`, 'reboot') ?? attributePair(cib, node, `master-${service}`, 'forever');

export function planText(turns: readonly PlannedTurn[]): string[] {
  return turns.flatMap(({ node, interruptions }, index) => [
    `${index + 1}. ${node}${interruptions.length === 0 ? ': no interruption' : ''}`,
    ...interruptions.map((each) => `   ${interruptionText(each)}${each.isOnReturn ? `, when ${node} returns` : ''}`),
  ]);
}

function interruptionText({ service, isPromotion, from, to }: Interruption): string {
  const [source, target] = [from.join(', '), to.join(', ')];
  if (to.length === 0) return `${service} stops on ${source}`;
  if (to.every((node) => from.includes(node))) return `${service} restarts on ${target}`;
  return isPromotion
    ? `${service} is promoted on ${target} instead of ${source}`
    : `${service} moves from ${source} to ${target}`;
}
