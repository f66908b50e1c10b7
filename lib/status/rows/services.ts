/** One row for each top-level resource. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { cloneOf, isPrimitive, within } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { type Instance, instancesWithin } from '../../../cib/cluster/placement/instances.js';
import { configuredIdOf, governorsOf, promotedOf, wantedRole } from '../../../cib/cluster/placement/services.js';
import { holdOn } from '../../../cib/cluster/waits/holds.js';
import { isRemovalHold } from '../../../cib/merge/holds.js';
import { groupBy } from '../../../cib/order/lists.js';
import { holdsInColumn, holdText } from '../../services/hold.js';
import { awaitsRelease, bansOn, holdsOn, thresholdNodes } from '../../services/holds.js';
import { type Needs, needsIn } from '../../services/needs.js';
import { activityOf, changesByService } from './activity.js';
import { type Row, SERVICE_STATES } from './columns.js';
import { type RowSelection, selects } from './selection.js';

export type ServiceState = (typeof SERVICE_STATES)[number];

export const primitivesIn = (resources: readonly Resource[]): Primitive[] =>
  resources.flatMap((each) => [...within(each)]).filter(isPrimitive);

export const nodeNames = (instances: readonly Instance[]): string[] =>
  [...new Set(instances.map(({ node }) => node))].sort();

/** Each configured primitive with its other instances in a clone. */
const copiesAmong = (primitives: readonly Primitive[]): Primitive[][] => [
  ...groupBy(primitives, (each) => (each.removed ? undefined : configuredIdOf(each))).values(),
];

export function serviceState(primitives: readonly Primitive[]): ServiceState {
  const states = new Set(primitives.flatMap(instancesWithin).map(({ state }) => state));
  if (states.has('failed')) return 'failed';
  if (states.has('unreachable')) return 'unreachable';
  if (states.has('changing') || states.has('stopping')) return 'changing';
  const services = copiesAmong(primitives);
  if (states.size === 0) return services.some(lacksInstance) ? 'down' : 'stopped';
  const isIncomplete = services.some((each) => lacksInstance(each) || lacksPrimary(each) || lacksBannedInstance(each));
  return isIncomplete ? 'degraded' : 'running';
}

/** What a restart holds is wanted, unlike what an operator has stopped. */
function roleWantedOf([first]: readonly Primitive[]): Role {
  if (!first || first.cluster.options.stopAll) return Role.stopped;
  const role = wantedRole(first);
  if (role !== Role.stopped) return role;
  const holds = governorsOf(first).flatMap((each) => holdOn(each) ?? []);
  return holds.length > 0 && !holds.some(isRemovalHold) ? Role.started : role;
}

/** @param copies a primitive, or all its instances in a clone */
const lacksInstance = (copies: readonly Primitive[]): boolean =>
  copies.flatMap(instancesWithin).length === 0 && roleWantedOf(copies) !== Role.stopped;

/** Whether it has no promoted instance, or fewer than `promoted-max` although more of its nodes could have one. */
function lacksPrimary(copies: readonly Primitive[]): boolean {
  const clone = copies[0] && cloneOf(copies[0]);
  if (!clone || roleWantedOf(copies) !== Role.promoted) return false;
  const instances = copies.flatMap(instancesWithin);
  const promoted = promotedOf(instances).length;
  if (promoted === 0 || promoted >= clone.promotedMax) return promoted === 0;
  const banned = new Set(bansOn(copies).map(({ node }) => node));
  return promoted < nodeNames(instances).filter((node) => !banned.has(node)).length;
}

/** An instance that has found another node is not missing. */
function lacksBannedInstance(copies: readonly Primitive[]): boolean {
  const missing = copies.filter((each) => each.activeNodes.length === 0 && wantedRole(each) !== Role.stopped);
  return thresholdNodes(missing).length > 0;
}

/**
 * A resource's state, and the holds `needs:ID` that explain it.
 * @param copies one resource, or all its instances in a clone
 */
export function conditionOf(copies: readonly Resource[], needs: Needs): { state: ServiceState; needs: string[] } {
  const primitives = primitivesIn(copies);
  const own = serviceState(primitives);
  const [first] = copies;
  if (!first || (own !== 'down' && own !== 'degraded' && own !== 'running')) return { state: own, needs: [] };
  const forPromotion = own === 'degraded' && copiesAmong(primitives).some(lacksPrimary);
  const missing = own === 'running' ? [] : needs.missing(first.xml.id ?? first.id, { forPromotion });
  const gaps = own === 'down' ? [] : needs.gaps(first);
  return {
    state: gaps.some(({ isByDesign }) => !isByDesign) ? 'degraded' : own,
    needs: [...new Set([...missing, ...gaps.map((gap) => gap.needs)])].map((id) => holdText('needs', id)),
  };
}

/** Whether each service runs as configured, or is stopped on purpose. */
export function areAllSettled(cluster: Cluster): boolean {
  const needs = needsIn(cluster);
  return cluster.resources.every((top) => isSettled(conditionOf([top], needs).state));
}

export const isSettled = (state: string): boolean => state === 'running' || state === 'stopped';

/** Trouble that nothing is repairing comes first. Among healthy services, those with failures and then with holds do. */
function rankOf(service: Resource, { state, failures, holds, activity }: Row<'services'>): number {
  const unsettled = SERVICE_STATES.indexOf('stopped');
  if (!isSettled(state)) return SERVICE_STATES.indexOf(state as ServiceState) + (activity === null ? 0 : unsettled);
  return 2 * unsettled + (failures > 0 ? 0 : awaitsRelease(service, holdsInColumn(holds)) ? 1 : 2);
}

/**
 * @param cluster with its constraints unpacked
 * @param scheduled the same CIB with its transition. Without it, no service has an activity
 */
export function serviceRows(
  cluster: Cluster,
  selection: RowSelection,
  failures: readonly Row<'failures'>[],
  scheduled?: Cluster,
): Row<'services'>[] {
  const failed = groupBy(failures, ({ resource }) => withoutInstance(resource));
  const needs = needsIn(cluster);
  const changes = scheduled && changesByService(scheduled);
  const ranked = cluster.resources.flatMap((top) => {
    const primitives = primitivesIn([top]);
    const instances = instancesWithin(top);
    const places = instances.flatMap(({ place, node }) => [place, cluster.nodesByName.get(node.toLowerCase())]);
    if (!selects(selection.resource, ...primitives) || !selects(selection.node, ...places)) return [];
    if (top.removed && instances.length === 0) return [];
    const ids = new Set(primitives.map(({ id }) => withoutInstance(id)));
    const ownFailures = [...ids].flatMap((id) => failed.get(id) ?? []);
    const { state, needs: missing } = conditionOf([top], needs);
    const row: Row<'services'> = {
      id: top.id,
      state,
      nodes: nodeNames(instances).join(',') || null,
      promoted: nodeNames(promotedOf(instances)).join(',') || null,
      failures: ownFailures.length,
      holds: [...missing, ...holdsOn([top])].join(',') || null,
      activity: changes && !isSettled(state) ? activityOf(primitives, changes.get(top.id) ?? [], ownFailures) : null,
    };
    return { row, rank: rankOf(top, row) };
  });
  return ranked.sort((a, b) => a.rank - b.rank).map(({ row }) => row);
}
