import type { Tally, VotingMember } from '../../corosync/tally.js';
import { tieBreakersOf } from '../../corosync/votes.js';
import type { Administration } from './administration.js';

/** The running votes of the local partition. Members are named by their ids. @throws CibError */
export async function readTally(engine: Administration): Promise<Tally | undefined> {
  const own = await engine.votes(engine.self);
  if (!own) return undefined;
  const members: VotingMember[] = [];
  for (const id of (await engine.quorum()).members) {
    const { votes = 0, device } = (await engine.votes(id)) ?? {};
    members.push({ id, name: String(id), votes, hasDeviceVote: device?.alive === true && device.casts });
  }
  const [preferred] = tieBreakersOf((await engine.get('quorum.auto_tie_breaker_node'))?.value, members);
  const hasTieBreaker = own.flags.includes('AutoTieBreaker');
  return {
    members,
    expected: own.highestExpected,
    deviceVotes: own.device?.votes ?? 0,
    isTwoNode: own.flags.includes('2Node') && !hasTieBreaker,
    tieBreaker: hasTieBreaker && preferred !== undefined ? Number(preferred) : undefined,
  };
}
