/**
 * Plays the cluster's reaction to a change, for a plan. Every action succeeds. As in the DC, the scheduler runs again
 * only after an abort, so a transition that nothing can abort is read from its graph, without a copy of the status.
 */

import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { bundleOf, isPrimitive, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import type { Instance } from '../../../cib/cluster/placement/instances.js';
import { configuredIdOf } from '../../../cib/cluster/placement/services.js';
import type { Element } from '../../../cib/xml/element.js';
import { stallOf } from '../../scheduler/graph/stall.js';
import { type AgentModel, maySetScore } from './agent-model.js';
import { completePending } from './history.js';
import { abortsTransition, isAborted } from './idle.js';
import { movingParts } from './moving-parts.js';
import { type PlayedOperation, play } from './play.js';
import { transitionLimit, worldOf } from './predict.js';
import { hasScore } from './promotion.js';
import { strayProbedBy } from './reconnection.js';
import type { Infrastructure, World } from './world.js';

export type Step = Pick<PlayedOperation, 'action' | 'primitive' | 'node' | 'task'>;

export interface Transition {
  readonly cluster: Cluster;
  /** The operations that run, in any order. */
  readonly operations: readonly Step[];
  /** A promotion score has changed. */
  readonly hasNewState?: boolean;
}

export interface Reaction {
  readonly transitions: readonly Transition[];
  /** The cluster does not become idle. */
  readonly isEndless: boolean;
  /** The status section afterwards. */
  status(): Element | undefined;
}

export interface ReactionOptions {
  readonly agents: AgentModel;
  /** The cluster whose promotion scores show how the agents set them. */
  readonly origin?: Cluster | undefined;
  /** The resources for whose stop the next change waits. */
  readonly held?: readonly string[];
  /** The instances that run, but have no history. Their probes find them. */
  readonly strays?: readonly Instance[] | undefined;
  /** Ends after the first transition. */
  readonly isSingle?: boolean;
  /** The nodes whose fencing or unfencing fails. */
  readonly unfenceable?: readonly string[];
  /** The further scheduler runs record their scores. */
  readonly explains?: boolean;
}

const workingExcept = (unfenceable: readonly string[]): Infrastructure => ({
  votes: undefined,
  panics: false,
  isDiskless: () => false,
  fencing: (target) => ({ effect: unfenceable.includes(target) ? 'impossible' : 'fences', delay: { min: 0, max: 0 } }),
  unfencingDevices: (target) => (unfenceable.includes(target) ? [] : [target]),
  reconfigured: () => workingExcept(unfenceable),
});

const losesNode = ({ changes }: Cluster): boolean =>
  changes.some((change) => change.kind === 'node' && change.task !== 'Fence (on)');

/** While a connection is down, the engine cannot tell an abort from the loss of the node and its running resources. */
const reconnects = ({ task, primitive }: Step): boolean =>
  task === 'start' && primitive.isRemoteConnection && primitive.activeNodes.length > 0 && !bundleOf(primitive);

/** No later transition is played. What follows the loss of a node depends on the votes, and on when the node returns. */
export const endsReaction = ({ cluster, operations }: Transition): boolean =>
  losesNode(cluster) || operations.some(reconnects);

const isActivating = ({ pendingAction }: Resource): boolean => pendingAction === 'start' || pendingAction === 'promote';

const mayChangeScore = ({ action, task, primitive, node }: Step, { keepsScores }: AgentModel): boolean =>
  maySetScore(action) && (!keepsScores || (task === 'start' && !hasScore(primitive, node)));

/** A transition that runs to its end. It includes the stops that fencing implies. */
export function wholeTransition(cluster: Cluster): Transition {
  const stalled = stallOf(cluster)?.actions;
  const impliesStops = losesNode(cluster);
  const operations = (cluster.graph?.synapses ?? []).flatMap(({ action }) => {
    const { resource, node, task, pseudo } = action;
    const runs = !stalled?.has(action) && (!pseudo || (impliesStops && (task === 'stop' || task === 'demote')));
    return runs && node && isPrimitive(resource) ? { action, primitive: resource, node, task } : [];
  });
  return { cluster, operations };
}

/** @param first the scheduler's result for the changed CIB */
export function reactionTo(first: Cluster, options: ReactionOptions): Reaction {
  const { agents, origin = first, isSingle = false, strays = [], unfenceable = [] } = options;
  const held = new Set<string | undefined>(agents.commitsEarly ? options.held : []);
  const transitions: Transition[] = [];
  let created: World | undefined;
  const world = (): World => {
    if (created) return created;
    created = worldOf(first, workingExcept(unfenceable), agents);
    if (options.explains) created.run = { ...created.run, explain: true };
    created.facts.strays = strays;
    if (strays.length === 0) created.partialRun = (cib, run) => movingParts(first)?.(cib, run);
    completePending(created);
    return created;
  };
  const end = (unplayed: Cluster[], isEndless = false): Reaction => ({
    transitions,
    isEndless,
    status() {
      for (const cluster of unplayed.splice(0)) play(world(), origin, cluster);
      return world().cib.child('status');
    },
  });
  // A running start or promotion ends first, and only then does the DC plan what must undo or repeat it.
  const start = primitivesOf(first).some(isActivating) ? world().schedule() : first;
  for (let cluster = start; ; cluster = world().schedule()) {
    const whole = wholeTransition(cluster);
    const awaited = new Set(
      whole.operations.flatMap(({ task, primitive, action }) =>
        task === 'stop' && held.has(configuredIdOf(primitive)) ? action : [],
      ),
    );
    const hasAwaited = awaited.size > 0;
    const mayAbort =
      hasAwaited || whole.operations.some((each) => abortsTransition(each) || mayChangeScore(each, agents));
    const isLast = isSingle || endsReaction(whole) || (stallOf(cluster) && !options.held);
    const findsStray =
      strays.length > 0 &&
      whole.operations.some((each) => strayProbedBy(world(), { ...each, intervalMs: each.action.intervalMs }));
    const mustPlay = findsStray || unfenceable.length > 0 || (mayAbort && !isLast);
    if (!mustPlay || world().controllers.length === 0) {
      transitions.push(whole);
      return end([cluster]);
    }
    const played = play(world(), origin, cluster, (action: Action) => awaited.delete(action) && awaited.size === 0);
    transitions.push(played);
    if (!isAborted(played) || (hasAwaited && awaited.size === 0)) return end([]);
    if (transitions.length > transitionLimit(world(), first)) return end([], true);
  }
}
