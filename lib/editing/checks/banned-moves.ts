/** Moves to a node that the resource cannot reach. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { adoptPartition } from '../../../cib/document/partition.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { movedResource } from '../../../cib/references/relocation.js';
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
    const [{ output: status }, { upgradeConfigured }, { schedule }] = await Promise.all([
      client.call({ operation: 'query', section: 'status' }),
      import('../../../cib/upgrade/configured.js'),
      import('../../scheduler/schedule.js'),
    ]);
    const whole = withStatus(edits.cib, status);
    adoptPartition(whole, edits.base);
    const options = { now: now.getTime(), noCounts: true, validateOnly: true };
    const after = schedule((await upgradeConfigured(whole)).root, options);
    return moves.flatMap((move) => bannedMoveFindings(after, move));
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

function bannedMoveFindings({ locations }: Cluster, { id }: Element): CheckFinding[] {
  const move = locations.find((each) => (each.constraint ?? each.id) === id);
  const node = move?.nodes.find(({ score }) => score > 0)?.node;
  // Rules may read attributes that a node gets only while it is online.
  if (!move || !node?.online) return [];
  const related = new Set<Resource>(within(move.resource));
  for (let outer = move.resource.parent; outer; outer = outer.parent) related.add(outer);
  const bans = locations.filter(
    ({ resource, role, nodes }) =>
      related.has(resource) &&
      (role === Role.unknown || role === move.role) &&
      nodes.some((each) => each.node === node && each.score <= -INFINITY_SCORE),
  );
  if (bans.length === 0) return [];
  const ids = [...new Set(bans.map((ban) => ban.constraint ?? ban.id))].join(', ');
  const text = `${move.resource.id} cannot move to ${node.name}, because it is banned from that node by ${ids}`;
  return [{ ...finding('move-banned', text), object: id, word: node.name }];
}
