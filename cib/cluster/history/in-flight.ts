/** The operations that are known to be running: those of a former DC, and those that the DC lists itself. */
import type { Element } from '../../xml/element.js';
import { findResource, withoutInstance } from '../find.js';
import type { Cluster, OperationInFlight } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { findNode } from '../nodes.js';
import { Execution, type HistoryOperation } from './operation.js';

/**
 * Attribute of a cluster node's `lrm`: the transition keys of the operations that its controller was executing when
 * it last joined a DC. A pending entry alone proves nothing, since the result from a remote node can be lost.
 */
export const IN_FLIGHT = 'in-flight';

/** Element of the status section, only in the scheduler's input: an action that the DC has sent. */
export const SENT_ACTION = 'in_flight';

/** Element of the status section, only in the scheduler's input: a former DC's actions leave this node no free slot. */
export const FULL_NODE = 'full_node';

/** The attributes of a `SENT_ACTION`. Nodes are named. */
export interface SentAction {
  /** The transition key. */
  readonly id: string;
  /** The task, or else `probe`, `fencing` or `unfencing`. */
  readonly operation: string;
  readonly node: string;
  readonly host: string;
  readonly resource?: string;
  /** For a post-notification, the task that it reports. */
  readonly reports?: string;
  /** Present if the host has no free slot. */
  readonly full?: 'true';
}

/** @returns the cluster node whose controller awaits the result of a pending entry; undefined if none does */
export function hostOfPending(cluster: Cluster, entry: Element): Node | undefined {
  const status = cluster.cib.child('status');
  const key = entry.get('transition-key');
  if (!status || !key || entry.get('op-status') !== String(Execution.pending)) return undefined;
  const lists = (state: Element): boolean => state.child('lrm')?.get(IN_FLIGHT)?.split(' ').includes(key) === true;
  const sent = status.child(SENT_ACTION, key);
  return findNode(cluster, sent ? sent.get('host') : status.elements('node_state').find(lists)?.get('uname'));
}

const KEEPS_STATE = new Set(['probe', 'monitor']);

/**
 * Records an entry as in flight if it is of a running operation that changes the resource's state.
 * @returns whether it is
 */
export function noteInFlight({ resource, node, xml, task }: HistoryOperation): boolean {
  const { cluster } = resource;
  const host = hostOfPending(cluster, xml);
  const key = xml.get('transition-key') ?? '';
  const sent = host && cluster.cib.child('status')?.child(SENT_ACTION, key);
  // The entry of a reload says `monitor` too.
  if (!host || KEEPS_STATE.has(sent?.get('operation') ?? '')) return false;
  const target = task === 'migrate_to' ? findNode(cluster, xml.get('migrate_target')) : undefined;
  const fillsHost = sent ? sent.has('full') : cluster.cib.child('status')?.child(FULL_NODE, host.name) !== undefined;
  cluster.inFlight.push({ key, resource, task, node, host, target, fillsHost, changesState: true });
  return true;
}

/** Adds the DC's other actions, such as probes, notifications and fencing. Called after the histories are unpacked. */
export function noteSentActions(cluster: Cluster, status: Element | undefined): void {
  const noted = new Set(cluster.inFlight.map(({ key }) => key));
  for (const sent of status?.elements(SENT_ACTION) ?? []) {
    const key = sent.id ?? '';
    const node = findNode(cluster, sent.get('node'));
    const host = findNode(cluster, sent.get('host'));
    if (!node || !host || noted.has(key)) continue;
    const name = withoutInstance(sent.get('resource') ?? '');
    const resource = findResource(cluster, name) ?? findResource(cluster, `${name}:0`);
    const task = sent.get('operation') ?? '';
    const reports = sent.get('reports');
    const fillsHost = sent.has('full');
    cluster.inFlight.push({ key, resource, task, node, host, reports, fillsHost, changesState: false });
  }
}

export const isFencing = ({ task }: OperationInFlight): boolean => task === 'fencing' || task === 'unfencing';

const isUp = ({ online, unclean }: Node): boolean => online && !unclean;

/** The operations whose results the cluster waits for. A fencing ends those of a lost node. */
export const awaitedOperations = ({ inFlight }: Cluster): OperationInFlight[] =>
  inFlight.filter((operation) => isFencing(operation) || (isUp(operation.node) && isUp(operation.host)));

/** E.g. `start of web on n1`. */
export function describeOperation(operation: OperationInFlight): string {
  const { task, resource, node } = operation;
  if (isFencing(operation)) return `${task} of ${node.name}`;
  return `${task} of ${resource?.id ?? 'a deleted resource'} on ${node.name}`;
}
