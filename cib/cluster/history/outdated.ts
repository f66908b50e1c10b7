/** The histories that may be outdated, because an operator could start, stop or promote their resources by hand. */
import { NO_REPROBES, type ReprobeRecord, reprobesIn } from '../../document/reprobes.js';
import type { Element } from '../../xml/element.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { printableId } from '../model/relations.js';
import type { Resource } from '../model/resource.js';
import { type HistoryOperation, intervalOf, isFailureEntry, PROBE_RESULTS } from './operation.js';
import { callOf } from './order.js';
import { readEntry } from './record.js';

interface Recorded {
  readonly record: ReprobeRecord;
  readonly resources: ReadonlySet<string | undefined>;
  readonly nodes: ReadonlySet<string | undefined>;
}

const known = new WeakMap<Cluster, Recorded>();

function recordedIn(cluster: Cluster): Recorded {
  let recorded = known.get(cluster);
  if (recorded) return recorded;
  const record = reprobesIn(cluster.cib.child('status')) ?? NO_REPROBES;
  recorded = {
    record,
    resources: new Set(record.unmanaged.flatMap(({ resource, node }) => (node ? [] : resource))),
    nodes: new Set(record.unmanaged.flatMap(({ resource, node }) => (resource ? [] : node))),
  };
  known.set(cluster, recorded);
  return recorded;
}

export const reprobeRecordOf = (cluster: Cluster): ReprobeRecord => recordedIn(cluster).record;

/** Fence devices and connections run inside our daemons, where no operator starts them. */
export const canChangeByHand = ({ removed, fenceDevice, isRemoteConnection }: Resource): boolean =>
  !removed && !fenceDevice && !isRemoteConnection;

/** Whether the DC has recorded the resource as unmanaged on that node, and it has not been probed there since. */
export function mayBeOutdated(resource: Resource, { name }: Node): boolean {
  const { record, resources, nodes } = recordedIn(resource.cluster);
  if (record === NO_REPROBES || !canChangeByHand(resource)) return false;
  const id = printableId(resource);
  return resources.has(id) || nodes.has(name) || record.due.get(id)?.includes(name) === true;
}

/** Whether a resource's entries on a node have a failure that no start, stop or change of role has followed. */
export function hasOpenFailure(entries: readonly Element[]): boolean {
  const failure = entries.find(isFailureEntry);
  if (!failure || readEntry(failure).found) return false;
  return !entries.some((entry) => intervalOf(entry) === 0 && callOf(entry) > callOf(failure));
}

/** Whether a monitor's unexpected result only shows the state in which an operator has left the resource. */
export const showsChangeByHand = ({ resource, node, xml, intervalMs, exit, expected }: HistoryOperation): boolean =>
  intervalMs > 0 &&
  exit !== expected &&
  PROBE_RESULTS.has(exit) &&
  mayBeOutdated(resource, node) &&
  hasOpenFailure(xml.parent?.elements('lrm_rsc_op') ?? []);
