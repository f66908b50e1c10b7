import { canFence } from '../../../cib/cluster/fence.js';
import { mayHaveMigratedAway } from '../../../cib/cluster/history/migration.js';
import { isActive } from '../../../cib/cluster/kinds/status.js';
import { note } from '../../../cib/cluster/log.js';
import { type Action, ActionFlag } from '../../../cib/cluster/model/action.js';
import type { NoQuorumPolicy } from '../../../cib/cluster/model/cluster.js';
import { isGuest } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import type { Element } from '../../../cib/xml/element.js';
import { scheduleFencing } from './fence.js';

const SOURCE = 'update_resource_action_runnable';

/** Updates a resource action's runnable flag from the state of its node and from quorum. */
export function updateRunnable(action: Action): void {
  const { node } = action;
  if ((action.flags & ActionFlag.pseudo) !== 0) return;
  if (!node) action.clear(ActionFlag.runnable);
  else if (!action.onDc && !node.online && !(isGuest(node) && !node.remoteReset)) onLostNode(action);
  else if (!action.onDc && node.pending) {
    action.clear(ActionFlag.runnable);
    note(clusterOf(action), 'warning', SOURCE, `Action ${action.key} on ${node.name} is unrunnable (node is pending)`);
  } else if (action.needs === 'nothing') {
    action.reason = undefined;
    // A guest is unreachable if its host is lost and cannot be fenced.
    action.runnable = !isGuest(node) || canFence(clusterOf(action), node);
  } else applyQuorumPolicy(action);
}

const clusterOf = ({ resource }: Action) => (resource as Resource).cluster;

function onLostNode(action: Action): void {
  const { node, resource } = action;
  if (!node || !resource) return;
  const { cluster } = resource;
  action.clear(ActionFlag.runnable);
  note(cluster, 'warning', SOURCE, `${action.key} on ${node.name} is unrunnable (node is offline)`);
  if (resource.managed && action.task === 'stop' && !node.unclean) scheduleFencing(node, cluster, 'stop is unrunnable');
}

function applyQuorumPolicy(action: Action): void {
  const resource = action.resource as Resource;
  switch (effectivePolicy(resource)) {
    case 'stop':
      action.clear(ActionFlag.runnable);
      action.reason = 'no quorum';
      break;
    case 'freeze':
      if (isActive(resource, true) && resource.nextRole <= resource.role && !mayRunElsewhere(resource)) break;
      action.clear(ActionFlag.runnable);
      action.reason = 'quorum freeze';
      break;
    default:
      action.add(ActionFlag.runnable);
  }
}

/** A resource that is only assumed active may run in the quorate partition. Pacemaker would start a second copy. */
const mayRunElsewhere = (resource: Resource): boolean => hasFailedProbe(resource) || mayHaveMigratedAway(resource);

function hasFailedProbe({ id, failed, activeNodes, cluster }: Resource): boolean {
  const isOwnProbe = (entry: Element): boolean =>
    entry.get('rsc-id') === id &&
    entry.get('operation') === 'monitor' &&
    entry.get('interval') === '0' &&
    activeNodes.some(({ name }) => name === entry.get('uname'));
  return failed && cluster.failedOperations.some(isOwnProbe);
}

function effectivePolicy(resource: Resource): NoQuorumPolicy {
  const { cluster } = resource;
  const { noQuorumPolicy } = cluster.options;
  if (cluster.quorate) return 'ignore';
  if (noQuorumPolicy !== 'demote') return noQuorumPolicy;
  if (resource.role !== Role.promoted && resource.role !== Role.unpromoted) return 'stop';
  if (resource.nextRole > Role.unpromoted) resource.nextRole = Role.unpromoted;
  return 'ignore';
}
