import type { Section } from '../../../lib/corosync/document.js';
import { hasDevice } from '../../../lib/corosync/stack.js';
import { quorumOption } from '../../../lib/corosync/votes.js';
import { totalVotes } from '../../../lib/hosts/corosync/voters.js';
import { ifReachable, nodesWhere } from '../../../lib/hosts/fanout.js';
import type { HostEngine } from '../../../lib/hosts/hosts.js';
import { viewsOf } from '../../../lib/hosts/quorum.js';
import { setQuorumOptions } from '../corosync/edit.js';

export const allowsTie = (root: Section): boolean => totalVotes(root) % 2 === 0 && !hasDevice(root);
export const lacksTieBreaker = (root: Section): boolean => quorumOption(root, 'auto_tie_breaker') !== '1';

/**
 * Enables `auto_tie_breaker` for diskless SBD, where a tie would reset both partitions. Corosync reads the option only
 * at startup, so for a running cluster this only warns, and the operation's safety check decides.
 * @param root the planned corosync.conf, edited in place
 */
export async function breakTies(engine: HostEngine, root: Section, members: readonly string[]): Promise<void> {
  if (!allowsTie(root) || !lacksTieBreaker(root)) return;
  const isDiskless = async (node: string): Promise<boolean> =>
    (await ifReachable(engine.hosts.readSbd(node)))?.configured?.disks.length === 0;
  if ((await nodesWhere(members, isDiskless)).length === 0) return;
  if ((await viewsOf(engine, members)).size > 0)
    return engine.warn('Diskless SBD needs auto_tie_breaker here, which pcs enables only if the cluster is stopped');
  engine.warn('auto_tie_breaker quorum option will be enabled to make SBD fencing effective');
  setQuorumOptions(root, new Map([['auto_tie_breaker', '1']]));
}
