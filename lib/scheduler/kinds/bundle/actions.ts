import { OrderingFlag } from '../../../../cib/cluster/model/action.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { instancesOf } from '../../../../cib/cluster/model/relations.js';
import type { Bundle, Replica, Resource } from '../../../../cib/cluster/model/resource.js';
import { INFINITY_SCORE } from '../../../../cib/number/score.js';
import { resourcePseudoAction } from '../../actions/create.js';
import { findActionsOn } from '../../actions/find.js';
import { createInstanceActions } from '../../actions/instances.js';
import { addOrdering, orderResourceActions } from '../../orderings/order.js';
import { type ActionMethods, kindOf } from '../kind.js';

export const actions: ActionMethods<Bundle> = {
  createActions(bundle) {
    for (const { ip, container, remote } of bundle.replicas) {
      for (const part of [ip, container, remote]) if (part) kindOf(part).createActions(part);
    }
    createInstanceActions(bundle, instancesOf(bundle));
    const { child } = bundle;
    if (!child) return;
    kindOf(child).createActions(child);
    if (!child.promotable) return;
    for (const [begin, end] of [
      ['promote', 'promoted'],
      ['demote', 'demoted'],
    ] as const) {
      resourcePseudoAction(bundle, begin, true, true);
      resourcePseudoAction(bundle, end, true, true).priority = INFINITY_SCORE;
    }
  },

  probe(bundle, node) {
    let anyCreated = false;
    for (const replica of bundle.replicas) if (probeReplica(bundle, replica, node)) anyCreated = true;
    return anyCreated;
  },
};

const probe = (resource: Resource, node: Node): boolean => kindOf(resource).probe(resource, node);

function probeReplica(bundle: Bundle, replica: Replica, node: Node): boolean {
  const { ip, child, container, remote } = replica;
  let anyCreated = ip !== undefined && probe(ip, node);
  if (child && node === replica.node && probe(child, node)) anyCreated = true;
  if (probe(container, node)) {
    anyCreated = true;
    // With one replica per host, a replica starts only after the others have been probed there.
    if (bundle.replicasPerHost === 1) {
      for (const other of bundle.replicas) {
        if (other === replica) continue;
        orderResourceActions(
          container,
          'monitor',
          other.container,
          'start',
          OrderingFlag.ordered | OrderingFlag.ifOnSameNode,
        );
      }
    }
  }
  if (remote && probe(remote, node)) {
    // The connection can be probed only once the container's host is known.
    const monitor = findActionsOn(remote, 'monitor', node).at(-1);
    if (monitor) {
      anyCreated = true;
      addOrdering(bundle.cluster, { resource: container, task: 'start' }, monitor, OrderingFlag.nestedRemoteProbe);
    }
  }
  return anyCreated;
}
