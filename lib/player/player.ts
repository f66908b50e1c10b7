/**
 * Plays a cluster until it is idle. Plans, verdicts, audits and commands that look ahead all call this, so they assume
 * the same cluster. See docs/design/prediction.md.
 */

import type { Action } from '../../cib/cluster/model/action.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { cloneOf, isPrimitive, primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import type { Instance } from '../../cib/cluster/placement/instances.js';
import { configuredIdOf } from '../../cib/cluster/placement/services.js';
import type { Element } from '../../cib/xml/element.js';
import { stallOf } from '../scheduler/graph/stall.js';
import { type AgentModel, maySetScore, USUAL_AGENTS } from './agent-model.js';
import { completePending } from './history.js';
import { abortsTransition, isAborted, whyIdle } from './idle.js';
import { movingParts } from './moving-parts.js';
import { type PlayedOperation, type PlayedTransition, play } from './play.js';
import { hasScore } from './promotion.js';
import { strayProbedBy } from './reconnection.js';
import { type Infrastructure, type World, worldOf } from './world.js';

/** The base limit. One transition per node is added, because a start may fail on each node in turn. */
const MAX_TRANSITIONS = 16;

export type Step = Pick<PlayedOperation, 'action' | 'primitive' | 'node' | 'task'>;

export interface Transition {
  readonly cluster: Cluster;
  /** The operations that run, and the stops that fencing implies, in any order. */
  readonly operations: readonly Step[];
  /** A promotion score has changed. */
  readonly hasNewState?: boolean;
}

export interface Reaction {
  readonly transitions: readonly Transition[];
  /** All of `transitions`, except a last one that was only read from its graph. */
  readonly played: readonly PlayedTransition[];
  /** `endless`: each transition causes another. `cut`: the play has ended before the cluster is idle. */
  readonly ending: 'idle' | 'stalled' | 'endless' | 'cut';
  /** The status section afterwards. */
  status(): Element | undefined;
  /** The scheduler's result for that status. */
  result(): Cluster;
}

export interface PlayOptions {
  /** The cluster whose promotion scores show how the agents set them. */
  readonly origin?: Cluster | undefined;
  /** The state of `first`, with its faults and infrastructure. It is changed. Without it, every action succeeds. */
  readonly world?: World;
  /** Also plays the actions that the DC leaves to its next scheduler run, as far as `whyIdle` allows. */
  readonly playsRechecks?: boolean;
  /** Called with each played transition, and the scheduler's result after it, if the scheduler runs again. */
  onRescheduled?(transition: PlayedTransition, next: Cluster): void;
  /** Ends after the first transition. */
  readonly isSingle?: boolean;
  /** The resources for whose stop the next change waits. */
  readonly held?: readonly string[];

  // The others describe the world, if none is given.
  readonly agents?: AgentModel;
  /** The instances that run, but have no history. Their probes find them. */
  readonly strays?: readonly Instance[] | undefined;
  /** The nodes whose fencing or unfencing fails. */
  readonly unfenceable?: readonly string[];
  /** The further scheduler runs record their scores. */
  readonly explains?: boolean;
}

export const hasNeverRun = (cib: Element): boolean => !cib.child('status')?.child('node_state');

/** @param first the scheduler's result for the CIB. It is not changed. */
export function playUntilIdle(first: Cluster, options: PlayOptions = {}): Reaction {
  const { origin = first, playsRechecks = false } = options;
  let created = options.world;
  const world = (): World => (created ??= faultlessWorld(first, options));
  const played: PlayedTransition[] = [];
  const end = (
    ending: Reaction['ending'],
    { last, result }: { last?: Transition; result?: Cluster } = {},
  ): Reaction => {
    const unplayed = last ? [last.cluster] : [];
    const finished = (): World => {
      for (const cluster of unplayed.splice(0)) play(world(), origin, cluster, { isWhole: true });
      return world();
    };
    return {
      transitions: [...played.map(withImpliedStops), ...(last ? [last] : [])],
      played,
      ending,
      status: () => finished().cib.child('status'),
      result: () => (result ??= finished().scheduleWhole()),
    };
  };
  // A running start or promotion ends first, and only then does the DC plan what must undo or repeat it.
  const start = !options.world && primitivesOf(first).some(isActivating) ? world().schedule() : first;
  for (let cluster = start; ; cluster = world().schedule()) {
    for (const transition of played.slice(-1)) options.onRescheduled?.(transition, cluster);
    if (played.length > MAX_TRANSITIONS && played.length > transitionLimit(world(), first))
      return end('endless', world().partialRun ? {} : { result: cluster });
    const ending = stallOf(cluster) ? 'stalled' : 'idle';
    if (playsRechecks) {
      const reason = whyIdle(played, cluster, hasNeverRun(origin.cib) || world().facts.strays.length > 0);
      const transition = reason === undefined ? play(world(), origin, cluster) : undefined;
      if (transition && (transition.operations.length > 0 || transition.changesNodes)) played.push(transition);
      else if (world().callHeldNodes()) played.push(callOfHeldNodes(cluster));
      else {
        if (reason !== undefined) world().assumptions.add(reason);
        return end(transition ? ending : 'idle', { result: cluster });
      }
      continue;
    }
    const whole = wholeTransition(cluster);
    const awaited = awaitedStops(whole, options);
    const hasAwaited = awaited.size > 0;
    const isCut = options.isSingle || losesHost(cluster);
    const isLast = isCut || (ending === 'stalled' && !options.held);
    const mustPlay = mayDeviate(whole, world, options) || (!isLast && (hasAwaited || mayAbort(whole, options)));
    if (!mustPlay || world().controllers.length === 0) return end(isCut ? 'cut' : ending, { last: whole });
    const abortsAfter = (action: Action): boolean => awaited.delete(action) && awaited.size === 0;
    const transition = play(world(), origin, cluster, { abortsAfter });
    played.push(transition);
    if (hasAwaited && awaited.size === 0) return end('cut');
    if (!isAborted(transition)) return end(ending);
  }
}

const isActivating = ({ pendingAction }: Resource): boolean => pendingAction === 'start' || pendingAction === 'promote';

const callOfHeldNodes = (cluster: Cluster): PlayedTransition => ({
  cluster,
  operations: [],
  performed: [],
  fencings: [],
  changesNodes: true,
  callsHeld: true,
});

const workingExcept = (unfenceable: readonly string[]): Infrastructure => ({
  votes: undefined,
  panics: false,
  isDiskless: () => false,
  fencing: (target) => ({ effect: unfenceable.includes(target) ? 'impossible' : 'fences', delay: { min: 0, max: 0 } }),
  unfencingDevices: (target) => (unfenceable.includes(target) ? [] : [target]),
  reconfigured: () => workingExcept(unfenceable),
});

function faultlessWorld(first: Cluster, options: PlayOptions): World {
  const { agents = USUAL_AGENTS, strays = [], unfenceable = [] } = options;
  const world = worldOf(first, workingExcept(unfenceable), agents);
  if (options.explains) world.run = { ...world.run, explain: true };
  world.keepsQuorum = true;
  world.facts.strays = strays;
  if (strays.length === 0) world.partialRun = (cib, run) => movingParts(first)?.(cib, run);
  completePending(world);
  return world;
}

function transitionLimit(world: World, first: Cluster): number {
  // Allow for aborted transitions: each fault can cause one, as can each start or stop of an `attribute` resource or
  // promotable instance.
  const aborts =
    primitivesOf(first).filter((each) => each.agent.type === 'attribute' || cloneOf(each)?.promotable).length +
    world.facts.faults.length;
  return MAX_TRANSITIONS + world.nodes.length + (world.agents ? 4 : 2) * aborts;
}

const losesNode = ({ changes }: Cluster): boolean =>
  changes.some((change) => change.kind === 'node' && change.task !== 'Fence (on)');

const removesHost = ({ task, node, meta }: Action): boolean =>
  node?.kind !== 'guest' && (task === 'do_shutdown' || (task === 'stonith' && meta.get('stonith_action') !== 'on'));

/** What follows the loss of a cluster node or a remote node depends on the votes, and on when it returns. */
const losesHost = (cluster: Cluster): boolean =>
  losesNode(cluster) && (cluster.graph?.synapses ?? []).some(({ action }) => removesHost(action));

/** The operations among some actions of a transition, and the stops that fencing implies. */
function transitionOf(cluster: Cluster, actions: readonly Action[]): Transition {
  const impliesStops = losesNode(cluster);
  const operations = actions.flatMap((action) => {
    const { resource, node, task, pseudo } = action;
    const runs = !pseudo || (impliesStops && (task === 'stop' || task === 'demote'));
    return runs && node && isPrimitive(resource) ? { action, primitive: resource, node, task } : [];
  });
  return { cluster, operations };
}

const withImpliedStops = (played: PlayedTransition): Transition =>
  losesNode(played.cluster) ? { ...played, ...transitionOf(played.cluster, played.performed) } : played;

/** A transition that runs to its end. */
export function wholeTransition(cluster: Cluster): Transition {
  const stalled = stallOf(cluster)?.actions;
  const actions = (cluster.graph?.synapses ?? []).map(({ action }) => action);
  return transitionOf(cluster, stalled ? actions.filter((action) => !stalled.has(action)) : actions);
}

/** The stops after which the next change is written, and aborts the transition. */
function awaitedStops({ operations }: Transition, { agents, held }: PlayOptions): Set<Action> {
  const ids = new Set<string | undefined>(agents?.commitsEarly ? held : []);
  const stops = operations.filter(({ task, primitive }) => task === 'stop' && ids.has(configuredIdOf(primitive)));
  return new Set(stops.map(({ action }) => action));
}

const mayChangeScore = ({ action, task, primitive, node }: Step, { keepsScores }: AgentModel): boolean =>
  maySetScore(action) && (!keepsScores || (task === 'start' && !hasScore(primitive, node)));

/** Otherwise the transition is the last, and can be read from its graph without a copy of the status. */
const mayAbort = ({ cluster, operations }: Transition, { agents = USUAL_AGENTS }: PlayOptions): boolean =>
  losesNode(cluster) || operations.some((each) => abortsTransition(each) || mayChangeScore(each, agents));

/** Whether an action may have another result than the graph expects. */
function mayDeviate({ operations }: Transition, world: () => World, options: PlayOptions): boolean {
  const { strays = [], unfenceable = [] } = options;
  const findsStray = (step: Step): boolean =>
    strayProbedBy(world(), { ...step, intervalMs: step.action.intervalMs }) !== undefined;
  return options.world !== undefined || unfenceable.length > 0 || (strays.length > 0 && operations.some(findsStray));
}
