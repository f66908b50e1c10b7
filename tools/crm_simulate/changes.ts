import type { ResourceChange, TransitionChange } from '../../cib/cluster/model/graph.js';
import { roleName } from '../../cib/cluster/model/role.js';
import { Element } from '../../cib/xml/element.js';
import { showsRoles } from '../../lib/scheduler/graph/summary.js';

/** Changes as elements. */
export function changeElements(changes: readonly TransitionChange[]): Element[] {
  return changes.flatMap((change) => {
    if (change.kind === 'resource') return [resourceElement(change)];
    const { task, node, reason } = change;
    return reason === undefined ? [] : [new Element('node_action', { task, node: node ?? '', reason })];
  });
}

function resourceElement(change: ResourceChange): Element {
  const element = new Element('rsc_action', { action: change.change.toLowerCase(), resource: change.resource });
  for (const [name, value] of places(change)) if (value !== undefined) element.set(name, value);
  if (change.reason !== undefined) element.set('reason', change.reason);
  if (change.blocked) element.set('blocked', 'true');
  return element;
}

function places(change: ResourceChange): [string, string | undefined][] {
  const { origin, destination, role, nextRole } = change;
  const roles = showsRoles(change);
  const now: [string, string][] = roles ? [['role', roleName(role)]] : [];
  const then: [string, string] = ['next-role', roleName(nextRole)];
  if (origin === undefined) return roles ? [...now, then, ['dest', destination]] : [['node', destination]];
  if (destination === undefined) return [...now, ['node', origin]];
  if (role === nextRole) {
    if (origin === destination) return [...now, ['source', origin]];
    return [['source', origin], ['dest', destination], ...now];
  }
  const first: [string, string] = ['role', roleName(role)];
  if (origin === destination) return [first, then, ['source', origin]];
  return [first, ['source', origin], then, ['dest', destination]];
}
