/** Changes that are valid, but that the present status turns against their author. */

import { FENCING_REQUESTED } from '../../../cib/cluster/fence.js';
import { LAST_FAILURE } from '../../../cib/cluster/history/operation.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { adoptPartition } from '../../../cib/document/partition.js';
import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { movedResource } from '../../../cib/references/relocation.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { sectionEntries } from '../../../cib/view/view.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import { type CibClient, liveSource } from '../../clients/cib/client.js';
import { findElements } from '../../clients/cib/find.js';
import { withStatus } from '../impact/edits.js';
import type { Edits } from '../workspace/merge.js';
import { type CheckFinding, finding } from './finding.js';

export async function consequenceFindings(client: CibClient, edits: Edits, now: Date): Promise<CheckFinding[]> {
  const { base, cib } = edits;
  const moves = newMoves(edits);
  const mayFence = liveSource(client) && base !== cib && (await hasCauseForFencing(client, edits));
  if ((!mayFence && moves.length === 0) || isSameConfiguration(base, cib)) return [];
  const find = async (): Promise<CheckFinding[]> => {
    const [{ output: status }, { upgradeConfigured }, { schedule }] = await Promise.all([
      client.call({ operation: 'query', section: 'status' }),
      import('../../../cib/upgrade/configured.js'),
      import('../../scheduler/schedule.js'),
    ]);
    const scheduled = async (configuration: Element): Promise<Cluster> => {
      const whole = withStatus(configuration, status);
      adoptPartition(whole, base);
      const options = { now: now.getTime(), noCounts: true, validateOnly: !mayFence };
      return schedule((await upgradeConfigured(whole)).root, options);
    };
    const after = await scheduled(cib);
    const fencings = mayFence ? await fencingFindings(after, () => scheduled(base)) : [];
    return [...fencings, ...moves.flatMap((move) => bannedMoveFindings(after, move))];
  };
  // The part of the CIB that an ACL user sees may not describe a cluster.
  return (await find().catch(ignoreCibError)) ?? [];
}

const STATE = '/cib/status/node_state';
const ABSENT = `${STATE}[@join!='member']`;
const OPERATION = 'lrm/lrm_resources/lrm_resource/lrm_rsc_op';

/** Under these, some setting can get a node fenced. */
const CAUSES = [
  `${STATE}[@remote_node]`,
  `${STATE}/${OPERATION}[@operation='stop' and @rc-code!='0']`,
  // The node is joining, or may have left a resource running.
  `${ABSENT}[@in_ccm!='false' and @in_ccm!='0']`,
  `${ABSENT}/${OPERATION}[@interval='0' and @operation!='stop' and not(@operation='monitor' and @rc-code='7')]`,
];
const FAILURE = `${STATE}/${OPERATION}[contains(@id,'${LAST_FAILURE}')]`;

/** Whether the scheduler may have a reason to fence a node that is not lost. Asking it costs more than the rest of a commit. */
async function hasCauseForFencing(client: CibClient, { base, cib }: Edits): Promise<boolean> {
  const namesFencing = ({ flat }: Element): boolean => flat.some((value) => /^(?:fence|suicide)$/i.test(value));
  // That is a policy for a lost ticket, a lost quorum or a failure.
  const hasPolicy = cib.child('configuration')?.some(namesFencing) === true;
  if (
    hasPolicy &&
    (!isTrue(base.get('have-quorum')) || sectionEntries(cib, 'constraints', 'rsc_ticket').some(namesFencing))
  )
    return true;
  const xpath = [...CAUSES, ...(hasPolicy ? [FAILURE] : [])].join(' | ');
  return ((await findElements(client, xpath, true).catch(ignoreCibError)) ?? []).length > 0;
}

async function fencingFindings(after: Cluster, scheduleBase: () => Promise<Cluster>): Promise<CheckFinding[]> {
  const fencings = after.changes.flatMap((change) =>
    change.kind === 'node' && /^Fence \((?!on\))/.test(change.task) && change.reason !== FENCING_REQUESTED
      ? change
      : [],
  );
  if (fencings.length === 0) return [];
  const before = await scheduleBase();
  return fencings.flatMap(({ node: name = '', reason }) => {
    const node = before.nodesByName.get(name.toLowerCase());
    if (!node || !isHealthy(node) || after.nodesByName.get(name.toLowerCase())?.remote?.removed) return [];
    const cause = reason === undefined ? '' : ` (${reason})`;
    const text = node.online
      ? `this would fence ${name}, which is online${cause}`
      : `this would fence ${name}, which was stopped cleanly${cause}: start the cluster on it first`;
    return { ...finding('fences-node', text), serious: true, word: name };
  });
}

/** A member, or a node that was stopped cleanly. A guest node is only restarted with its resource. */
const isHealthy = ({ kind, online, unclean, seen, expectedUp }: Node): boolean =>
  kind !== 'guest' && !unclean && (online || (kind === 'cluster' && seen && !expectedUp));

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
