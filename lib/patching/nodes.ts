/** Determines from the CIB which nodes can be patched, and whether one may be stopped. */

import { parameters } from '../../cib/cluster/meta.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { isRemoteNode } from '../../cib/cluster/model/relations.js';
import { hasJoined } from '../../cib/cluster/placement/instances.js';
import { settingsOf } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { nodesOf } from '../editing/edits.js';
import { membersOf } from '../protection/protection.js';
import type { Votes } from './cluster.js';
import { isDisabled } from './services.js';

export const onlineMembers = (cluster: Cluster): string[] =>
  membersOf(cluster).flatMap((node) => (hasJoined(node) ? node.name : []));

/** The host to log in to. */
export const addressOf = ({ name, remote }: Node): string =>
  (remote && parameters(remote, undefined).get('server')) || name;

/** The reason to skip a node, if any. */
export function exemption(node: Node, isLab: boolean): string | undefined {
  if (!node.remote) return undefined;
  if (!isRemoteNode(node)) return 'it is a guest node';
  if (isLab) return 'it is not a node of the lab';
  return isDisabled(node.remote) ? 'its connection is disabled' : undefined;
}

/** Names the cluster nodes, other than this one, that are not online. */
export function absentMembers(cluster: Cluster, node: Node): string | undefined {
  const names = membersOf(cluster).flatMap((member) => (member === node || hasJoined(member) ? [] : member.name));
  return names.length > 0 ? `all nodes must be online, and these are not: ${names.join(', ')}` : undefined;
}

/**
 * Why a node must not stop now, regardless of its resources.
 * @param essential the nodes without which there is no quorum
 */
export function obstacle(cluster: Cluster, node: Node, essential: readonly string[]): string | undefined {
  if (cluster.options.maintenanceMode) return 'the cluster is in maintenance mode';
  if (node.maintenance) return 'it is in maintenance mode';
  if (membersOf(cluster).every((member) => member === node)) return 'it is the only cluster node';
  return absentMembers(cluster, node) ?? lossOfQuorum(cluster, node.name, essential);
}

/**
 * Why a node must not leave, by the votes that it sees. One that is alone does leave: with `two_node` it has quorum in a
 * split too, and on its return to service it would fence the peer that runs the resources.
 */
export const obstacleInVotes = (cluster: Cluster, node: string, { present, essential }: Votes): string | undefined =>
  present.length > 1 ? lossOfQuorum(cluster, node, essential) : undefined;

function lossOfQuorum({ options, quorate }: Cluster, node: string, essential: readonly string[]): string | undefined {
  if (options.noQuorumPolicy === 'ignore') return undefined;
  return !quorate || essential.includes(node) ? 'the other nodes would not have quorum' : undefined;
}

/**
 * The value of a node attribute.
 * @param lifetime as `crm_attribute` names it
 */
export function attributeOf(
  cib: Element,
  node: string,
  name: string,
  lifetime: 'forever' | 'reboot',
): string | undefined {
  const isNode = (element: Element) => element.get('uname') === node;
  const owner =
    lifetime === 'forever'
      ? nodesOf(cib).find(isNode)
      : cib.child('status')?.elements('node_state').find(isNode)?.child('transient_attributes');
  return owner && settingsOf(owner, 'instance_attributes').usual(name);
}
