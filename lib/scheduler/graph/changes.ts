import { whereActive } from '../../../cib/cluster/kinds/status.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { NodeChange, ResourceChange, TransitionChange, Verb } from '../../../cib/cluster/model/graph.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isGuest } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { findActions } from '../actions/find.js';
import { kindOf } from '../kinds/kind.js';

/**
 * Lists the transition's changes: nodes, then resources, in the order of `pcmk__output_actions`.
 * As in Pacemaker, this assigns nodes to actions that have none, so it must run once, before `makeGraph`.
 */
export function listChanges(cluster: Cluster): TransitionChange[] {
  const changes: TransitionChange[] = [];
  for (let i = cluster.actions.length - 1; i >= 0; i--) {
    const change = nodeChange(cluster.actions[i] as Action);
    if (change) changes.push(change);
  }
  for (const top of cluster.resources) {
    for (const resource of kindOf(top).listed(top)) changes.push(...resourceChanges(resource));
  }
  return changes;
}

function nodeChange({ resource, optional, task, meta, node, reason }: Action): NodeChange | undefined {
  if (resource || optional || (task !== 'do_shutdown' && task !== 'stonith')) return undefined;
  const what = task === 'stonith' ? `Fence (${meta.get('stonith_action')})` : 'Shutdown';
  const guest = node && isGuest(node) ? ` (resource: ${node.remote.container.id})` : '';
  return { kind: 'node', task: what, node: node && `${node.name}${guest}`, reason };
}

/** The state and actions from which a resource's change is classified. */
interface Situation {
  readonly resource: Resource;
  readonly current: Node | undefined;
  readonly next: Node | undefined;
  readonly moving: boolean;
  readonly start: Action | undefined;
  readonly stop: Action | undefined;
  readonly promote: Action | undefined;
  readonly demote: Action | undefined;
}

function resourceChanges(resource: Resource): ResourceChange[] {
  const next = resource.assigned;
  let current: Node | undefined;
  if (resource.activeNodes.length > 0) {
    current = whereActive(resource).node;
    // A resource in recovery may have been found stopped.
    if (resource.role === Role.stopped) resource.role = Role.started;
  }
  if (!resource.managed || (!current && (!next || resource.removed))) return [];
  const situation = situationOf(resource, current, next);
  return resource.role === resource.nextRole ? changesInSameRole(situation) : changesToNewRole(situation);
}

function situationOf(resource: Resource, current: Node | undefined, next: Node | undefined): Situation {
  const start = firstAction(resource, 'start', next);
  let stop = firstAction(resource, 'stop', start?.runnable ? current : undefined);
  // It keeps running on the expected node, and stops on the others.
  if (!stop && resource.stopUnexpected) stop = firstAction(resource, 'stop', undefined);
  const moving = current !== undefined && next !== undefined && current !== next;
  const promote = firstAction(resource, 'promote', next);
  const demote = firstAction(resource, 'demote', next);
  return { resource, current, next, moving, start, stop, promote, demote };
}

const firstAction = (resource: Resource, task: string, node: Node | undefined): Action | undefined =>
  findActions(resource, task, node)[0];

/**
 * @param action determines whether the change is blocked
 * @param source supplies the reason
 */
function makeChange(
  change: Verb,
  { resource }: Situation,
  origin: Node | undefined,
  destination: Node | undefined,
  action: Action | undefined,
  source: Action | undefined = action,
): ResourceChange[] {
  if (!action || (!origin && !destination)) return [];
  const { id, role, nextRole } = resource;
  return [
    {
      kind: 'resource',
      change,
      resource: id,
      origin: origin?.name,
      destination: destination?.name,
      role,
      nextRole,
      reason: source?.reason,
      blocked: !action.runnable,
    },
  ];
}

function changesInSameRole(situation: Situation): ResourceChange[] {
  const { resource, current, next, moving, start, stop, promote, demote } = situation;
  if (!next) return [];
  const migration = firstAction(resource, 'migrate_from', next);
  if (migration?.runnable && current) return makeChange('Migrate', situation, current, next, start);
  if (resource.reload) return makeChange('Reload', situation, current, next, start);
  if (!start || start.optional || (start.onlyBegun && start.runnable)) {
    const isRepromoted = demote && promote && !demote.optional && !promote.optional;
    return isRepromoted ? makeChange('Re-promote', situation, current, next, promote, demote) : [];
  }
  if (!start.runnable) {
    return makeChange('Stop', situation, current, undefined, stop, stop?.reason === undefined ? start : stop);
  }
  if (moving) return makeChange(resource.failed ? 'Recover' : 'Move', situation, current, next, stop);
  if (resource.failed) return makeChange('Recover', situation, current, undefined, stop);
  return makeChange('Restart', situation, current, next, start);
}

function changesToNewRole(situation: Situation): ResourceChange[] {
  const { resource, current, next, moving, start, stop, promote, demote } = situation;
  const { role, nextRole } = resource;
  if (stop && (nextRole === Role.stopped || start?.runnable === false)) {
    return resource.activeNodes.flatMap((node) => {
      const stopOnNode = firstAction(resource, 'stop', node);
      return makeChange(
        'Stop',
        situation,
        node,
        undefined,
        stopOnNode,
        stopOnNode?.reason === undefined ? start : stopOnNode,
      );
    });
  }
  if (stop && resource.failed && resource.stopIfFailed)
    return makeChange('Recover', situation, current, next, stop, start);
  if (moving) return makeChange('Move', situation, current, next, stop);
  if (resource.reload) return makeChange('Reload', situation, current, next, start);
  if (stop && !stop.optional) return makeChange('Restart', situation, current, next, start);
  if (role === Role.promoted) return makeChange('Demote', situation, current, next, demote);
  if (nextRole === Role.promoted) return makeChange('Promote', situation, current, next, promote);
  if (role === Role.stopped && nextRole > Role.stopped) return makeChange('Start', situation, current, next, start);
  return [];
}
