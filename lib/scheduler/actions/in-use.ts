/** Decides which resources are in use by a dependant that the cluster will not stop. See docs/design/reprobes.md. */
import { epoch, recheckBy } from '../../../cib/cluster/context.js';
import { withoutInstance } from '../../../cib/cluster/find.js';
import { recordedUse } from '../../../cib/cluster/history/in-use.js';
import { isFailureEntry } from '../../../cib/cluster/history/operation.js';
import { callOf } from '../../../cib/cluster/history/order.js';
import { reprobeRecordOf } from '../../../cib/cluster/history/outdated.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { operationsOn } from '../../../cib/cluster/placement/instances.js';
import { missingTickets } from '../../../cib/cluster/placement/services.js';
import type { InUse, ReprobeRecord } from '../../../cib/document/reprobes.js';
import type { Element } from '../../../cib/xml/element.js';
import { findActions } from './find.js';

const idOf = ({ id }: Resource): string => withoutInstance(id);
const isManaged = ({ isConfiguredManaged, maintenance }: Resource): boolean => isConfiguredManaged && !maintenance;

const isPlanned = (resource: Resource, task: string, node: Node): boolean =>
  resource.managed && findActions(resource, task).some((action) => action.node === node && !action.optional);

/** It stays on the node, or starts there, without a stop that could come first. */
const keepsNode = (resource: Resource, node: Node): boolean =>
  resource.activeNodes.includes(node) ? !isPlanned(resource, 'stop', node) : isPlanned(resource, 'start', node);

/** A blocked resource on a remote or guest node also keeps the connection and the container on their hosts. */
const holdsUpShutdown = ({ shutdown, remote }: Node): boolean =>
  shutdown || [remote, remote?.container].some((each) => each?.activeNodes.some((host) => host.shutdown));

const failedStopOf = (resource: Resource, node: Node): Element | undefined =>
  operationsOn(resource, node).find((each) => isFailureEntry(each) && each.get('operation') === 'stop');

function canBeInUse(resource: Resource, node: Node): boolean {
  // A stop that this transition repeats has to get its call id first, or it would be repeated for ever.
  const needsCallId = !resource.blocked && failedStopOf(resource, node) && !recordedUse(resource, node)?.failedCall;
  return isManaged(resource) && resource.activeNodes.includes(node) && !needsCallId;
}

/** The entry of a resource that is no longer in use. It stays for a stop that is running, or that has failed. */
function afterUse(resource: Resource, node: Node): InUse | undefined {
  const { cluster, pendingAction } = resource;
  const recorded = recordedUse(resource, node);
  if (!recorded) return undefined;
  const failure = failedStopOf(resource, node);
  if (recorded.failedCall !== undefined) return recorded.failedCall === callOf(failure) ? recorded : undefined;
  if (pendingAction === 'stop') return recorded;
  // Only the next calculation sees the new entry, and repeats the stop.
  if (failure && resource.blocked) recheckBy(cluster, epoch(cluster) + 1);
  return failure && { ...recorded, failedCall: callOf(failure) };
}

/** @param order by resource, those that stop after it */
export function decideUses(cluster: Cluster, order: ReprobeRecord['order']): InUse[] {
  const recorded = new Set(reprobeRecordOf(cluster).inUse.map(({ resource }) => resource));
  if (order.size + recorded.size === 0) return [];
  const primitives = primitivesOf(cluster);
  // Another site may start what has lost its ticket, and a block would keep a node from shutting down.
  const lacksTicket = primitives.some((each) => each.activeNodes.length > 0 && missingTickets(each).length > 0);
  const dependants = primitives.filter((each) => order.has(idOf(each)));
  const uses = new Map<string, InUse>();
  // A node that has left keeps its history, and would be fenced for a failed stop that lacks its entry.
  for (const node of cluster.nodes) {
    const mayBlock = node.online && !node.unclean && !holdsUpShutdown(node) && !lacksTicket;
    const users = mayBlock ? dependants.filter((each) => keepsNode(each, node)) : [];
    const used = new Set(users.flatMap((each) => order.get(idOf(each)) ?? []));
    for (const primitive of primitives) {
      const resource = idOf(primitive);
      if (!used.has(resource) && !recorded.has(resource)) continue;
      const use = used.has(resource) && canBeInUse(primitive, node);
      const entry = use ? { resource, node: node.name } : afterUse(primitive, node);
      const key = `${resource} ${node.name}`;
      if (entry && (use || !uses.has(key))) uses.set(key, entry);
    }
  }
  return [...uses.values()];
}
