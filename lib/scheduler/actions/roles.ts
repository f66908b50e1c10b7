import { note } from '../../../cib/cluster/log.js';
import { OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { orderActions } from '../orderings/order.js';
import { resourceAction, startAction, stopAction } from './create.js';
import { fenceAction } from './fence.js';
import { findActionsOn } from './find.js';
import { isUnfenced, orderAfterUnfencing } from './unfence.js';

const { unknown, stopped, started, unpromoted, promoted } = Role;

/** The next intermediate role. Rows are current roles and columns target roles, from unknown to promoted. */
const NEXT: readonly (readonly Role[])[] = [
  [unknown, stopped, stopped, stopped, stopped],
  [stopped, stopped, started, unpromoted, unpromoted],
  [stopped, stopped, started, unpromoted, promoted],
  [stopped, stopped, stopped, unpromoted, promoted],
  [stopped, unpromoted, unpromoted, unpromoted, promoted],
];

type Step = (resource: Resource, node: Node | undefined, optional: boolean) => void;

const nextTo = (role: Role, goal: Role): Role => (NEXT[role] as readonly Role[])[goal] as Role;

/** The step between two adjacent roles; undefined if none is needed. */
function stepTo(role: Role, next: Role): Step | undefined {
  if (role === promoted) return next === promoted ? undefined : demote;
  if (next === promoted) return promote;
  if (role === stopped) return next === stopped ? undefined : start;
  if (next === stopped || (role === unpromoted && next === started)) return stop;
  return undefined;
}

/** Stops a resource on its current node, and restores its role on the assigned node. */
export function restart(
  resource: Resource,
  current: Node | undefined,
  needsStop: boolean,
  needsPromote: boolean,
): void {
  resource.restarting = true;
  let role: Role = resource.role;
  while (role !== stopped) {
    const next = nextTo(role, stopped);
    const step = stepTo(role, next);
    if (!step) break;
    step(resource, current, !needsStop);
    role = next;
  }
  while (resource.role <= resource.nextRole && role !== resource.role && !resource.blocked) {
    const next = nextTo(role, resource.role);
    const step = stepTo(role, next);
    if (!step) break;
    step(resource, resource.assigned, !(needsStop || (next === promoted && needsPromote)));
    role = next;
  }
  resource.restarting = false;
}

/** Schedules the actions that lead from the current role to the next role. */
export function scheduleRoleChange(resource: Resource): void {
  let role: Role = resource.role;
  while (role !== resource.nextRole) {
    const next = nextTo(role, resource.nextRole);
    const step = stepTo(role, next);
    if (!step) break;
    step(resource, resource.assigned, false);
    role = next;
  }
}

/** Whether this is the node where `multiple-active=stop_unexpected` keeps the resource. */
const isExpected = ({ stopUnexpected, restarting, nextRole, assigned }: Resource, node: Node | undefined): boolean =>
  stopUnexpected && restarting && nextRole > stopped && assigned !== undefined && assigned === node;

function stop(resource: Resource, _node: Node | undefined, optional: boolean): void {
  const { assigned, migrationTarget, restarting, stopUnexpected } = resource;
  let isOptional = optional;
  for (const node of resource.activeNodes) {
    if (isExpected(resource, node)) continue;
    if (migrationTarget) {
      if (node === migrationTarget && node === assigned) continue;
      isOptional = false;
    }
    const action = stopAction(resource, node, isOptional);
    if (!assigned) action.reason = 'node availability';
    else if (restarting && stopUnexpected) action.reason = 'being multiply active';
    if (!resource.managed) action.runnable = false;
    if (resource.requires === 'unfencing') stopBeforeUnfencing(resource, node, action);
  }
}

function stopBeforeUnfencing(resource: Resource, node: Node, action: ReturnType<typeof stopAction>): void {
  const { cluster, id } = resource;
  const unfence = fenceAction(node, cluster, { operation: 'on', optional: true });
  orderActions(action, unfence, OrderingFlag.thenImpliesFirst);
  if (!isUnfenced(node)) note(cluster, 'error', 'stop_resource', `Stopping ${id} until ${node.name} can be unfenced`);
}

function start(resource: Resource, node: Node | undefined, optional: boolean): void {
  const action = startAction(resource, node, true);
  if (node) orderAfterUnfencing(resource, node, action, OrderingFlag.firstImpliesThen);
  // An unmanaged resource's start is never in the graph. Pacemaker may still require it, and then waits for ever.
  const mayRun = action.runnable && (resource.managed || !resource.cluster.safeguards);
  if (mayRun && !optional) action.optional = false;
  if (isExpected(resource, node)) action.pseudo = true;
}

function promote(resource: Resource, node: Node | undefined, optional: boolean): void {
  if (findActionsOn(resource, 'start', node).every(({ runnable }) => runnable)) {
    const action = resourceAction(resource, 'promote', node, optional);
    if (isExpected(resource, node)) action.pseudo = true;
    return;
  }
  for (const action of findActionsOn(resource, 'promote', node)) action.runnable = false;
}

/** Demotes on every active node, since the resource may be multiply active. */
function demote(resource: Resource, _node: Node | undefined, optional: boolean): void {
  for (const node of resource.activeNodes) {
    if (!isExpected(resource, node)) resourceAction(resource, 'demote', node, optional);
  }
}
