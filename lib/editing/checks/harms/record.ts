/** What the status records about nodes and instances that the cluster cannot reach or stop. */
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { primitivesOf, printableId } from '../../../../cib/cluster/model/relations.js';
import { type Instance, instancesWithin } from '../../../../cib/cluster/placement/instances.js';
import { servesClients } from '../../../../cib/cluster/placement/services.js';
import { unpack } from '../../../../cib/cluster/unpack.js';
import type { Element } from '../../../../cib/xml/element.js';

/** Without fencing, the scheduler ignores what an absent node has recorded. */
export const recordOf = (cib: Element, now: number): Cluster =>
  unpack(cib, { now, noCounts: true, allHistories: true });

export const instancesOf = (cluster: Cluster): Instance[] =>
  primitivesOf(cluster).filter(servesClients).flatMap(instancesWithin);

/** The instances of an anonymous clone share it. */
export const idOf = ({ primitive }: Instance): string => printableId(primitive);

export const isSameRecord = (a: Instance, b: Instance): boolean => idOf(a) === idOf(b) && a.place.name === b.place.name;

/** Whether an offline node was stopped cleanly, and so is not lost. */
export function wasStopped({ kind, online, seen, expectedUp, remote }: Node): boolean {
  if (online || kind === 'cluster') return !online && seen && !expectedUp;
  const hasFailed = remote?.cluster.failedOperations.some((entry) => entry.get('rsc-id') === remote.id);
  return remote !== undefined && remote.activeNodes.length === 0 && !hasFailed;
}

/** A guest is down with its container. Without fencing, the operator has declared a lost node to be down. */
export function mayBeUp(node: Node, { options }: Cluster): boolean {
  if (node.kind === 'guest') return (node.remote?.container?.activeNodes.length ?? 0) > 0;
  return node.online || options.fencingEnabled || wasStopped(node);
}

/** In maintenance mode, a remote node stays online although the host of its connection is absent. */
export const isPresent = ({ online, remote }: Node): boolean =>
  online && !(remote?.activeNodes.length && !remote.activeNodes.some((host) => host.online));

/** The instances that may be active, and that the cluster cannot stop: on an absent node, or after a failure. */
export const strandedIn = (record: Cluster): Instance[] =>
  instancesOf(record).filter(({ place, primitive }) =>
    isPresent(place) ? place.unclean || (primitive.failed && primitive.blocked) : mayBeUp(place, record),
  );

/** The state of a node that has a stranded instance or would be fenced, and the safe way out. */
export function wayOutOf(node: Node, cause?: string, hasFailed = true): string {
  const state = (text: string): string => `which ${text}${cause === undefined ? '' : ` (${cause})`}`;
  const confirmation = `power it off and only then run \`stonith_admin --confirm ${node.name}\``;
  const host = node.online && !isPresent(node) ? node.remote?.activeNodes[0] : undefined;
  if (host) return `whose connection is on ${host.name}, ${wayOutOf(host, cause)}`;
  if (node.online && !hasFailed) return `${state('is online')}: manage the resource first`;
  if (node.online) return `${state('is online')}: repair what has failed there, and run \`crm resource cleanup\` first`;
  if (!wasStopped(node)) return `${state('is UNCLEAN')}: fence it, or ${confirmation}`;
  const start = node.kind === 'cluster' ? 'the cluster on it' : 'its connection';
  return `${state('was stopped cleanly')}: start ${start} first, or ${confirmation}`;
}
