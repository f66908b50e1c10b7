/** Reads timeouts and votes from the running membership engine, which may differ from corosync.conf. */

import { DEVICE_SYNC } from '../../../cib/options/watchdog.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import type { VoteReader } from '../../clients/membership/administration.js';
import { totemSettings } from '../../corosync/totem-settings.js';
import { hasQuorum, type QuorumVotes } from '../../corosync/votes.js';
import { type Engine, type Member, quorumVotes } from '../../protection/read-votes.js';
import type { MembershipFacts, PeerLink } from '../facts.js';

const QDEVICE_TIMEOUT_MS = 10_000;

export async function membershipFacts(engine: Engine, nodes: readonly Member[]): Promise<MembershipFacts> {
  const number = async (key: string): Promise<number | undefined> => {
    const found = await engine.get(key);
    return found && Number(found.value);
  };
  const token = await number('runtime.config.totem.token');
  const consensus = await number('runtime.config.totem.consensus');
  if (!token || !consensus) throw new CibError('ENXIO', 'Corosync reports no token or consensus timeout');
  // The embedded engine lacks this key.
  const isCorosync = (await number('runtime.config.totem.token_retransmit')) !== undefined;
  const configured = (await number('totem.token')) || totemSettings(1).token;
  const tokenCoefficient = (token - configured) / Math.max(1, nodes.length - 2);
  const votes = await engine.votes(engine.self);
  const quorum = await quorumVotes(engine, nodes);
  const awaitsConsensus =
    isCorosync || votes?.flags.some((flag) => flag === 'AutoTieBreaker' || flag === 'LastManStanding');
  return {
    token,
    consensus,
    detection: awaitsConsensus
      ? token + consensus
      : totemSettings(nodes.length, { token: configured, tokenCoefficient }).silence,
    essential: quorum ? await essentialNodes(engine, nodes, quorum) : [],
    votes: quorum,
    twoNode: votes?.flags.includes('2Node') ?? false,
    hasSingleLink: isCorosync ? (await engine.keys('nodelist.node.0.ring')).length < 2 : undefined,
    qdevice: (await engine.get('quorum.device.model')) && {
      timeout: (await number('quorum.device.timeout')) ?? QDEVICE_TIMEOUT_MS,
      syncTimeout: (await number('quorum.device.sync_timeout')) ?? 1000 * DEVICE_SYNC,
      voting: votes?.device?.alive === true && votes.device.casts,
    },
  };
}

export async function disconnectedLinks(engine: VoteReader, nodes: readonly Member[]): Promise<PeerLink[]> {
  const found: PeerLink[] = [];
  for (const { id, name: peer } of nodes.filter(({ id }) => Number(id) !== engine.self)) {
    // The CIB can have a node that Corosync does not know.
    const links = (await engine.links(Number(id)).catch(ignoreCibError)) ?? [];
    for (const { number, connected, source, destination } of links)
      if (!connected) found.push({ peer, number, source, destination });
  }
  return found;
}

async function essentialNodes(engine: Engine, nodes: readonly Member[], votes: QuorumVotes): Promise<string[]> {
  const { members } = await engine.quorum();
  const names = nodes.filter(({ id }) => members.includes(Number(id))).map(({ name }) => name);
  return names.filter(
    (lost) =>
      !hasQuorum(
        votes,
        names.filter((name) => name !== lost),
      ),
  );
}
