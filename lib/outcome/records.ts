/** Reads the operations that a CIB or a patchset records. */

import { withoutInstance } from '../../cib/cluster/find.js';
import {
  Execution,
  effectiveExit,
  expectedExit,
  historyKey,
  intervalOf,
  isMaskedProbe,
  isProbeEntry,
  PROBE_RESULTS,
  type ProbedState,
} from '../../cib/cluster/history/operation.js';
import { executionText, exitText } from '../../cib/cluster/history/text.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { parsePath } from '../../cib/patch/path.js';
import type { Element } from '../../cib/xml/element.js';
import { transitionOf } from '../editing/live.js';
import { printable } from '../os/logging/printable.js';
import type { ActionResult } from './outcome.js';

export interface OperationRecord extends ActionResult {
  /** With the instance number of a unique clone. */
  readonly historyId: string;
  /** Identifies the request. All results of a recurring monitor share it. */
  readonly request: string;
  /** Identifies the result. */
  readonly key: string;
  /** The transition's number, and its DC. */
  readonly transition: string;
  readonly hasEnded: boolean;
  /** A probe has found that the resource cannot run on this node. That is normal for a node that need not run it. */
  readonly isMasked: boolean;
  /** What a probe has found, unless it has failed. */
  readonly found: ProbedState | undefined;
  /** Milliseconds since 1970. */
  readonly time: number;
}

export function recordOf(entry: Element, historyId: string, node: string): OperationRecord {
  const status = Number(entry.get('op-status'));
  const exit = effectiveExit(Number(entry.get('rc-code')));
  const isProbe = isProbeEntry(entry);
  const hasEnded = status !== Execution.pending && status !== Execution.cancelled;
  const isExpected = isProbe ? PROBE_RESULTS.has(exit) : exit === expectedExit(entry);
  const transitionKey = entry.get('transition-key') ?? '';
  const request = `${node} ${historyKey(entry)} ${transitionKey}`;
  const result = [status === Execution.done ? exitText(exit) : executionText(status), entry.get('exit-reason')];
  return {
    resource: withoutInstance(historyId),
    historyId,
    node,
    interval: intervalOf(entry),
    request,
    hasEnded,
    action: isProbe ? 'probe' : (entry.get('operation') ?? ''),
    took: Number(entry.get('exec-time')) || 0,
    failed: hasEnded && (status !== Execution.done || !isExpected),
    result: printable(result.filter(Boolean).join(': ')),
    key: `${request} ${status} ${exit}`,
    transition: transitionOf(entry),
    isMasked: isMaskedProbe(entry),
    found: isProbe && status === Execution.done ? PROBE_RESULTS.get(exit) : undefined,
    time: Number(entry.get('last-rc-change')) * 1000,
  };
}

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
