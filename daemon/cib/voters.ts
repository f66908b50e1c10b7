import type { Membership } from '../../lib/clients/membership/membership.js';

/** Each of these lets half of the nodes, or fewer, have quorum. */
const EXCEPTIONS = ['two_node', 'device.model', 'last_man_standing', 'auto_tie_breaker'];

/** @returns the ids of the configured nodes, if they are three or more and quorum needs a majority of them */
export async function majorityVoters(membership: Membership): Promise<number[] | undefined> {
  const nodes = await membership.nodes();
  const isPlain = async (key: string, plain: number): Promise<boolean> =>
    [undefined, String(plain)].includes(await membership.value(key));
  const checks = await Promise.all([
    ...EXCEPTIONS.map((name) => isPlain(`quorum.${name}`, 0)),
    isPlain('quorum.expected_votes', nodes.length),
    ...nodes.map((_, position) => isPlain(`nodelist.node.${position}.quorum_votes`, 1)),
  ]);
  return nodes.length > 2 && checks.every(Boolean) ? nodes.map(({ id }) => id) : undefined;
}
