/** Moves to a node that the resource cannot reach. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Location } from '../../../cib/cluster/model/constraint.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { groupOf, topResource, withAncestors, within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { adoptPartition } from '../../../cib/document/partition.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { isBan, movedResource } from '../../../cib/references/relocation.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { sectionEntries } from '../../../cib/view/view.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { withStatus } from '../impact/edits.js';
import type { Edits } from '../workspace/merge.js';
import { type CheckFinding, finding } from './finding.js';

export async function bannedMoves(client: CibClient, edits: Edits, now: Date): Promise<CheckFinding[]> {
  const moves = newMoves(edits);
  if (moves.length === 0) return [];
  const find = async (): Promise<CheckFinding[]> => {
    const [{ output: status }, { upgradeConfigured }, { schedule }, { nodeObstacles }] = await Promise.all([
      client.call({ operation: 'query', section: 'status' }),
      import('../../../cib/upgrade/configured.js'),
      import('../../scheduler/schedule.js'),
      import('../../services/obstacles/views.js'),
    ]);
    const whole = withStatus(edits.cib, status);
    adoptPartition(whole, edits.base);
    const options = { now: now.getTime(), noCounts: true, validateOnly: true };
    const after = schedule((await upgradeConfigured(whole)).root, options);
    return moves.flatMap((move) => moveFindings(after, move, (node) => nodeObstacles(after, node)));
  };
  // The part of the CIB that an ACL user sees may not describe a cluster.
  return (await find().catch(ignoreCibError)) ?? [];
}

function newMoves({ base, cib }: Edits): Element[] {
  const movesIn = (root: Element): Element[] =>
    sectionEntries(root, 'constraints', 'rsc_location').filter((each) => movedResource(each) !== undefined);
  const earlier = movesIn(base);
  // The move of a renamed resource gets a new id, and is no new move.
  const known = new Set([...(base.child('configuration')?.child('resources')?.walk() ?? [])].map(({ id }) => id));
  return movesIn(cib).filter((move) => known.has(move.get('rsc')) && !earlier.some((each) => equal(each, move)));
}

/** The members that must move with a member: all before the first later one that is not critical, which stops. */
function boundMembers(moved: Resource): readonly Resource[] {
  const group = groupOf(moved);
  const members: readonly Resource[] = group?.colocated ? group.children : [];
  const own = members.indexOf(moved);
  const end = members.findIndex((member, at) => at > own && !member.critical);
  return end < 0 ? members : members.slice(0, end);
}

/** The bans of a resource in a role from a node, and those of the resources that it must run with. */
function bansOf(cluster: Cluster, moved: Resource, role: Role, node: Node, seen: Set<Resource>): Location[] {
  seen.add(moved);
  const related = new Set<Resource>([...within(moved), ...boundMembers(moved), ...withAncestors(moved)]);
  const applies = (each: Role): boolean => each === Role.unknown || each === role;
  const own = cluster.locations.filter(
    (ban) =>
      related.has(ban.resource) &&
      applies(ban.role) &&
      ban.nodes.some((each) => each.node === node && each.score <= -INFINITY_SCORE),
  );
  const partners = cluster.colocations
    .filter(({ dependent, dependentRole }) => related.has(dependent) && applies(dependentRole))
    .filter(({ score, attribute, primary }) => score >= INFINITY_SCORE && attribute === '#uname' && primary.managed);
  return [
    ...own,
    ...partners.flatMap(({ primary, primaryRole }) =>
      seen.has(primary) ? [] : bansOf(cluster, primary, primaryRole, node, seen),
    ),
  ];
}

function moveFindings(cluster: Cluster, { id }: Element, obstaclesOf: (node: Node) => string[]): CheckFinding[] {
  const move = cluster.locations.find((each) => (each.constraint ?? each.id) === id);
  const node = move?.nodes.find(({ score }) => score > 0)?.node;
  // Rules may read attributes that a node gets only while it is online.
  if (!move || !node?.online) return [];
  const start = `${move.resource.id} cannot move to ${node.name}`;
  const place = { object: id, word: node.name };
  const bans = bansOf(cluster, move.resource, move.role, node, new Set());
  const banned = bans[0]?.resource;
  if (!banned)
    return obstaclesOf(node).map((text) => ({
      ...finding('move-deferred', `${start} while that node is ${text}`),
      ...place,
    }));
  const isOwn = topResource(banned) === topResource(move.resource);
  const ids = [...new Set(bans.map((ban) => ban.constraint ?? ban.id))].join(', ');
  const text = `${start}, because it ${isOwn ? '' : `must run with ${banned.id}, which `}is banned from that node by ${ids}`;
  // The partner's own move, which a script may run next, clears such a ban.
  const isTemporary = !isOwn && bans.every((ban) => isBan({ id: ban.constraint ?? ban.id }));
  return [{ ...finding(isTemporary ? 'move-deferred' : 'move-banned', text), ...place }];
}
