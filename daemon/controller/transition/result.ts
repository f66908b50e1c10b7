import {
  Execution,
  Exit,
  effectiveExit,
  historyKey,
  intervalOf,
  isFailureEntry,
  isLastEntry,
} from '../../../cib/cluster/history/operation.js';
import { exitText } from '../../../cib/cluster/history/text.js';
import { int32 } from '../../../cib/number/int.js';
import type { Element } from '../../../cib/xml/element.js';
import type { AttributeUpdate } from '../../../lib/clients/attributes/attributes.js';
import type { TransitionExecution } from './execution.js';
import type { GraphAction } from './graph.js';
import { readKey } from './key.js';
import type { Transitions } from './transitions.js';

export interface ActionOf {
  readonly action: GraphAction;
  readonly execution: TransitionExecution;
}

/** The cancellation of a recurring operation: one that is running, or that the latest transition has planned. */
export function cancellationOf({ recent, latest }: Transitions, key: string, node: string): ActionOf | undefined {
  const all = recent.flatMap((execution) => {
    const action = execution.cancellation(key, node);
    return action ? [{ action, execution }] : [];
  });
  const running = all.find(({ action, execution }) => execution.isRunning(action.id));
  return running ?? all.find(({ execution }) => execution === latest);
}

/** The DC's interpretation of a history entry. */
export interface ResultVerdict {
  /** The action that this result completes. */
  readonly ends?: (ActionOf & { readonly succeeded: boolean }) | undefined;
  /** Why the transition is aborted. */
  readonly abort?: string | undefined;
  /** The failure to add to the fail count. */
  readonly failure?: Failure | undefined;
  /** For a result outside the current transition: its origin, for the log. */
  readonly source?: string | undefined;
  readonly exit: number;
  readonly expected: number;
}

export interface Failure {
  readonly resource: string;
  readonly task: string;
  /** Milliseconds. */
  readonly interval: number;
  /** With `on-fail=ignore`: its time is recorded, but the fail count stays. */
  readonly isIgnored: boolean;
}

/**
 * Interprets a result in the CIB (Pacemaker's process_graph_event). Undefined if the operation is pending, or has been
 * confirmed already.
 * @param term the term of this DC
 */
export function judgeResult(
  entry: Element,
  node: string,
  transitions: Transitions,
  term: string,
): ResultVerdict | undefined {
  const text = entry.get('transition-key');
  if (text === undefined || int32(entry.get('op-status'), Execution.error) === Execution.pending) return undefined;
  const key = readKey(text);
  const exit = effectiveExit(int32(entry.get('rc-code'), Exit.error));
  if (!key) return { abort: 'Bad event', exit, expected: exit, source: 'with an invalid transition key' };
  const { expected } = key;
  const foreign = (reason: string, source: string, always = false): ResultVerdict => {
    // A failure is written as two entries, and counts once.
    const failure = isLastEntry(entry) ? undefined : failureOf(entry, exit, expected, always);
    return { abort: reason, failure, exit, expected, source };
  };
  if (key.transition === -1) return foreign('Unexpected event', 'initiated outside of the cluster', true);
  if (key.term !== term) return foreign('Foreign event', 'initiated by a different DC');
  const execution = transitions.find(key.transition);
  const isRecurring = intervalOf(entry) > 0;
  // Only the current transition ignores a monitor that passes again: the abort for its failure is still to take effect.
  const isLaterResult = isRecurring && execution !== transitions.current && !execution?.isRunning(key.action);
  if (!execution || isLaterResult) {
    if (isRecurring) {
      if (int32(entry.get('op-status'), 0) !== Execution.cancelled)
        return foreign('Change in recurring result', 'arrived after initial scheduling');
      const cancellation = cancellationOf(transitions, historyKey(entry), node);
      return { ends: cancellation && { ...cancellation, succeeded: true }, exit, expected };
    }
    return transitions.latest?.graph.id === key.transition
      ? foreign('Inactive graph', 'arrived late')
      : foreign('Old event', 'arrived really late');
  }
  const action = execution.action(key.action);
  if (!action) return foreign('Unknown event', 'unknown');
  if (execution.isConfirmed(key.action)) {
    // Later results of a recurring operation carry its original transition key.
    const isNewFailure = isRecurring && exit !== expected && isFailureEntry(entry);
    return isNewFailure ? foreign('Change in recurring result', 'arrived after initial scheduling') : undefined;
  }
  // `on-fail=ignore` does not apply to probes: the rest of the transition relies on their expected results.
  const isProbe = action.task === 'monitor' && action.interval === 0;
  const isIgnored = !isProbe && action.parameters['CRM_meta_on_fail']?.toLowerCase() === 'ignore';
  const succeeded = exit === expected || isIgnored;
  const failure = failureOf(entry, exit, expected, false);
  return { ends: { action, execution, succeeded }, failure: failure && { ...failure, isIgnored }, exit, expected };
}

/** The failure to count, if any. A probe that finds a resource running does not count. */
function failureOf(entry: Element, exit: number, expected: number, always: boolean): Failure | undefined {
  // Failures in the history that a node rewrites at its join were already counted.
  if (exit === expected || entry.get('crm-debug-origin') === 'build_active_RAs') return undefined;
  const interval = intervalOf(entry);
  const task = entry.get('operation') ?? '';
  const suffix = `_${task}_${interval}`;
  const key = historyKey(entry);
  if (!key.endsWith(suffix)) return undefined;
  if (!always && interval === 0 && !/^(?:start|stop|promote|demote)$/.test(task)) return undefined;
  return { resource: key.slice(0, -suffix.length), task, interval, isIgnored: false };
}

/** The attribute updates for a failure. A failed start or stop may set the fail count to INFINITY. */
export function countFailure(
  { resource, task, interval, isIgnored }: Failure,
  node: string,
  now: number,
  offsets = { failedStartOffset: 'INFINITY', failedStopOffset: 'INFINITY' },
): AttributeUpdate[] {
  const suffix = `${resource}#${task}_${interval}`;
  const offset = { start: offsets.failedStartOffset, stop: offsets.failedStopOffset }[task];
  const value = offset === 'INFINITY' ? offset : 'value++';
  const count = { name: `fail-count-${suffix}`, value, node };
  return [...(isIgnored ? [] : [count]), { name: `last-failure-${suffix}`, value: String(now), node }];
}

/**
 * The log message for an overdue result.
 * @param delay `cluster-delay` in milliseconds
 */
export function describeOverdue({ task, node, timeout }: GraphAction, delay: number): string {
  const within = `${timeout + delay}ms (action timeout plus cluster-delay)`;
  return `Node ${node?.name} did not send ${task} result (via controller) within ${within}`;
}

/** The log message for a result. */
export function describeResult(entry: Element, node: string, { exit, expected, source }: ResultVerdict): string {
  const key = readKey(entry.get('transition-key') ?? '');
  const what = `Transition ${key?.transition} action ${key?.action} (${historyKey(entry)} on ${node})`;
  if (exit !== expected) return `${what}: expected '${exitText(expected)}' but got '${exitText(exit)}'`;
  return source === undefined ? `${what} confirmed: ${exitText(exit)}` : `${what}: ${source}`;
}
