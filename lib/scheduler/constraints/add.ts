import { configError } from '../../../cib/cluster/log.js';
import { OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Colocation, Location } from '../../../cib/cluster/model/constraint.js';
import type { Candidate, Probe } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { addTo, byDependent, byPrimary } from '../assignment/colocation/lists.js';
import { orderResourceActions } from '../orderings/order.js';

/** Registers a colocation, unless its score is 0. */
export function addColocation(
  fields: Partial<Colocation> & Pick<Colocation, 'id' | 'dependent' | 'primary' | 'score'>,
): void {
  if (fields.score === 0) return;
  const colocation: Colocation = {
    attribute: '#uname',
    dependentRole: Role.unknown,
    primaryRole: Role.unknown,
    influence: false,
    explicit: false,
    ...fields,
  };
  const { dependent, primary, score } = colocation;
  addTo(dependent.thisWithColocations, colocation, byPrimary);
  addTo(primary.withThisColocations, colocation, byDependent);
  dependent.cluster.colocations.push(colocation);
  if (score > -INFINITY_SCORE) return;
  orderAntiColocation(dependent, colocation.dependentRole, primary, colocation.primaryRole);
  orderAntiColocation(primary, colocation.primaryRole, dependent, colocation.dependentRole);
}

/** In an anti-colocation, one resource stops before the other starts on the same node. */
function orderAntiColocation(first: Resource, firstRole: Role, then: Resource, thenRole: Role): void {
  for (const firstTask of tasksLeavingRole(firstRole)) {
    for (const thenTask of tasksEnteringRole(thenRole)) {
      orderResourceActions(first, firstTask, then, thenTask, OrderingFlag.ifRequiredOnSameNode);
    }
  }
}

function tasksLeavingRole(role: Role): string[] {
  if (role === Role.promoted) return ['demote'];
  return role === Role.unpromoted ? ['stop', 'promote'] : ['stop'];
}

function tasksEnteringRole(role: Role): string[] {
  if (role === Role.promoted) return ['promote'];
  return role === Role.unpromoted ? ['start', 'demote'] : ['start'];
}

/** Registers a location constraint. */
export function addLocation(
  id: string,
  resource: Resource,
  nodes: Candidate[],
  role: Role = Role.unknown,
  discovery?: string,
  constraint?: string,
): Location {
  const { cluster } = resource;
  const location: Location = { id, constraint, resource, role, probe: probeMode(resource, discovery), nodes };
  if (location.probe === 'exclusive') resource.exclusiveProbes = true;
  cluster.locations.push(location);
  resource.locations.push(location);
  return location;
}

/** Reverses the locations once all are unpacked, to match the order of `pcmk__apply_locations`. */
export function reverseLocations(cluster: Cluster): void {
  for (const resource of new Set(cluster.locations.map((location) => location.resource))) resource.locations.reverse();
  cluster.locations.reverse();
}

function probeMode({ cluster }: Resource, discovery: string | undefined): Probe {
  const mode = discovery?.toLowerCase() ?? 'always';
  if (mode === 'always' || mode === 'never' || mode === 'exclusive') return mode;
  const text = `Invalid resource-discovery value ${discovery} in location constraint`;
  configError(cluster, 'pcmk__new_location', text, { code: 'setting-ignored', word: discovery });
  return 'always';
}
