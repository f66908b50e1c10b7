import { awaitedOperations, SENT_ACTION } from '../../../cib/cluster/history/in-flight.js';
import type { Cluster, OperationInFlight } from '../../../cib/cluster/model/cluster.js';
import { Element } from '../../../cib/xml/element.js';

/** As for the DC's own actions: both ends of a migration, or the host of a remote connection. */
function nodesOf({ task, node, host, target, resource }: OperationInFlight): string[] {
  const otherEnd = task === 'migrate_from' ? resource?.migrationSource : target;
  return otherEnd && node === host ? [node.name, otherEnd.name] : [host.name];
}

/** The running actions of former DCs, which the DC counts against its limits. */
export function inheritedXml(cluster: Cluster): Element[] {
  const status = cluster.cib.child('status');
  return awaitedOperations(cluster)
    .filter(({ key }) => !status?.child(SENT_ACTION, key))
    .map((each) => new Element('inherited', { operation: each.task, nodes: nodesOf(each).join(' ') }));
}
