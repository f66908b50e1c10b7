import { withoutInstance } from '../../../../cib/cluster/find.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { cloneOf } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { CibError } from '../../../../cib/result/error.js';
import type { ResourceRoute } from '../../../clients/controller/controller.js';
import { findRoute } from '../../../clients/controller/route.js';
import { OperationFailed } from '../operation.js';

/**
 * The route of controller requests for a node.
 * @throws OperationFailed for a remote node without a connection
 */
export function routeTo(node: Node): ResourceRoute {
  const route = findRoute(node);
  if (!route)
    throw new OperationFailed('ENXIO', `No cluster connection to Pacemaker Remote node ${node.name} detected`);
  return route;
}

/** The error handler of a connection to the controller or the attribute manager. */
export function unreachable(error: unknown): never {
  const text = 'Error connecting to the controller: Transport endpoint is not connected';
  throw error instanceof CibError ? new OperationFailed('ENOTCONN', text) : error;
}

/** The name by which the daemons know a resource. Instances of an anonymous clone have no number there. */
export function historyName(resource: Resource): string {
  const clone = cloneOf(resource);
  return resource.historyId ?? (clone && !clone.unique ? withoutInstance(resource.id) : resource.id);
}
