/** The prediction: applies events to a cluster, then plays transitions until it is idle. No input is changed. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Verb } from '../../../cib/cluster/model/graph.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { cloneOf, isGuest, printableId } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { hostOf, type Instance, instancesWithin } from '../../../cib/cluster/placement/instances.js';
import { nodesOf, type Placement, placementOf, promotedOf } from '../../../cib/cluster/placement/services.js';
import { stallOf } from '../../scheduler/graph/stall.js';
import { applyEvent, type ClusterEvent } from './events.js';
import { attributesInRules, completePending } from './history.js';
import { type PlayedTransition, play } from './play.js';
import { scoreAssumption, updateScores } from './promotion.js';
import { type Infrastructure, instanceKey, World, type WorldState } from './world.js';

/** A start that fails everywhere takes a transition for each node in addition. */
const MAX_TRANSITIONS = 16;

/** An idle cluster, and how it got there. It is the starting point for further events. */
export interface Outcome extends WorldState {
  /** Calculated on first use. */
  cluster(): Cluster;
  /** Before the events. */
  readonly before: Placement;
  readonly placement: Placement;
  /** The instances that may be active, such as after a blocked stop. `placement` does not have them. */
  doubtful(): Placement;
  readonly transitions: readonly PlayedTransition[];
  readonly fenced: readonly string[];
  /** Nodes that must be fenced, and cannot be. */
  readonly unfenced: readonly string[];
  /** False if the lack of quorum restricts the cluster. */
  readonly hasQuorum: boolean;
  /** Why the cluster never becomes idle. */
  readonly stalled: string | undefined;
}

/**
 * The cluster after the actions that are due anyway. If it has never run, all its nodes start first.
 * @param cluster the result of a scheduler run
 */
export function baseline(cluster: Cluster, infrastructure: Infrastructure): Outcome {
  const { cib, safeguards, configurationCache, nodes } = cluster;
  const facts = { faults: [], off: new Map(), crashed: new Set<string>(), awaitsAll: false };
  const run = { now: cluster.run.now, safeguards, configurationCache, noCounts: true };
  const world = new World({ cib, run, infrastructure, facts, assumptions: [] }, nodes);
  const isNew = !cib.child('status')?.child('node_state');
  if (isNew) {
    world.assumptions.add('all nodes are online, since the CIB has no status');
    for (const node of nodes.filter(({ kind }) => kind === 'cluster')) world.powerOn(node);
  }
  if (!isNew && cluster.changes.some((change) => change.kind === 'node' || !change.blocked))
    world.assumptions.add('the pending actions complete first');
  for (const name of attributesInRules(world)) world.assumptions.add(`agents do not change the node attribute ${name}`);
  const before = placementOf(cluster, (primitive) =>
    instancesWithin(primitive).filter(({ state, place }) => state !== 'failed' && isRunning(world, place)),
  );
  return playUntilIdle(world, cluster, before, completePending(world) || isNew ? world.schedule() : cluster);
}

/** @param events happen at the same time */
export function predict(from: Outcome, events: readonly ClusterEvent[]): Outcome {
  const cluster = from.cluster();
  const world = new World(from, cluster.nodes);
  for (const event of events) applyEvent(world, cluster, event);
  return playUntilIdle(world, cluster, from.placement, world.schedule());
}

function playUntilIdle(world: World, origin: Cluster, before: Placement, first: Cluster): Outcome {
  const transitions: PlayedTransition[] = [];
  for (let cluster = first; ; cluster = world.schedule()) {
    if (transitions.length > MAX_TRANSITIONS + world.nodes.length) {
      return outcomeOf(world, cluster, { before, transitions, stalled: loopText(transitions) });
    }
    const played = play(world, cluster);
    if (played.operations.length === 0 && !played.changesNodes) {
      return outcomeOf(world, cluster, { before, transitions, stalled: stallText(cluster) });
    }
    transitions.push(played);
    for (const operation of played.operations) if (!operation.fault) updateScores(world, origin, operation);
    if (isLast(played)) return outcomeOf(world, cluster, { before, transitions, stalled: undefined }, played);
  }
}

const PLAIN_CHANGES: ReadonlySet<Verb> = new Set(['Start', 'Move', 'Migrate', 'Restart', 'Recover']);
const PLAIN_TASKS: ReadonlySet<string> = new Set(['start', 'stop', 'monitor', 'migrate_to', 'migrate_from']);

/**
 * Like the DC, the prediction needs no further scheduler run after a transition that went as planned, and that changed
 * no node and no attribute. It does run again if a resource stays stopped, to be sure that the outage lasts.
 */
const isLast = ({ cluster, operations, changesNodes, isComplete }: PlayedTransition): boolean =>
  isComplete &&
  !changesNodes &&
  cluster.changes.every((each) => each.kind === 'resource' && !each.blocked && PLAIN_CHANGES.has(each.change)) &&
  operations.every(
    ({ primitive, task, fault }) =>
      !fault && PLAIN_TASKS.has(task) && !primitive.isRemoteConnection && !cloneOf(primitive),
  );

/** A transition can be left with the monitors of resources that do not start. That alone does no harm. */
function stallText(cluster: Cluster): string | undefined {
  const stall = stallOf(cluster);
  return [...(stall?.actions ?? [])].some(({ pseudo, task }) => !pseudo && task !== 'monitor')
    ? stall?.text
    : undefined;
}

function loopText(transitions: readonly PlayedTransition[]): string {
  const operations = transitions.slice(-2).flatMap((each) => each.operations);
  const repeated = operations.find(({ fault }) => fault) ?? operations[0];
  const action = repeated
    ? `${repeated.task} of ${printableId(repeated.primitive)} on ${repeated.node.name}`
    : 'fencing';
  return `the cluster does not become idle: it repeats the ${action}`;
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

/** @param last a transition that was played after the cluster was unpacked */
function outcomeOf(
  world: World,
  cluster: Cluster,
  course: Pick<Outcome, 'before' | 'transitions' | 'stalled'>,
  last?: PlayedTransition,
): Outcome {
  const starts = last?.operations.filter(({ task }) => task === 'start' || task === 'migrate_from');
  const started = new Set(starts?.map(({ primitive }) => primitive));
  // Unlike the cluster, the prediction knows whether an unreachable node runs.
  const living = (primitive: Primitive): Instance[] => {
    const place = started.has(primitive) && primitive.assigned;
    if (place) return [{ primitive, place, node: hostOf(place, 'assigned').name, state: 'active', isPromoted: false }];
    return instancesWithin(primitive).filter((instance) => isAlive(world, primitive, instance.place));
  };
  const placement = placementOf(cluster, (primitive) => living(primitive).filter(({ state }) => state !== 'failed'));
  for (const [service, instances] of course.before) {
    const lost = instances.find(
      ({ node, isPromoted }) => isPromoted && !nodesOf(promotedOf(placement.get(service))).includes(node),
    );
    if (lost) world.assumptions.add(scoreAssumption(lost.primitive));
  }
  const { cib, run, infrastructure, facts } = world;
  const { quorate, options, nodes } = cluster;
  let idle = last ? undefined : cluster;
  return {
    cib,
    run,
    infrastructure,
    facts,
    ...course,
    cluster: () => (idle ??= world.schedule()),
    placement,
    doubtful: () => placementOf(cluster, (primitive) => living(primitive).filter(({ state }) => state === 'failed')),
    assumptions: [...world.assumptions],
    fenced: [...world.fenced],
    unfenced: nodes
      .filter(({ unclean, kind }) => unclean && kind !== 'guest' && options.fencingEnabled)
      .map(({ name }) => name),
    hasQuorum: quorate || options.noQuorumPolicy === 'ignore',
  };
}
