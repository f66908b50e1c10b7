/** Reads the operations that a CIB or a patchset records. */

import { withoutInstance } from '../../cib/cluster/find.js';
import { effectiveExit, historyKey, isMaskedProbe } from '../../cib/cluster/history/operation.js';
import { callOf } from '../../cib/cluster/history/order.js';
import { type EntryRecord, readEntry, resultName } from '../../cib/cluster/history/record.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { repeated } from '../../cib/order/lists.js';
import { parsePath } from '../../cib/patch/path.js';
import type { Element } from '../../cib/xml/element.js';
import { printable } from '../os/logging/printable.js';
import type { ActionResult } from './outcome.js';

export interface OperationRecord extends ActionResult, Pick<EntryRecord, 'hasEnded' | 'found' | 'time'> {
  /** With the instance number of a unique clone. */
  readonly historyId: string;
  /** Identifies the request. All results of a recurring monitor share it. */
  readonly request: string;
  /** Identifies the result. */
  readonly key: string;
  /** The transition's number, and its DC. */
  readonly transition: string;
  /** Increases with each operation that the node begins. */
  readonly call: number;
  /** A probe has found that the resource cannot run on this node. That is normal for a node that need not run it. */
  readonly isMasked: boolean;
  /** It has ended during the change's soak. */
  readonly isInSoak?: boolean;
}

function recordOf(entry: Element, historyId: string, node: string): OperationRecord {
  const record = readEntry(entry);
  const exit = effectiveExit(record.exit);
  const request = `${node} ${historyKey(entry)} ${entry.get('transition-key') ?? ''}`;
  return {
    ...record,
    resource: withoutInstance(historyId),
    historyId,
    node,
    request,
    result: printable([resultName(record.status, exit), record.reason].filter(Boolean).join(': ')),
    key: `${request} ${record.status} ${exit}`,
    transition: `${record.transition}:${record.term}`,
    call: callOf(entry),
    isMasked: isMaskedProbe(entry),
  };
}

/** A transition takes a resource off one node before it starts or promotes it on another. */
const PHASES: Readonly<Record<string, number>> = { migrate_to: -3, migrate_from: -2, demote: -1, stop: -1 };

/** An order in which the operations can have run. The status has their times only in whole seconds. */
export const byOccurrence = (a: OperationRecord, b: OperationRecord): number =>
  a.time - b.time ||
  Number.parseInt(a.transition, 10) - Number.parseInt(b.transition, 10) ||
  (PHASES[a.action] ?? 0) - (PHASES[b.action] ?? 0) ||
  a.node.localeCompare(b.node) ||
  a.call - b.call;

export const resultOf = ({ resource, node, action, interval, took, failed, result }: ActionResult): ActionResult => ({
  resource,
  node,
  action,
  interval,
  took,
  failed,
  result,
});

/** @param node and `historyId` are those of the element's ancestors */
export function recordsIn(element: Element | undefined, node = '', historyId = ''): OperationRecord[] {
  if (!element || element.name === 'configuration' || element.name === 'transient_attributes') return [];
  const { name, id = '' } = element;
  if (name === 'lrm_rsc_op') return element.get('operation') === 'notify' ? [] : [recordOf(element, historyId, node)];
  const place = name === 'node_state' ? (element.get('uname') ?? id) : node;
  return element.elements().flatMap((child) => recordsIn(child, place, name === 'lrm_resource' ? id : historyId));
}

/** @param nameOf gives a node's name for its id */
export function recordsInPatch(patch: Element, nameOf: (id: string) => string): OperationRecord[] {
  return patch.elements('change').flatMap((change) => {
    const path = change.get('path') ?? '';
    if (!path.startsWith('/cib/status')) return [];
    const steps = parsePath(path);
    const idOf = (tag: string): string => steps.find(({ name }) => name === tag)?.id ?? '';
    return recordsIn(change, nameOf(idOf('node_state')), idOf('lrm_resource'));
  });
}

export const recordedFailures = ({ failedOperations }: Cluster): OperationRecord[] =>
  failedOperations
    .map((entry) => recordOf(entry, entry.get('rsc-id') ?? '', entry.get('uname') ?? ''))
    .filter(({ isMasked }) => !isMasked);

/** A resource whose monitor fails is restarted for ever, so the cluster never becomes idle. */
export const repeats = (failures: readonly OperationRecord[]): boolean =>
  repeated(failures.map(({ historyId, node, action }) => `${historyId} ${node} ${action}`)).length > 0;
