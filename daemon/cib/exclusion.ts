import { writeCompatibility } from '../../lib/clients/cib/compatibility.js';
import { speaks } from '../../lib/clients/membership/agreement.js';
import type { Membership } from '../../lib/clients/membership/membership.js';
import type { Agreement } from '../../lib/clients/membership/messages.js';
import type { Log } from '../../lib/os/logging/log.js';
import { FATAL } from '../../lib/os/processes/panic.js';
import { rangeText } from '../../lib/os/versions.js';

/**
 * Keeps incompatible nodes out of the cluster. The CIB daemon decides this for its whole node: until it has
 * synchronised with its peers, the node can write no status, and so runs no transition.
 */

/** Exits with a fatal status. The launcher then stops the other daemons and Corosync, so this node goes offline. */
export function standDown(problem: string, log: Log): never {
  log('crit', problem);
  writeCompatibility(process.env, { problems: [problem] });
  process.exit(FATAL);
}

export function enforcingAgreements(membership: Membership, log: Log): (agreement: Agreement) => void {
  /** Incompatibility messages by node id. Each is kept until the node rejoins with a compatible build. */
  const problems = new Map<number, string>();
  let current: number | undefined;
  return ({ version, members }) => {
    for (const member of members) {
      const { node } = member;
      problems.delete(node);
      if (speaks(member, version)) continue;
      const name = membership.view.members.find(({ id }) => id === node)?.name ?? node;
      const reason = `its protocol version is ${rangeText(member)}, the cluster's is ${version}`;
      const problem = `Node ${name} cannot join: ${reason}. Start it on the build that the other nodes run`;
      if (node === membership.self.id) standDown(problem, log);
      problems.set(node, problem);
      log('error', problem);
    }
    if (version !== current) log('info', `Cluster protocol version is ${version}`);
    current = version;
    writeCompatibility(process.env, { version, problems: [...problems.values()] });
  };
}
