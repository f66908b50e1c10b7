import { CibError } from '../../cib/result/error.js';
import { clusterNode } from '../os/cluster-node.js';

/** @throws CibError with `crm --host`, whose destination can be an alias for any node */
export function requireLocalNode(): void {
  if (clusterNode.remote) throw new CibError('EINVAL', 'Expected a node name: with --host, there is no local node');
}
