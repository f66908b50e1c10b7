/** Durations from a node's event log, which retains the operations that the CIB has overwritten. */
import { readEvents } from '../../os/logging/events.js';
import { FENCE_ACTION, type RecordedDuration } from '../facts.js';

const KEPT_PER_OPERATION = 5;

export function durationsIn(log: string): RecordedDuration[] {
  const recent = new Map<string, RecordedDuration[]>();
  const keep = (duration: RecordedDuration): void => {
    const key = `${duration.subject} ${duration.action} ${duration.intervalMs}`;
    if (duration.ms >= 0) recent.set(key, [...(recent.get(key) ?? []), duration].slice(-KEPT_PER_OPERATION));
  };
  const requested = new Map<string, number>();
  for (const event of readEvents(log)) {
    const at = Date.parse(event.time);
    if (event.kind === 'action' && !event.failed) {
      keep({
        subject: event.resource,
        action: event.action,
        intervalMs: event.interval,
        node: event.target,
        ms: event.took,
        at,
      });
    } else if (event.kind === 'fencing' && event.action !== 'on') {
      requested.set(event.target, at);
    } else if (event.kind === 'lost' || event.kind === 'left') {
      // The result of fencing a live node is delayed until its loss is detected.
      requested.delete(event.target);
    } else if (event.kind === 'fenced' && event.action !== 'on') {
      const began = requested.get(event.target);
      requested.delete(event.target);
      const isOwn = began !== undefined && event.origin === event.node && event.delegate !== 'a human';
      const ms = event.took ?? (isOwn ? at - began : undefined);
      if (ms === undefined || !event.succeeded) continue;
      keep({ subject: event.target, action: FENCE_ACTION, intervalMs: 0, node: event.node, ms, at });
    }
  }
  return [...recent.values()].flat();
}
