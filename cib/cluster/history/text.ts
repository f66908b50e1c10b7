import { int } from '../../number/int.js';
import { EXIT } from '../../result/codes.js';
import { ctime } from '../../time/ctime.js';
import type { Element } from '../../xml/element.js';
import type { HistoryOperation } from './operation.js';

const TEXTS = new Map<number, string>(Object.values(EXIT).map(({ number, description }) => [number, description]));

export const exitText = (exit: number): string =>
  TEXTS.get(exit) ?? (exit > 128 ? 'Interrupted by signal' : 'Unknown exit status');

const EXECUTION: readonly string[] = [
  'Done',
  'Cancelled',
  'Timed out',
  'Unsupported',
  'Error',
  'Hard error',
  'Fatal error',
  'Not installed',
  'Internal communication failure',
  'Cannot execute now',
  'No fence device',
  'CIB secrets unavailable',
];

export const executionText = (status: number): string =>
  status === -1 ? 'Pending' : (EXECUTION[status] ?? 'Unrecognized status (bug?)');

export const resultText = ({ exit, exitReason }: Pick<HistoryOperation, 'exit' | 'exitReason'>): string =>
  exitReason === '' ? exitText(exit) : `${exitText(exit)}: ${exitReason}`;

/** When the result of an operation was first seen, for log lines. */
export function changeTime(operation: Element): string {
  const seconds = int(operation.get('last-rc-change'), undefined);
  if (seconds === undefined) return 'unknown_time';
  return ctime(seconds).replace(/^\S+ /, '');
}
