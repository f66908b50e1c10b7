import { historyKey } from '../../../cib/cluster/history/operation.js';
import { readEntry } from '../../../cib/cluster/history/record.js';
import { executionText, exitText } from '../../../cib/cluster/history/text.js';
import { operationName } from '../../../cib/cluster/operations/key.js';
import { int } from '../../../cib/number/int.js';
import { ctime } from '../../../cib/time/ctime.js';
import { formatInterval } from '../../../cib/time/interval.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseOperationKey } from '../operation-key.js';
import type { Show } from '../view.js';

/** Describes a failed operation, briefly or in detail. */
export function failureText(operation: Element, { failedDetail }: Show): string {
  return failedDetail ? technical(operation) : friendly(operation);
}

function friendly(operation: Element): string {
  const { resource, task, intervalMs } = parseOperationKey(historyKey(operation)) ?? {
    resource: 'unknown resource',
    task: 'unknown action',
    intervalMs: 0,
  };
  const { status, exit, result, reason, took } = readEntry(operation);
  const every = intervalMs === 0 ? '' : `${formatInterval(intervalMs)}-interval `;
  let text = `${resource} ${every}${operationName(task, intervalMs)} on ${operation.get('uname') || 'unknown node'}`;
  if (status > 0) text += ` could not be executed (${result}${reason ? `: ${reason}` : ''})`;
  else text += ` returned '${exitText(exit)}'${reason ? ` (${reason})` : ''}`;
  const changed = int(operation.get('last-rc-change'), undefined);
  if (changed !== undefined) text += ` at ${ctime(changed)}`;
  return took > 0 ? `${text} after ${formatInterval(took)}` : text;
}

function technical(operation: Element): string {
  const { exit, status } = readEntry(operation);
  const node = operation.get('uname') || 'unknown node';
  const call = operation.get('call-id') || 'unknown';
  let text = `${historyKey(operation) || 'unknown operation'} on ${node} '${exitText(exit)}' (${exit}): call=${call}, status='${executionText(Math.max(0, status))}'`;
  const add = (name: string, value: string | undefined, unit: string): void => {
    if (value) text += `, ${name}=${unit === "'" ? `'${value}'` : value + unit}`;
  };
  add('exitreason', operation.get('exit-reason'), "'");
  const changed = int(operation.get('last-rc-change'), undefined);
  if (changed !== undefined) add('last-rc-change', ctime(changed), "'");
  add('queued', operation.get('queue-time'), 'ms');
  add('exec', operation.get('exec-time'), 'ms');
  return text;
}
