/** What keeps a service from running where it could: settings, bans, failures and missing dependencies. */
import { failureIndex } from '../../cib/cluster/failcounts.js';
import type { Location } from '../../cib/cluster/model/constraint.js';
import { isPrimitive, printableId, within } from '../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { governorsOf, missingTickets } from '../../cib/cluster/placement/services.js';
import { secretFaults } from '../../cib/cluster/secret-faults.js';
import { isDisabled, targetRole } from '../../cib/cluster/target-role.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import { isRelocation, MOVE_PREFIX } from '../../cib/references/relocation.js';
import { hasReachedThreshold } from '../scheduler/assignment/criteria.js';
import { holdText, isBanKind, kindOfHold, type SettingHold } from './hold.js';

/** The resources whose constraints apply to some part of these. */
export const familyOf = (resources: readonly Resource[]): Resource[] => [
  ...new Set(resources.flatMap((each) => [...governorsOf(each), ...within(each)])),
];

/** The nodes on which one of these has reached its migration-threshold. */
export function thresholdNodes(primitives: readonly Primitive[]): string[] {
  const cluster = primitives[0]?.cluster;
  const failing = cluster?.nodes.filter((node) => failureIndex(cluster, node).exact.size > 0) ?? [];
  if (failing.length === 0) return [];
  // Anonymous instances share their fail counts.
  const distinct = [...new Map(primitives.map((each) => [printableId(each), each])).values()];
  return failing.filter((node) => distinct.some((each) => hasReachedThreshold(each, node))).map(({ name }) => name);
}

const nodesWithoutSecret = (family: readonly Resource[]): string[] =>
  (family[0] ? secretFaults(family[0].cluster) : [])
    .filter(({ resource }) => family.includes(resource))
    .map(({ node }) => node.name);

export interface Ban {
  readonly node: string;
  readonly location: Location;
  /** It forbids only the promotion. */
  readonly isOfPromotion: boolean;
  /** A location constraint of the configuration, unlike the result of `resource ban`. */
  readonly isRoutine: boolean;
}

const bansOf = (location: Location): Ban[] =>
  location.nodes
    .filter(({ score }) => score <= -INFINITY_SCORE)
    .map(({ node }) => ({
      node: node.name,
      location,
      isOfPromotion: location.role === Role.promoted,
      isRoutine: !isRelocation(location),
    }));

/** The bans that are in effect now. */
export const bansOn = (resources: readonly Resource[]): Ban[] =>
  familyOf(resources).flatMap(({ locations }) => locations.flatMap(bansOf));

const HOLDS: Readonly<Record<SettingHold, (primitive: Primitive) => boolean>> = {
  stop: (each) => targetRole(each) === Role.stopped,
  demote: (each) => isDisabled(each) && targetRole(each) === Role.unpromoted,
  maintenance: ({ maintenance }) => maintenance,
  blocked: ({ blocked }) => blocked,
  unmanaged: ({ managed, maintenance, blocked }) => !managed && !maintenance && !blocked,
};

function locationHolds(location: Location): string[] {
  const bans = bansOf(location).map(({ node, isOfPromotion }) =>
    holdText(isOfPromotion ? 'ban-promoted' : 'ban', node),
  );
  const targets = location.id.startsWith(MOVE_PREFIX) ? location.nodes.filter(({ score }) => score > 0) : [];
  return [...bans, ...targets.map(({ node }) => holdText('move', node.name))];
}

/**
 * @param resources one resource, or all its instances in a clone
 * @param needs those of its account
 */
export function holdsOn(resources: readonly Resource[], needs: readonly string[] = []): string[] {
  const family = familyOf(resources);
  const primitives = family.filter(isPrimitive).filter(({ removed }) => !removed);
  const holds = (Object.keys(HOLDS) as SettingHold[]).flatMap((kind) => {
    const held = primitives.filter(HOLDS[kind]);
    return held.map((each) => holdText(kind, held.length === primitives.length ? undefined : printableId(each)));
  });
  // An unmanaged container starts no member, even one that is managed by its own setting.
  const isUnmanaged = (each: Resource): boolean => !isPrimitive(each) && !each.managed && !each.maintenance;
  if (family.some(isUnmanaged) && primitives.every(({ managed }) => managed)) holds.push(holdText('unmanaged'));
  if (resources[0]?.cluster.options.stopAll) holds.push(holdText('stop-all-resources'));
  holds.push(...nodesWithoutSecret(family).map((node) => holdText('secret', node)));
  holds.push(...thresholdNodes(primitives).map((node) => holdText('threshold', node)));
  holds.push(...primitives.flatMap(({ lockNode }) => (lockNode ? holdText('lock', lockNode.name) : [])));
  for (const each of family) {
    holds.push(...each.locations.flatMap(locationHolds));
    holds.push(...missingTickets(each).map(({ ticket }) => holdText('ticket', ticket.id)));
  }
  return [...needs.map((id) => holdText('needs', id)), ...new Set(holds)];
}

/** Whether a healthy service has a hold that somebody should end. A routine ban is part of its design. */
export const awaitsRelease = (service: Resource, holds: readonly string[]): boolean =>
  holds.some((hold) => !isBanKind(kindOfHold(hold)) && kindOfHold(hold) !== 'needs') ||
  (holds.length > 0 && bansOn([service]).some(({ isRoutine }) => !isRoutine));
