/** Reads a CIB's operation history, as a fallback for logs that are missing or begin later. */

import { effectiveExit, isFailureEntry } from '../../../../cib/cluster/history/operation.js';
import { readEntry } from '../../../../cib/cluster/history/record.js';
import { historiesIn } from '../../../../cib/cluster/model/history.js';
import { isMember } from '../../../../cib/cluster/node-state.js';
import type { Element } from '../../../../cib/xml/element.js';
import type { Operation } from '../evidence.js';
import { timeText } from '../incident.js';
import { timeoutIn } from './timeout.js';

const ACTIVATING: ReadonlySet<string> = new Set(['start', 'promote', 'migrate_from']);

/** @param wasUp whether a node that the CIB has as down was up while the logs were written */
export function recordedOperations(cib: Element, wasUp: (node: string) => boolean): Operation[] {
  return [...(cib.child('status')?.elements('node_state') ?? [])].flatMap((state) => {
    const node = state.get('uname') ?? '';
    // Without fencing, the history of a lost node is never erased.
    if (state.has('in_ccm') && !isMember(state) && !wasUp(node)) return [];
    return historiesIn(state).flatMap((resource) =>
      resource.elements('lrm_rsc_op').flatMap((entry) => {
        const operation = operationOf(entry, resource.id ?? '', node);
        return operation && (operation.interval === 0 || isFailureEntry(entry)) ? operation : [];
      }),
    );
  });
}

export function operationOf(entry: Element, resource: string, node: string): Operation | undefined {
  const { task: action, interval, took, time, result, reason, ...record } = readEntry(entry);
  // The CIB records times in whole seconds. Round activating actions up and all others down, so that a stop sorts
  // before the start that follows it.
  const at = time + took + (ACTIVATING.has(action) ? 999 : 0);
  if (!record.hasEnded || Number.isNaN(new Date(at).getTime())) return undefined;
  return {
    kind: 'action',
    at,
    time: timeText(at),
    node,
    program: 'cib',
    isCoarse: true,
    resource,
    action,
    interval,
    target: node,
    transition: record.transition,
    coordinator: record.term,
    took: Math.max(took, timeoutIn(reason ?? '')),
    result,
    reason,
    // As in the event log, only a probe may find a resource degraded.
    failed: record.failed || (!record.found && record.exit !== effectiveExit(record.exit)),
  };
}
