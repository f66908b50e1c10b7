/** Reads a CIB's operation history, as a fallback for logs that are missing or begin later. */

import { isFailureEntry, isProbeEntry, PROBE_RESULTS } from '../../../../cib/cluster/history/operation.js';
import { executionText, exitText } from '../../../../cib/cluster/history/text.js';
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
  const numberOf = (name: string): number => Number(entry.get(name) ?? 0);
  const action = entry.get('operation') ?? '';
  const interval = numberOf('interval');
  const exit = numberOf('rc-code');
  const status = numberOf('op-status');
  const took = numberOf('exec-time');
  // The CIB records times in whole seconds. Round activating actions up and all others down, so that a stop sorts
  // before the start that follows it.
  const at = 1000 * numberOf('last-rc-change') + took + (ACTIVATING.has(action) ? 999 : 0);
  if (status < 0 || Number.isNaN(new Date(at).getTime())) return undefined;
  const [, transition, expected = '0', coordinator] = entry.get('transition-key')?.split(':') ?? [];
  const isProbe = isProbeEntry(entry);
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
    transition: Number(transition),
    coordinator,
    took: Math.max(took, timeoutIn(entry.get('exit-reason') ?? '')),
    result: status === 0 ? exitText(exit) : executionText(status),
    reason: entry.get('exit-reason') || undefined,
    failed: status !== 0 || (isProbe ? !PROBE_RESULTS.has(exit) : exit !== Number(expected) || isFailureEntry(entry)),
  };
}
