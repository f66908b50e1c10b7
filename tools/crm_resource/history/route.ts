import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { cloneOf } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import type { ResourceRoute } from '../../../lib/clients/controller/controller.js';
import { findRoute } from '../../../lib/clients/controller/route.js';
import { Fault } from '../report.js';

/**
 * The route of controller requests for a node.
 * @throws Fault for a remote node without a connection
 */
export function routeTo(node: Node): ResourceRoute {
  const route = findRoute(node);
  if (!route) throw new Fault('NOSUCH', `No cluster connection to Pacemaker Remote node ${node.name} detected`);
  return route;
}

/** The name by which the daemons know a resource. Instances of an anonymous clone have no number there. */
export function historyName(resource: Resource): string {
  const clone = cloneOf(resource);
  return resource.historyId ?? (clone && !clone.unique ? withoutInstance(resource.id) : resource.id);
}
