import { configError } from '../../../cib/cluster/log.js';
import { forbidEverywhere } from '../../../cib/cluster/model/candidates.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Ticket, TicketConstraint } from '../../../cib/cluster/model/constraint.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import type { Cause } from '../../../cib/cluster/model/score-trace.js';
import { ticketNamed } from '../../../cib/cluster/tickets.js';
import type { Element } from '../../../cib/xml/element.js';
import { scheduleFencing } from '../actions/fence.js';
import { constrained, constraintRole, membersOf } from './lookup.js';
import { expandTags, setsOf } from './sets.js';

/** Unpacks an `rsc_ticket` for a resource or for resource sets. */
export function unpackTicketConstraint(cluster: Cluster, constraint: Element): void {
  const { id = '' } = constraint;
  const name = constraint.get('ticket');
  if (name === undefined) {
    configError(cluster, 'pcmk__unpack_rsc_ticket', `Ignoring constraint '${id}' without ticket`, {
      code: 'constraint-ignored',
    });
    return;
  }
  if (name === '') return;
  const ticket = ticketNamed(cluster, name);
  const expanded = expandTags(cluster, constraint, [{ attribute: 'rsc', moved: ['rsc-role', 'role'] }], false);
  if (!expanded) return;
  const policy = expanded.get('loss-policy');
  let any = false;
  for (const set of setsOf(cluster, expanded)) {
    any = true;
    if (!set || !unpackSet(cluster, set, ticket, policy)) return;
  }
  if (any) return;
  const rsc = constraint.get('rsc');
  const resource = constrained(cluster, rsc);
  if (resource) requireTicket(ticket, resource, id, constraint.get('rsc-role'), policy);
  else {
    const problem = rsc === undefined ? 'without resource' : `because resource '${rsc}' does not exist`;
    configError(cluster, 'unpack_simple_rsc_ticket', `Ignoring constraint '${id}' ${problem}`, {
      code: 'constraint-ignored',
      word: rsc,
    });
  }
}

function unpackSet(cluster: Cluster, set: Element, ticket: Ticket, policy: string | undefined): boolean {
  if (set.id === undefined) {
    configError(cluster, 'unpack_rsc_ticket_set', 'Ignoring <resource_set> without id', { code: 'constraint-ignored' });
    return false;
  }
  for (const id of membersOf(set)) {
    const resource = constrained(cluster, id);
    if (!resource) {
      configError(cluster, 'unpack_rsc_ticket_set', `${set.id}: No resource found for ${id}`, {
        code: 'constraint-ignored',
        word: id,
      });
      return false;
    }
    requireTicket(ticket, resource, set.id, set.get('role'), policy);
  }
  return true;
}

function requireTicket(
  ticket: Ticket,
  resource: Resource,
  id: string,
  roleText: string | undefined,
  policy: string | undefined,
): void {
  const role = constraintRole(resource.cluster, roleText);
  if (role === undefined) {
    const text = `Ignoring constraint ${id}: Invalid role '${roleText}'`;
    configError(resource.cluster, 'pcmk__parse_constraint_role', text, { code: 'constraint-ignored', word: roleText });
    return;
  }
  const lossPolicy = policyOf(ticket, resource, role, policy?.toLowerCase());
  const constraint: TicketConstraint = { id, ticket, resource, role, lossPolicy };
  resource.tickets.push(constraint);
  if (!ticket.granted || ticket.standby) withholdTicket(resource, constraint);
}

function policyOf(
  ticket: Ticket,
  { cluster }: Resource,
  role: Role,
  policy: string | undefined,
): TicketConstraint['lossPolicy'] {
  if (policy === 'fence' && !cluster.options.fencingEnabled) {
    const text = `Resetting 'loss-policy' for ticket '${ticket.id}' to 'stop' because fencing is not configured`;
    configError(cluster, 'rsc_ticket_new', text, { code: 'fencing-disabled', word: policy });
    return 'stop';
  }
  if (policy === 'fence' || policy === 'freeze' || policy === 'demote' || policy === 'stop') return policy;
  return role === Role.promoted ? 'demote' : 'stop';
}

/** For a revoked or standby ticket, bans its dependents and applies `loss-policy` to active ones. */
function withholdTicket(resource: Resource, constraint: TicketConstraint): void {
  const { ticket, role, lossPolicy } = constraint;
  if (resource.children.length > 0) {
    for (const child of resource.children) withholdTicket(child, constraint);
    return;
  }
  const cause: Cause = { source: 'ticket', id: constraint.id, other: ticket.id };
  if (!ticket.granted && resource.activeNodes.length > 0) loseTicket(resource, constraint, cause);
  else if (role !== Role.promoted || lossPolicy === 'stop') ban(resource, cause);
}

function ban(resource: Resource, cause: Cause): void {
  forbidEverywhere(resource, cause);
  resource.banned = resource.activeNodes.length > 0;
}

function loseTicket(resource: Resource, { role, lossPolicy }: TicketConstraint, cause: Cause): void {
  const { cluster } = resource;
  const applies = role === Role.unknown || role === resource.role;
  if (lossPolicy === 'stop') ban(resource, cause);
  // Promotion is ruled out later, when instances are chosen for it
  else if (lossPolicy === 'demote' && role !== Role.promoted) ban(resource, cause);
  else if (lossPolicy === 'fence' && applies) {
    ban(resource, cause);
    for (const node of resource.activeNodes) scheduleFencing(node, cluster, 'deadman ticket was lost');
  } else if (lossPolicy === 'freeze' && applies) {
    resource.managed = false;
    resource.blocked = true;
  }
}
