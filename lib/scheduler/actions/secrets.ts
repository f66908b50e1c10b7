/** The actions on a node whose secret is missing. See docs/design/secrets.md. */
import { instancesLike } from '../../../cib/cluster/history/missing-secret.js';
import { PRECAUTION } from '../../../cib/cluster/history/operation.js';
import { parameters } from '../../../cib/cluster/meta.js';
import { OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { SECRET } from '../../../cib/options/secrets.js';
import { orderActions } from '../orderings/order.js';
import { separateAction } from './create.js';
import { findActions } from './find.js';

/** Runs after the resources have created their own actions. */
export function createPrecautions({ precautions }: Cluster): void {
  for (const { resource, node } of precautions) {
    if (!resource.managed) continue;
    const stop = separateAction(resource, 'stop', node);
    stop.setMeta(PRECAUTION, 'true');
    for (const instance of instancesLike(resource))
      for (const task of ['start', 'promote'])
        for (const action of findActions(instance, task)) orderActions(stop, action, OrderingFlag.ordered);
  }
}

export const usesSecret = (resource: Resource, node: Node | undefined): boolean =>
  isPrimitive(resource) && [...parameters(resource, node).values()].includes(SECRET);
