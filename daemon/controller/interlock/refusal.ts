import { noticeTime } from '../../../cib/document/notices.js';
import { describeRefusal, REFUSAL_ATTRIBUTE, type Refusal, refusalValue } from '../../../cib/document/refusals.js';
import type { DcHost } from '../dc/host.js';

/** Put a refusal in the log, the event history and the status section. */
export function announceRefusal(
  { self, log, emit, time }: Pick<DcHost, 'self' | 'log' | 'emit' | 'time'>,
  refusal: Refusal,
): void {
  const value = refusalValue({ ...refusal, node: self.name, time: noticeTime(time() * 1000) });
  log('error', `Interlock refused the ${describeRefusal(refusal)}`, { kind: 'refusal', ...refusal });
  emit({ kind: 'attributes', updates: [{ node: self.name, name: REFUSAL_ATTRIBUTE, value }] });
}
