/** Gives nodes the certificate for the quorum device. All nodes of a cluster share one. */

import type { NodeAccess } from '../../clients/node/access.js';
import { handleCertificate } from '../../clients/node/certificates.js';
import type { Step } from '../driver.js';
import { everywhere } from '../fanout.js';
import type { Hosts } from '../hosts.js';

/** @param exported the certificate export from a member; empty if the member has no certificate */
export async function installCertificate({ certificate }: Hosts, node: string, exported: string): Promise<void> {
  const [authority, bundle] = exported.split(',');
  await certificate(node, bundle ? 'initialize' : 'delete', authority);
  if (bundle) await certificate(node, 'import', bundle);
}

/**
 * Generates a key for the cluster, which the qnetd host signs.
 * @param local one of the nodes
 */
export function certificateStep(
  hosts: Hosts,
  local: NodeAccess,
  nodes: readonly string[],
  host: string,
  cluster: string,
): Step {
  const { certificate } = hosts;
  let former: string | undefined;
  return {
    name: 'qdevice',
    title: `Exchanging certificates with ${host}`,
    effect: 'none',
    async run() {
      const authority = await certificate(host, 'authority');
      // An interrupted exchange leaves a database without a certificate, and so nothing to restore.
      former = await handleCertificate(local, 'export').catch(() => undefined);
      await everywhere(nodes, (node) => certificate(node, 'initialize', authority));
      const request = await handleCertificate(local, 'request', '', cluster);
      const bundle = await handleCertificate(local, 'accept', await certificate(host, 'sign', request, cluster));
      await everywhere(nodes, (node) => certificate(node, 'import', bundle));
    },
    undo: () => everywhere(nodes, async (node) => former === undefined || installCertificate(hosts, node, former)),
  };
}
