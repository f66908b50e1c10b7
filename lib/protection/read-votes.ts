/** Reads a cluster's votes from a snapshot or from the running membership engine. */

import type { Node } from '../../cib/cluster/model/node.js';
import { snapshotIn } from '../../cib/document/snapshot.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { VoteReader } from '../clients/membership/administration.js';
import { deviceAlgorithmOf, QUORUM_VOTES, type QuorumVotes, tieBreakersOf } from '../corosync/votes.js';
import { tryParseJson } from '../os/json.js';
import { fits } from '../shape/check.js';

export type Engine = Omit<VoteReader, 'links' | 'close'>;
export type Member = Pick<Node, 'id' | 'name'>;

/** The votes in a snapshot. */
export function savedVotes(cib: Element): QuorumVotes | undefined {
  const json = snapshotIn(cib)?.votes;
  if (json === undefined) return undefined;
  const votes = tryParseJson(json);
  if (fits(votes, QUORUM_VOTES)) return votes;
  throw new CibError('EINVAL', 'invalid votes in the snapshot: save it again with `crm snapshot`');
}

/**
 * Reads the current votes. Ignores the engine's quorate flag, which can be stale from a reload until the next
 * membership change.
 */
export async function quorumVotes(engine: Engine, nodes: readonly Member[]): Promise<QuorumVotes | undefined> {
  const own = await engine.votes(engine.self);
  if (!own) return undefined;
  const { members } = await engine.quorum();
  const option = async (name: string): Promise<string | undefined> => (await engine.get(`quorum.${name}`))?.value;
  const numbered = nodes.map(({ id, name }) => ({ id: Number(id), name }));
  const present = numbered.filter(({ id }) => members.includes(id)).map(({ name }) => name);
  const tieBreakers = own.flags.includes('AutoTieBreaker')
    ? tieBreakersOf(await option('auto_tie_breaker_node'), numbered)
    : undefined;
  const views = new Map<number, typeof own | undefined>();
  for (const id of members) views.set(id, await engine.votes(id));
  // A member's total includes the device only if the device votes for that member.
  const best = Math.max(own.total, ...[...views.values()].map((view) => view?.total ?? 0));
  return {
    nodes: nodes.map(({ id, name }) => {
      const { votes = 1, total = best } = views.get(Number(id)) ?? {};
      return { name, votes, ...(total < best && { lacksDeviceVote: true }) };
    }),
    expected: own.highestExpected,
    device: [...views.values()].reduce((rest, view) => rest - (view?.votes ?? 0), best),
    twoNode: own.flags.includes('2Node') && members.length <= 2,
    waitForAll: own.flags.includes('WaitForAll'),
    tieBreaker: tieBreakers?.find((name) => present.includes(name)),
    ...(tieBreakers && { tieBreakers }),
    ...((await option('device.model')) && { deviceAlgorithm: deviceAlgorithmOf(await option('device.net.algorithm')) }),
    ...(own.flags.includes('LastManStanding') && { lastManStanding: true }),
  };
}
