/** Reads timeouts and votes from the running membership engine, which may differ from corosync.conf. */
import type { Node } from '../../../cib/cluster/model/node.js';
import { DEVICE_SYNC } from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import type { Administration } from '../../../daemon/clients/membership/administration.js';
import { totemSettings } from '../../../daemon/membership/totem/settings.js';
import type { MembershipFacts } from '../facts.js';

const QDEVICE_TIMEOUT_MS = 10_000;

type Engine = Pick<Administration, 'self' | 'get' | 'keys' | 'votes' | 'quorum'>;
type Member = Pick<Node, 'id' | 'name'>;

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
  const awaitsConsensus =
    isCorosync || votes?.flags.some((flag) => flag === 'AutoTieBreaker' || flag === 'LastManStanding');
  return {
    token,
    consensus,
    detection: awaitsConsensus
      ? token + consensus
      : totemSettings(nodes.length, { token: configured, tokenCoefficient }).silence,
    essential: await essentialNodes(engine, nodes),
    twoNode: votes?.flags.includes('2Node') ?? false,
    hasSingleLink: isCorosync ? (await engine.keys('nodelist.node.0.ring')).length < 2 : undefined,
    qdevice: (await engine.get('quorum.device.model')) && {
      timeout: (await number('quorum.device.timeout')) ?? QDEVICE_TIMEOUT_MS,
      syncTimeout: (await number('quorum.device.sync_timeout')) ?? 1000 * DEVICE_SYNC,
      voting: votes?.device?.alive === true && votes.device.casts,
    },
  };
}

export async function essentialNodes(engine: Engine, nodes: readonly Member[]): Promise<string[]> {
  const { members } = await engine.quorum();
  const setting = (await engine.get('quorum.auto_tie_breaker_node'))?.value ?? 'lowest';
  const ids = nodes.map(({ id }) => Number(id));
  const listed = setting
    .split(/\s+/)
    .map(Number)
    .find((id) => members.includes(id));
  const tieBreaker = listed ?? (setting === 'highest' ? Math.max(...ids) : Math.min(...ids));
  const essential: string[] = [];
  for (const { id, name } of nodes.filter((node) => members.includes(Number(node.id)))) {
    const votes = await engine.votes(Number(id));
    if (!votes) continue;
    const left = votes.total - votes.votes;
    const isTie = votes.flags.includes('AutoTieBreaker') && 2 * left === votes.highestExpected;
    const winsTie = isTie && tieBreaker !== Number(id) && members.includes(tieBreaker);
    // After a reload, `votes.quorum` may be stale until the next membership change.
    const quorum = votes.flags.includes('2Node') && members.length <= 2 ? 1 : Math.floor(votes.highestExpected / 2) + 1;
    if (left < quorum && !winsTie) essential.push(name);
  }
  return essential;
}
