/** What keeps a service from running where it could: settings, bans, failures and missing dependencies. */
import { failureIndex } from '../../../cib/cluster/failcounts.js';
import { isPrimitive, printableId, within } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { governorsOf } from '../../../cib/cluster/placement/services.js';
import { isDisabled, targetRole } from '../../../cib/cluster/target-role.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { groupBy } from '../../../cib/order/lists.js';
import { isRelocation, MOVE_PREFIX } from '../../../cib/references/relocation.js';
import { hasReachedThreshold } from '../../scheduler/assignment/criteria.js';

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

export interface Ban {
  readonly node: string;
  /** It forbids only the promotion. */
  readonly isOfPromotion: boolean;
  /** A location constraint of the configuration, unlike the result of `resource ban`. */
  readonly isRoutine: boolean;
}

/** The bans that are in effect now. */
export const bansOn = (resources: readonly Resource[]): Ban[] =>
  familyOf(resources)
    .flatMap(({ locations }) => locations)
    .flatMap(({ id, nodes, role }) =>
      nodes
        .filter(({ score }) => score <= -INFINITY_SCORE)
        .map(({ node }) => ({
          node: node.name,
          isOfPromotion: role === Role.promoted,
          isRoutine: !isRelocation({ id }),
        })),
    );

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

const kindOf = (hold: string): string => hold.split(':')[0] as string;
const isBanHold = (hold: string): boolean => kindOf(hold).startsWith('ban');

/** Whether a healthy service has a hold that somebody should end. A routine ban is part of its design. */
export const isHeld = (service: Resource, holds: readonly string[]): boolean =>
  holds.some((hold) => !isBanHold(hold) && kindOf(hold) !== 'needs') ||
  (holds.length > 0 && bansOn([service]).some(({ isRoutine }) => !isRoutine));

const MAX_NAMED_BANS = 2;

/** For people: more bans than a few become `ban:21 nodes`. */
export const summarisedHolds = (holds: readonly string[]): string[] =>
  [...groupBy(holds, kindOf)].flatMap(([kind, all]) =>
    isBanHold(kind) && all.length > MAX_NAMED_BANS ? `${kind}:${all.length} nodes` : all,
  );
