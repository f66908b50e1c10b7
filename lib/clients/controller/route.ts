import { whereActive } from '../../../cib/cluster/kinds/status.js';
import { isRemote, type Node } from '../../../cib/cluster/model/node.js';
import type { ResourceRoute } from './controller.js';

/** The route of controller requests for a node; undefined for a remote node without a connection. */
export function findRoute(node: Node): ResourceRoute | undefined {
  const { name, remote } = node;
  if (!isRemote(node)) return { node: name };
  const host = remote && whereActive(remote).node;
  return host ? { node: host.name, remote: name } : undefined;
}
