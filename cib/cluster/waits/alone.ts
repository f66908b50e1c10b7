/** The way out for nodes that have started without their peers. */
import type { Cluster } from '../model/cluster.js';

/**
 * The CIB does not record `wait_for_all`. It is the usual reason why half of the nodes or more have no quorum.
 * @returns undefined if the cluster has quorum, or too few nodes for it
 */
export function unblockRemedy({ quorate, nodes }: Cluster, program: string): string | undefined {
  const members = nodes.filter(({ kind }) => kind === 'cluster');
  const missing = members.filter(({ online }) => !online).map(({ name }) => name);
  const hasEnough =
    members.length === 2 ? missing.length === 1 : missing.length > 0 && 2 * missing.length < members.length;
  if (quorate || !hasEnough) return undefined;
  const command = program === 'pcs' ? 'pcs quorum unblock' : 'crm cluster unblock';
  return `power ${missing.join(', ')} off and only then end the wait of wait_for_all: ${command}`;
}
