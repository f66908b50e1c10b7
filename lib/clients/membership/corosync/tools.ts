/** Reads the votes and timeouts with Corosync's tools, for a node whose libraries this process cannot load. */
import { CibError } from '../../../../cib/result/error.js';
import { parseLeniently } from '../../../corosync/document.js';
import { parseQuorumStatus } from '../../../corosync/tally.js';
import { totalVotes } from '../../../corosync/votes.js';
import { runOnNode } from '../../../os/processes/node-program.js';
import type { MapType, QuorumFlag, VoteReader } from '../administration.js';

const TIMEOUT_MS = 5000;
/** Not all of `totem`, which can hold the cluster's key. */
const PREFIXES = ['quorum.', 'totem.token', 'runtime.config.totem.', 'nodelist.'];

const outputOf = async (file: string, ...args: string[]): Promise<string> =>
  (await runOnNode(file, args, { env: {}, timeout: TIMEOUT_MS })).stdout;

/** @throws CibError `ENOTCONN` if Corosync does not run, or does not serve this user */
export async function readVotesWithTools(): Promise<VoteReader> {
  const [status, map] = await Promise.all([
    outputOf('corosync-quorumtool', '-p', '-s', '-i'),
    outputOf('corosync-cmapctl', ...PREFIXES),
  ]);
  const view = parseQuorumStatus(status, parseLeniently(undefined));
  if (!view) throw new CibError('ENOTCONN');
  const { self, members, expected, deviceVotes } = view;
  const flags = (/^Flags: +(.*)$/m.exec(status)?.[1]?.trim().split(' ') ?? []) as QuorumFlag[];
  const values = [...map.matchAll(/^(\S+) \((\w+)\) = (.*)$/gm)];
  return {
    self,
    quorum: async () => ({ members: members.map(({ id }) => id) }),
    async votes(node) {
      const member = members.find(({ id }) => id === node);
      const total = totalVotes(members) + (member?.hasDeviceVote ? deviceVotes : 0);
      return member && { votes: member.votes, highestExpected: expected, total, flags };
    },
    async get(key) {
      const [, , type, value] = values.find(([, name]) => name === key) ?? [];
      return value === undefined ? undefined : { type: type as MapType, value };
    },
    keys: async (prefix) => values.flatMap(([, name = '']) => (name.startsWith(prefix) ? [name] : [])).sort(),
    links: () => Promise.reject(new CibError('ENOTSUP', "cannot read Corosync's links with --host")),
    close() {},
  };
}
