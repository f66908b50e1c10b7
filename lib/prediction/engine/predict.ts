/** The prediction: applies events to a cluster, then plays transitions until it is idle. No input is changed. */

import { attributeOf } from '../../../cib/cluster/attribute-agents.js';
import { heldOutText } from '../../../cib/cluster/held-nodes.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isGuest, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import type { PredictedCib, PredictedCluster } from '../../../cib/cluster/model/tense.js';
import { type Instance, instancesWithin } from '../../../cib/cluster/placement/instances.js';
import {
  configuredIdOf,
  nodesOf,
  type Placement,
  placementOf,
  promotedOf,
} from '../../../cib/cluster/placement/services.js';
import { dcVersionOf, hasMetronomeDc } from '../../../cib/document/release.js';
import type { AgentModel } from '../../player/agent-model.js';
import { applyEvent, type ClusterEvent } from '../../player/events.js';
import { attributesInRules, completePending, hostFaults } from '../../player/history.js';
import { repeatedAction } from '../../player/idle.js';
import type { PlayedTransition } from '../../player/play.js';
import { hasNeverRun, playUntilIdle } from '../../player/player.js';
import { assumeScores } from '../../player/promotion.js';
import { type Infrastructure, instanceKey, World, type WorldState, worldOf } from '../../player/world.js';
import { stallOf } from '../../scheduler/graph/stall.js';
import { type DoubleRun, doubleRunsIn, unionOf } from './double-runs.js';

export const NO_STATUS = 'all nodes are online, since the CIB has no status';

/** An idle cluster, and how it got there. It is the starting point for further events. */
export interface Prediction extends WorldState {
  readonly cib: PredictedCib;
  readonly cluster: PredictedCluster;
  /** The placement before the events. */
  readonly before: Placement;
  readonly placement: Placement;
  /** The instances that may be active, such as after a blocked stop. `placement` does not have them. */
  doubtful(): Placement;
  readonly transitions: readonly PlayedTransition[];
  readonly fenced: readonly string[];
  /** Nodes that must be fenced, and cannot be. */
  readonly unfenced: readonly string[];
  /** Why fencing left these nodes running. */
  readonly fencingProblems: ReadonlyMap<string, string>;
  /** The resources that were multiply active at any time since the events. */
  readonly twice: readonly DoubleRun[];
  /** The cluster nodes that run. */
  readonly members: readonly string[];
  /** False if the lack of quorum restricts the cluster. */
  readonly hasQuorum: boolean;
  /** Why the cluster never becomes idle. */
  readonly stalled: string | undefined;
}

/**
 * The cluster after its pending actions have completed. If it has never run, all its nodes start first.
 * @param cluster the result of a scheduler run
 * @param events happen now, before any further action begins
 */
export function baseline(
  cluster: Cluster,
  infrastructure: Infrastructure,
  agents?: AgentModel,
  events: readonly ClusterEvent[] = [],
): Prediction {
  const { cib, nodes } = cluster;
  const members = nodes.filter(({ kind }) => kind === 'cluster');
  const world = worldOf(cluster, infrastructure, agents);
  world.recordsLoads = true;
  // A configuration that Pacemaker has not run is meant for our DC.
  if (dcVersionOf(cib) === undefined || hasMetronomeDc(cib)) world.run = { ...world.run, recordsDestinations: true };
  const isNew = hasNeverRun(cib);
  if (isNew) {
    world.assumptions.add(NO_STATUS);
    for (const node of members) world.powerOn(node);
    world.updateQuorum();
  }
  const present = world.members;
  for (const node of members) if (!present.includes(node) && node.running.length === 0) world.powerOff(node);
  world.facts.faults = hostFaults(world, cluster);
  // Without quorum, the held nodes have been called already, in vain.
  if (cluster.quorate) world.facts.held = members.filter((node) => heldOutText(cluster, node)).map(({ name }) => name);
  if (!isNew && cluster.changes.some((change) => change.kind === 'node' || !change.blocked))
    world.assumptions.add('the pending actions complete first');
  const maintained = new Set(primitivesOf(cluster).map((primitive) => attributeOf(primitive)));
  for (const name of attributesInRules(world))
    if (!maintained.has(name)) world.assumptions.add(`agents do not change the node attribute ${name}`);
  const before = placementOf(cluster, (primitive) =>
    instancesWithin(primitive).filter(({ state, place }) => state !== 'failed' && isRunning(world, place)),
  );
  const isOutdated = completePending(world) || isNew || events.length > 0;
  for (const event of events) applyEvent(world, cluster, event);
  world.updateQuorum();
  return predictFrom(world, cluster, before, isOutdated ? world.schedule() : cluster);
}

interface Variant {
  /** Predicts only what the cluster does before any fencing completes. */
  readonly isFencingPending?: boolean;
  /** A prediction of the same events from the same state. The first transition is taken from it. */
  readonly like?: Prediction;
}

/** @param events happen at the same time */
export function predict(
  from: Prediction,
  events: readonly ClusterEvent[],
  { isFencingPending = false, like }: Variant = {},
): Prediction {
  const cluster = from.cluster;
  const world = new World(from, cluster.nodes);
  for (const event of events) applyEvent(world, cluster, event);
  world.updateQuorum();
  world.isFencingPending = isFencingPending;
  const dead = [...world.facts.off.keys()].filter((name) => !world.facts.isolated.includes(name));
  const prediction = predictFrom(world, cluster, from.placement, like?.transitions[0]?.cluster ?? world.schedule());
  const fencesLiveNode = prediction.transitions.some(({ fencings }) =>
    fencings.some(({ target }) => !dead.includes(target)),
  );
  if (isFencingPending || !fencesLiveNode) return prediction;
  // A resource that does not require fencing starts while its old node still runs.
  const early = predict(from, events, { isFencingPending: true, like: prediction }).twice;
  return { ...prediction, twice: [...prediction.twice, ...early.filter(({ resource }) => !world.twice.has(resource))] };
}

function predictFrom(world: World, origin: Cluster, before: Placement, first: Cluster): Prediction {
  const { played, ending, result } = playUntilIdle(first, {
    world,
    origin,
    playsRechecks: true,
    onRescheduled: (transition, next) => recordDoubleRuns(world, next, transition),
  });
  const cluster = result();
  const stall = ending === 'stalled' ? stallText(cluster) : undefined;
  const stalled =
    ending === 'endless' ? `the cluster does not become idle: it repeats the ${repeatedAction(played)}` : stall;
  return predictionOf(world, cluster, { before, transitions: played, stalled });
}

/** Describes a stalled transition. Blocked monitors of resources that do not start are harmless, and are ignored. */
function stallText(cluster: Cluster): string | undefined {
  const stall = stallOf(cluster);
  return [...(stall?.actions ?? [])].some(({ pseudo, task }) => !pseudo && task !== 'monitor')
    ? stall?.text
    : undefined;
}

/** Resources on a remote node go on running while no cluster node is connected to it. */
function isRunning(world: World, node: Node): boolean {
  if (world.facts.off.has(node.name)) return false;
  if (!isGuest(node)) return node.online || (node.kind === 'remote' && node.remote?.failed === false);
  const { container } = node.remote;
  return container.activeNodes.some((host) => isAlive(world, container, host));
}

const isAlive = (world: World, resource: Resource, node: Node): boolean =>
  isRunning(world, node) && (world.facts.crashed.size === 0 || !world.facts.crashed.has(instanceKey(resource, node)));

/** Unlike the cluster, the prediction knows what runs on an unreachable node. */
function reallyActive(world: World, cluster: Cluster, isIncluded: (instance: Instance) => boolean): Placement {
  const known = placementOf(cluster, (primitive) =>
    instancesWithin(primitive).filter((instance) => isIncluded(instance) && isAlive(world, primitive, instance.place)),
  );
  const strays = world.facts.strays.filter(isIncluded);
  if (strays.length === 0) return known;
  const straysOf = (service: string): Instance[] =>
    strays.filter(({ primitive }) => configuredIdOf(primitive) === service);
  return unionOf([known, new Map([...known.keys()].map((id) => [id, straysOf(id)]))]);
}

/** @param cluster as it is after the transition */
function recordDoubleRuns(world: World, cluster: Cluster, { operations }: PlayedTransition): void {
  const activations = operations.filter(({ task, fault }) => !fault && (task === 'start' || task === 'promote'));
  for (const { resource, nodes } of activations.length > 0
    ? doubleRunsIn(reallyActive(world, cluster, () => true))
    : [])
    if (activations.some(({ primitive }) => configuredIdOf(primitive) === resource)) world.twice.set(resource, nodes);
}

function predictionOf(
  world: World,
  cluster: Cluster,
  history: Pick<Prediction, 'before' | 'transitions' | 'stalled'>,
): Prediction {
  const placement = reallyActive(world, cluster, ({ state }) => state !== 'failed');
  for (const [service, instances] of history.before) {
    const lost = instances.find(
      ({ node, isPromoted }) => isPromoted && !nodesOf(promotedOf(placement.get(service))).includes(node),
    );
    if (lost) assumeScores(world, lost.primitive, 'switchover');
  }
  const { cib, run, infrastructure, facts } = world;
  const { quorate, options, nodes } = cluster;
  return {
    cib,
    run,
    infrastructure,
    facts,
    ...history,
    // If nothing was pending, the present is also the prediction.
    cluster: cluster as PredictedCluster,
    placement,
    doubtful: () => reallyActive(world, cluster, ({ state }) => state === 'failed'),
    assumptions: [...world.assumptions],
    fenced: [...world.fenced],
    fencingProblems: world.fencingProblems,
    twice: [...world.twice].map(([resource, nodes]) => ({ resource, nodes })),
    members: world.members.map(({ name }) => name),
    unfenced: nodes
      .filter(({ unclean, kind }) => unclean && kind !== 'guest' && options.fencingEnabled)
      .map(({ name }) => name),
    hasQuorum: quorate || (options.noQuorumPolicy === 'ignore' && world.members.length > 0),
  };
}
