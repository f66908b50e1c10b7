import { noticeTime } from '../../../cib/document/notices.js';
import { describeRefusal, REFUSAL_ATTRIBUTE, refusalValue } from '../../../cib/document/refusals.js';
import type { ResourceAction } from '../../clients/executor/executor.js';
import type { DcHost } from '../dc/host.js';
import type { Holder } from './holdings.js';

/** Put a refusal in the log, the event history and the status section. */
export function announceRefusal(
  { self, nodes, log, emit, time }: Pick<DcHost, 'self' | 'nodes' | 'log' | 'emit' | 'time'>,
  { action, resource, node: target = self.name }: ResourceAction,
  obstacles: readonly Holder[],
): void {
  const holders = obstacles.map(({ node }) => nodes.registry.byCibId(node)?.name ?? node);
  const refusal = { action, resource, target, holders };
  const value = refusalValue({ ...refusal, node: self.name, time: noticeTime(time() * 1000) });
  log('error', `Interlock refused the ${describeRefusal(refusal)}`, { kind: 'refusal', ...refusal });
  emit({ kind: 'attributes', updates: [{ node: self.name, name: REFUSAL_ATTRIBUTE, value }] });
}
