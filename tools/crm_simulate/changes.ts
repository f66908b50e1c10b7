import type { ResourceChange, TransitionChange } from '../../cib/cluster/model/graph.js';
import { roleName } from '../../cib/cluster/model/role.js';
import { Element } from '../../cib/xml/element.js';
import { showsRoles } from '../../lib/scheduler/graph/summary.js';

/** Renders the transition summary as XML elements. */
export function changeElements(changes: readonly TransitionChange[]): Element[] {
  return changes.flatMap((change) => {
    if (change.kind === 'resource') return [resourceElement(change)];
    const { task, node, reason } = change;
    return reason === undefined ? [] : [new Element('node_action', { task, node: node ?? '', reason })];
  });
}

function resourceElement(change: ResourceChange): Element {
  const element = new Element('rsc_action', { action: change.change.toLowerCase(), resource: change.resource });
  for (const [name, value] of placementAttributes(change)) if (value !== undefined) element.set(name, value);
  if (change.reason !== undefined) element.set('reason', change.reason);
  if (change.blocked) element.set('blocked', 'true');
  return element;
}

function placementAttributes(change: ResourceChange): [string, string | undefined][] {
  const { origin, destination, role, nextRole } = change;
  const roles = showsRoles(change);
  const roleAttributes: [string, string][] = roles ? [['role', roleName(role)]] : [];
  const nextRoleAttribute: [string, string] = ['next-role', roleName(nextRole)];
  if (origin === undefined)
    return roles ? [...roleAttributes, nextRoleAttribute, ['dest', destination]] : [['node', destination]];
  if (destination === undefined) return [...roleAttributes, ['node', origin]];
  if (role === nextRole) {
    if (origin === destination) return [...roleAttributes, ['source', origin]];
    return [['source', origin], ['dest', destination], ...roleAttributes];
  }
  const first: [string, string] = ['role', roleName(role)];
  if (origin === destination) return [first, nextRoleAttribute, ['source', origin]];
  return [first, ['source', origin], nextRoleAttribute, ['dest', destination]];
}
