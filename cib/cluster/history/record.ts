/** Reads an `lrm_rsc_op` for reports. The scheduler validates and remaps entries instead, in `readOperation`. */
import { int } from '../../number/int.js';
import type { Element } from '../../xml/element.js';
import { operationName } from '../operations/key.js';
import {
  Execution,
  Exit,
  effectiveExit,
  expectedExit,
  intervalOf,
  PROBE_RESULTS,
  type ProbedState,
} from './operation.js';
import { executionText, exitText } from './text.js';

export interface EntryRecord {
  readonly task: string;
  /** The task, or `probe`. */
  readonly action: string;
  /** Milliseconds, as is `took`. */
  readonly interval: number;
  readonly took: number;
  /** Milliseconds since 1970; 0 if unknown. */
  readonly time: number;
  readonly status: number;
  readonly exit: number;
  /** It is neither pending nor cancelled. */
  readonly hasEnded: boolean;
  /** A probe that found a state has not failed, even if the DC expected another. */
  readonly failed: boolean;
  /** What a probe has found, unless it has failed. */
  readonly found: ProbedState | undefined;
  /** `OK`, `Timed out` and so on. */
  readonly result: string;
  readonly reason: string | undefined;
  readonly transition: number;
  /** The UUID of the DC's term. */
  readonly term: string | undefined;
}

export const exitOf = (entry: Element): number => int(entry.get('rc-code'), Exit.ok);

/** The exit status counts only if the agent ran to completion. */
export const resultName = (status: number, exit: number): string =>
  status === Execution.done ? exitText(exit) : executionText(status);

export function readEntry(entry: Element): EntryRecord {
  const task = entry.get('operation') ?? '';
  const interval = intervalOf(entry);
  const action = operationName(task, interval);
  const status = int(entry.get('op-status'), Execution.done);
  const exit = exitOf(entry);
  const hasEnded = status !== Execution.pending && status !== Execution.cancelled;
  const effective = status === Execution.done ? effectiveExit(exit) : Exit.unknown;
  const found = action === 'probe' ? PROBE_RESULTS.get(effective) : undefined;
  const isGood = action === 'probe' ? found !== undefined : effective === Math.max(Exit.ok, expectedExit(entry));
  const [, transition, , term] = entry.get('transition-key')?.split(':') ?? [];
  return {
    task,
    action,
    interval,
    took: int(entry.get('exec-time'), 0),
    time: 1000 * int(entry.get('last-rc-change'), 0),
    status,
    exit,
    hasEnded,
    failed: hasEnded && !isGood,
    found,
    result: resultName(status, exit),
    reason: entry.get('exit-reason') || undefined,
    transition: Number(transition),
    term,
  };
}
