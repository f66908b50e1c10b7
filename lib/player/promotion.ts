/** Simulates how the agents of promotable clones set promotion scores, since the CIB has only the current scores. */

import { switchesAfterCrash, switchoverCaveat } from '../../cib/cluster/agent-caveats.js';
import { parameters } from '../../cib/cluster/meta.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { cloneOf, primitivesOf, printableId } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { hostOf } from '../../cib/cluster/placement/instances.js';
import { parseScore } from '../../cib/number/score.js';
import { groupBy } from '../../cib/order/lists.js';
import { ROLE_TASKS } from './agent-model.js';
import type { Operation } from './history.js';
import type { World } from './world.js';

/** Must exceed 1, the score to which the scheduler reduces a primary whose dependents cannot run on its node. */
const FIRST_SCORE = 10;

interface Score {
  /** The node that has the attribute. */
  readonly holder: Node;
  readonly name: string;
  readonly value: number | undefined;
}

function scoreOf(primitive: Primitive, node: Node, when: 'current' | 'assigned'): Score {
  const holder = primitive.meta.get('container-attribute-target') === 'host' ? hostOf(node, when) : node;
  const name = `master-${printableId(primitive)}`;
  const text = holder.attributes.get(name);
  return {
    holder,
    name,
    value: text === undefined ? undefined : parseScore(text, primitive.cluster.options.healthScores),
  };
}

/** Records the assumptions about the loss of a primary, and whether its agent is known to violate them. */
export function assumeScores({ assumptions }: World, primary: Primitive, loss: 'crash' | 'switchover'): void {
  const { xml, agent, activeNodes } = primary;
  const parameter = (name: string): string | undefined => parameters(primary, activeNodes[0]).get(name);
  const differs = `, which is FALSE for the agent ${agent.type}: `;
  if (loss === 'crash') {
    const caveat = switchesAfterCrash(agent.type, parameter) ? `${differs}it promotes a replica` : '';
    assumptions.add(`a crashed primary of ${xml.id} keeps its promotion score${caveat}`);
    return;
  }
  assumptions.add(`the replicas of ${xml.id} keep their promotion scores`);
  const caveat = switchoverCaveat(agent.type, parameter);
  if (caveat) assumptions.add(`${xml.id} can fail over and back by itself${differs}${caveat}`);
}

export const hasScore = (primitive: Primitive, node: Node): boolean =>
  scoreOf(primitive, node, 'assigned').value !== undefined;

/** The primitives of a cluster by their configured id. Each operation of a transition looks one up. */
const indexes = new WeakMap<Cluster, ReadonlyMap<string | undefined, Primitive[]>>();

/** A renamed primitive is known by its clone and its agent. */
function instancesBefore(before: Cluster, primitive: Primitive): Primitive[] {
  const index = indexes.get(before) ?? groupBy(primitivesOf(before), ({ xml }) => xml.id);
  indexes.set(before, index);
  return (
    index.get(primitive.xml.id) ??
    primitivesOf(before).filter(
      (each) => cloneOf(each)?.id === cloneOf(primitive)?.id && each.agent.type === primitive.agent.type,
    )
  );
}

/**
 * An instance that starts gets the lowest positive score of its peers, and a new primary trades scores with the old one.
 * @param before the cluster before the events
 * @returns whether a score has changed
 */
export function updateScores(world: World, before: Cluster, { primitive, node, task }: Operation): boolean {
  if (!cloneOf(primitive)?.promotable || !ROLE_TASKS.includes(task)) return false;
  const peers = instancesBefore(before, primitive).flatMap((peer) =>
    peer.activeNodes.map((at) => ({ ...scoreOf(peer, at, 'current'), peer })),
  );
  const own = scoreOf(primitive, node, task === 'stop' || task === 'demote' ? 'current' : 'assigned');
  if (world.agents?.keepsScores && task !== 'start') return false;
  const isTransient = world.agents && world.simulated.attribute(world.stateOf(own.holder), own.name) !== undefined;
  if (isTransient && task !== 'start') return followRole(world, own, task, peers);
  if (task === 'stop' || task === 'demote') return false;
  if (task === 'start') {
    // It still aborts the transition.
    if (own.value === undefined && isTooLate(world, primitive, node)) return true;
    const scores = peers.flatMap(({ value }) => (value !== undefined && value > 0 ? value : []));
    const former = peers.find(({ holder, peer }) => holder.name === own.holder.name && peer.role !== Role.promoted);
    if (world.agents && own.value === undefined && former?.value !== undefined) {
      world.setAttribute(own.holder, own.name, String(former.value));
      return true;
    }
    // An agent that has given no running instance a score will not give this one a score either.
    if (own.value !== undefined || (scores.length === 0 && peers.some(({ holder }) => holder.online))) return false;
    world.setAttribute(own.holder, own.name, String(scores.length > 0 ? Math.min(...scores) : FIRST_SCORE));
    world.assumptions.add(`an instance of ${primitive.xml.id} that starts gets a positive promotion score`);
    return true;
  }
  const [old, second] = peers.filter(({ peer }) => peer.role === Role.promoted);
  if (second || old?.value === undefined || own.value === undefined || old.value <= own.value) return false;
  world.setAttribute(own.holder, own.name, String(old.value));
  // An event may have lowered the old primary's score, and the trade must not raise it again.
  const oldNode = primitive.cluster.nodesByName.get(old.holder.name.toLowerCase());
  const remaining = oldNode && scoreOf(old.peer, oldNode, 'current').value;
  if (!world.facts.off.has(old.holder.name) && (remaining ?? old.value) > own.value)
    world.setAttribute(old.holder, old.name, String(own.value));
  world.assumptions.add(`a new primary of ${primitive.xml.id} gets the promotion score of the old one`);
  return true;
}

/** While no instance is promoted, the first score to arrive decides which one will be. The others no longer matter. */
function isTooLate({ agents }: World, primitive: Primitive, node: Node): boolean {
  if (agents?.scoresFirst === undefined || agents.scoresFirst === node.name) return false;
  return !instancesBefore(primitive.cluster, primitive).some(({ role }) => role === Role.promoted);
}

/**
 * A stop deletes the score. A demoted instance gets that of the best replica, and a promoted one that of the old primary.
 * @returns whether the score has changed
 */
function followRole(
  world: World,
  { holder, name, value = 0 }: Score,
  task: string,
  peers: readonly (Score & { readonly peer: Primitive })[],
): boolean {
  if (task === 'stop') {
    world.deleteAttributes(holder, (each) => each === name);
    return true;
  }
  const promotes = task === 'promote';
  const best = Math.max(
    0,
    ...peers.map((each) => ((each.peer.role === Role.promoted) === promotes && each.value) || 0),
  );
  const next = promotes ? Math.max(value, best || 2 * value) : Math.min(value, best || value);
  if (next !== value) world.setAttribute(holder, name, String(next));
  return next !== value;
}
