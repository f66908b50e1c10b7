import { historyKey } from '../../../cib/cluster/history/operation.js';
import { executionText, exitText } from '../../../cib/cluster/history/text.js';
import { int } from '../../../cib/number/int.js';
import { formatDate } from '../../../cib/time/format.js';
import { localTime } from '../../../cib/time/local.js';
import type { Element } from '../../../cib/xml/element.js';
import { escapeText } from '../../../cib/xml/serialize.js';
import { nonNegativeInt } from '../text/failures.js';
import { element } from './make.js';

export function failureXml(operation: Element): Element {
  const rc = nonNegativeInt(operation.get('rc-code'));
  const changed = int(operation.get('last-rc-change'), 0);
  return element('failure', {
    [operation.has('operation_key') ? 'op_key' : 'id']: historyKey(operation),
    node: operation.get('uname'),
    exitstatus: exitText(rc),
    exitreason: escapeReason(operation.get('exit-reason') ?? 'none'),
    exitcode: rc,
    call: operation.get('call-id'),
    status: executionText(nonNegativeInt(operation.get('op-status'))),
    ...(changed > 0 && {
      'last-rc-change': formatDate(localTime(new Date(changed * 1000)), { zone: true }),
      queued: operation.get('queue-time'),
      exec: operation.get('exec-time'),
      interval: nonNegativeInt(operation.get('interval')),
      task: operation.get('operation'),
    }),
  });
}

/** Pacemaker escapes the exit reason twice. */
const escapeReason = (text: string): string =>
  /[<>&"\t\n\r]/.test(text) ? escapeText(text).replaceAll('"', '&quot;') : text;
