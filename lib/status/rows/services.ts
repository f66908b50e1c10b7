/** One row for each top-level resource. */
import { failureIndex } from '../../../cib/cluster/failcounts.js';
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isPrimitive, printableId, within } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { type Instance, instancesWithin } from '../../../cib/cluster/placement/instances.js';
import { governorsOf, promotedOf, serviceOf, wantedRole } from '../../../cib/cluster/placement/services.js';
import { isDisabled, targetRole } from '../../../cib/cluster/target-role.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { groupBy } from '../../../cib/order/lists.js';
import { MOVE_PREFIX } from '../../../cib/references/relocation.js';
import { hasReachedThreshold } from '../../scheduler/assignment/criteria.js';
import { dependencyGraph } from '../../scheduler/dependencies/dependencies.js';
import { relationsIn } from '../../scheduler/dependencies/relations.js';
import { type Row, SERVICE_STATES } from './columns.js';
import { type RowSelection, selects } from './selection.js';

type ServiceState = (typeof SERVICE_STATES)[number];

export const primitivesIn = (resources: readonly Resource[]): Primitive[] =>
  resources.flatMap((each) => [...within(each)]).filter(isPrimitive);

export const nodeNames = (instances: readonly Instance[]): string[] =>
  [...new Set(instances.map(({ node }) => node))].sort();

export function serviceState(primitives: readonly Primitive[]): ServiceState {
  const states = new Set(primitives.flatMap(instancesWithin).map(({ state }) => state));
  if (states.has('failed')) return 'failed';
  if (states.has('unreachable')) return 'unreachable';
  if (states.has('changing') || states.has('stopping')) return 'changing';
  const configured = primitives.filter((each) => !each.removed && serviceOf(each) !== undefined);
  const services = [...groupBy(configured, serviceOf).values()];
  const isIncomplete = services.some(lacksRole);
  if (states.size === 0) return isIncomplete ? 'down' : 'stopped';
  return isIncomplete || services.some(lacksBannedInstance) ? 'degraded' : 'running';
}

/** The nodes on which one of these has reached its migration-threshold. */
function thresholdNodes(primitives: readonly Primitive[]): string[] {
  const cluster = primitives[0]?.cluster;
  const failing = cluster?.nodes.filter((node) => failureIndex(cluster, node).exact.size > 0) ?? [];
  if (failing.length === 0) return [];
  // Anonymous instances share their fail counts.
  const distinct = [...new Map(primitives.map((each) => [printableId(each), each])).values()];
  return failing.filter((node) => distinct.some((each) => hasReachedThreshold(each, node))).map(({ name }) => name);
}

/** An instance that has found another node is not missing. @param copies as for `lacksRole` */
function lacksBannedInstance(copies: readonly Primitive[]): boolean {
  const missing = copies.filter((each) => each.activeNodes.length === 0 && wantedRole(each) !== Role.stopped);
  return thresholdNodes(missing).length > 0;
}

/** The holds `needs:ID` for a resource that is down: its mandatory dependencies that run nowhere. */
export function missingNeedsIn(cluster: Cluster): (id: string) => string[] {
  const relationsOf = relationsIn(dependencyGraph(cluster));
  const copies = groupBy(
    cluster.resources.flatMap((top) => [...within(top)]),
    ({ xml }) => xml.id,
  );
  const isActive = (id: string): boolean => (copies.get(id) ?? []).some((each) => instancesWithin(each).length > 0);
  return (id) => {
    const required = relationsOf(id).needs.filter(
      ({ mandatory, kind, role, dependentRole }) =>
        mandatory &&
        kind !== 'ticket' &&
        kind !== 'anti-colocation' &&
        role !== 'stop' &&
        role !== 'demote' &&
        dependentRole === undefined,
    );
    const satisfied = new Set(
      required.filter(({ anyOf, needs }) => anyOf && isActive(needs)).map(({ source }) => source),
    );
    const missing = required.filter(
      ({ needs, anyOf, source }) => !isActive(needs) && !(anyOf && satisfied.has(source)),
    );
    return [...new Set(missing.map(({ needs }) => `needs:${needs}`))];
  };
}

/** @param copies a primitive, or all its instances in a clone */
function lacksRole(copies: readonly Primitive[]): boolean {
  const [first] = copies;
  if (!first || first.cluster.options.stopAll) return false;
  const [instances, wanted] = [copies.flatMap(instancesWithin), wantedRole(first)];
  if (instances.length === 0) return wanted !== Role.stopped;
  return wanted === Role.promoted && promotedOf(instances).length === 0;
}

/** The resources whose constraints apply to some part of these. */
export const familyOf = (resources: readonly Resource[]): Resource[] => [
  ...new Set(resources.flatMap((each) => [...governorsOf(each), ...within(each)])),
];

const HOLDS: Readonly<Record<string, (primitive: Primitive) => boolean>> = {
  stop: (each) => targetRole(each) === Role.stopped,
  demote: (each) => isDisabled(each) && targetRole(each) === Role.unpromoted,
  maintenance: ({ maintenance }) => maintenance,
  blocked: ({ blocked }) => blocked,
  unmanaged: ({ managed, maintenance, blocked }) => !managed && !maintenance && !blocked,
};

/** @param resources one resource, or all its instances in a clone */
export function holdsOn(resources: readonly Resource[]): string[] {
  const family = familyOf(resources);
  const primitives = family.filter(isPrimitive).filter(({ removed }) => !removed);
  const holds = Object.entries(HOLDS).flatMap(([name, applies]) => {
    const held = primitives.filter(applies);
    return held.map((each) => (held.length === primitives.length ? name : `${name}:${printableId(each)}`));
  });
  if (resources[0]?.cluster.options.stopAll) holds.push('stop-all-resources');
  holds.push(...thresholdNodes(primitives).map((node) => `threshold:${node}`));
  for (const { locations, tickets } of family) {
    for (const { id, nodes, role } of locations)
      for (const { node, score } of nodes) {
        if (score <= -INFINITY_SCORE) holds.push(`${role === Role.promoted ? 'ban-promoted' : 'ban'}:${node.name}`);
        else if (score > 0 && id.startsWith(MOVE_PREFIX)) holds.push(`move:${node.name}`);
      }
    for (const { ticket } of tickets) if (!ticket.granted || ticket.standby) holds.push(`ticket:${ticket.id}`);
  }
  return [...new Set(holds)];
}

/** By state; then those with failures, and those with holds. */
function rankOf({ state, failures, holds }: Row<'services'>): number {
  const [at, firstHealthy] = [SERVICE_STATES.indexOf(state as ServiceState), SERVICE_STATES.indexOf('stopped')];
  if (at < firstHealthy) return at;
  return firstHealthy + (failures > 0 ? 0 : holds ? 1 : 2);
}

/** @param cluster with its constraints unpacked */
export function serviceRows(
  cluster: Cluster,
  selection: RowSelection,
  failures: readonly Row<'failures'>[],
): Row<'services'>[] {
  const failed = groupBy(failures, ({ resource }) => withoutInstance(resource));
  let missingNeeds: ((id: string) => string[]) | undefined;
  const rows = cluster.resources.flatMap((top): Row<'services'> | [] => {
    const [primitives, instances] = [primitivesIn([top]), instancesWithin(top)];
    const places = instances.flatMap(({ place, node }) => [place, cluster.nodesByName.get(node.toLowerCase())]);
    if (!selects(selection.resource, ...primitives) || !selects(selection.node, ...places)) return [];
    if (top.removed && instances.length === 0) return [];
    const ids = new Set(primitives.map(({ id }) => withoutInstance(id)));
    const [state, holds] = [serviceState(primitives), holdsOn([top])];
    if (state === 'down') {
      missingNeeds ??= missingNeedsIn(cluster);
      holds.unshift(...missingNeeds(top.id));
    }
    return {
      id: top.id,
      state,
      nodes: nodeNames(instances).join(',') || null,
      promoted: nodeNames(promotedOf(instances)).join(',') || null,
      failures: [...ids].flatMap((id) => failed.get(id) ?? []).length,
      holds: holds.join(',') || null,
    };
  });
  return rows.sort((a, b) => rankOf(a) - rankOf(b));
}
