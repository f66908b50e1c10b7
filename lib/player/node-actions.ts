/** Simulates the fencing, unfencing and shutdown of nodes. */

import { UNFENCED } from '../../cib/cluster/attributes.js';
import type { Action } from '../../cib/cluster/model/action.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { isGuest } from '../../cib/cluster/model/relations.js';
import { hostOf } from '../../cib/cluster/placement/instances.js';
import { int } from '../../cib/number/int.js';
import { predictedRaceWait } from '../fencing/race.js';
import type { ActionResult } from '../simulation/execute.js';
import { crash } from './events.js';
import type { PlayedTransition } from './play.js';
import { recordStrays } from './strays.js';
import type { FencingAnswer, World } from './world.js';

/** Undefined unless the action asks the fencer to fence a node. */
function fencingOf(
  { controllers, works, infrastructure }: World,
  { task, pseudo, node, meta }: Action,
): FencingAnswer | undefined {
  if (task !== 'stonith' || pseudo || !node || meta.get('stonith_action') === 'on') return undefined;
  const answer = infrastructure.fencing(
    node.name,
    controllers.map(({ name }) => name),
    works,
  );
  const requested = int(meta.get('priority-fencing-delay'), 0);
  return { ...answer, delay: { min: answer.delay.min + requested, max: answer.delay.max + requested } };
}

function canUnfence({ infrastructure, works, assumptions }: World, { name }: Node): boolean {
  const devices = infrastructure.unfencingDevices(name);
  if (devices.length === 0) {
    assumptions.add(`${name} cannot be unfenced: no enabled device has it as a target and may run there`);
    return false;
  }
  const broken = devices.find((device) => !works(device, name));
  if (broken !== undefined) assumptions.add(`${name} cannot be unfenced while ${broken} does not work`);
  return broken === undefined;
}

export function isImpossibleFencing(world: World, action: Action): boolean {
  if (action.task === 'stonith' && action.node && action.meta.get('stonith_action') === 'on')
    return !canUnfence(world, action.node);
  const answer = action.task === 'stonith' && fencingOf(world, action);
  if (!answer) return false;
  const { effect, reason, assumption } = answer;
  if (assumption !== undefined) world.assumptions.add(assumption);
  if (reason !== undefined) world.fencingProblems.set(action.node?.name ?? '', reason);
  return effect === 'impossible' || (effect === 'fences' && world.isFencingPending);
}

export function performOnNode(world: World, node: Node, action: Action, played: PlayedTransition): ActionResult {
  played.changesNodes = true;
  const { isQuorate } = world.facts.quorum;
  const answer = fencingOf(world, action);
  // The last node that could use the device has gone down earlier in this transition.
  if (answer?.effect === 'impossible') return 'failed';
  if (answer?.isUnconfirmed) {
    world.fenced.add(node.name);
    world.endStrays(node);
    world.powerOff(node);
    world.updateQuorum();
    return 'failed';
  }
  changeNode(world, node, action, answer, played);
  // The loss of quorum aborts the transition.
  return isQuorate && !world.facts.quorum.isQuorate ? 'failed' : 'done';
}

/** The scheduler also fences a bundle's node, and a guest whose container has failed to start and so never ran. */
const countsAsFenced = (node: Node): boolean =>
  hostOf(node, 'current') === node && !(isGuest(node) && node.remote.activeNodes.length === 0);

function changeNode(
  world: World,
  node: Node,
  { task, meta }: Action,
  answer: FencingAnswer | undefined,
  played: PlayedTransition,
): void {
  if (meta.get('stonith_action') === 'on') {
    world.setAttribute(node, UNFENCED, String(world.simulated.now));
    for (const name of ['digests-all', 'digests-secure']) world.setAttribute(node, `#${name}`, meta.get(name) ?? '');
    return;
  }
  if (task === 'do_shutdown' && node.running.some(({ managed }) => !managed))
    world.assumptions.add(
      `the shutdown of ${node.name} ends its unmanaged resources; if only the cluster stops there, they keep running`,
    );
  if (answer?.effect !== 'nothing') {
    if (task === 'stonith' && countsAsFenced(node)) world.fenced.add(node.name);
    if (answer) {
      const hasPriority = int(meta.get('priority-fencing-delay'), 0) > 0;
      const { votes } = world.facts.quorum;
      const wait = node.online ? undefined : predictedRaceWait(played.cluster, votes, node, hasPriority);
      played.fencings.push({ target: node.name, ...(wait === undefined ? answer.delay : { min: wait, max: wait }) });
    }
    world.endStrays(node);
  } else if (!world.facts.off.has(node.name)) recordStrays(world, played.cluster, node);
  if (task === 'do_shutdown' && node.kind === 'cluster') world.shutDown(node);
  else world.confirmDown(node);
  // A lost node reports no failure of its connection. A new history entry would make it unclean again.
  const isMonitored = node.remote?.activeNodes.some(({ name }) => !world.facts.off.has(name));
  if (answer?.effect === 'fences' && node.remote && !node.remote.failed && isMonitored)
    crash(world, node.remote, false);
  // A guest is fenced by the stop of its container, and returns with the next start.
  if (node.kind === 'guest') world.powerOn(node);
}
