import type { Element } from '../../../cib/xml/element.js';

/**
 * The cluster options that decide only when and how actions run. No finding about a resource, constraint or tag
 * depends on them, so an excerpt can check them without those.
 */
const RUN_TIME_OPTIONS: ReadonlySet<string | undefined> = new Set([
  'batch-limit',
  'cluster-delay',
  'cluster-ipc-limit',
  'cluster-recheck-interval',
  'concurrent-fencing',
  'dc-deadtime',
  'election-timeout',
  'fence-reaction',
  'fencing-loop-limit',
  'fencing-loop-period',
  'fencing-max-attempts',
  'fencing-race-delay',
  'fencing-reaction',
  'fencing-timeout',
  'join-finalization-timeout',
  'join-integration-timeout',
  'last-lrm-refresh',
  'load-threshold',
  'maintenance-mode',
  'migration-limit',
  'node-action-limit',
  'node-pending-timeout',
  'pe-error-series-max',
  'pe-input-series-max',
  'pe-warn-series-max',
  'priority-fencing-delay',
  'shutdown-escalation',
  'shutdown-lock',
  'shutdown-lock-limit',
  'start-failure-is-fatal',
  'start-interlock',
  'stonith-max-attempts',
  'stonith-timeout',
  'stop-all-resources',
  'transition-delay',
]);

/** A copy of `crm_config` without them. */
export function withoutRunTimeOptions(section: Element): Element {
  const copy = section.clone();
  for (const part of [...copy.walk()]) if (RUN_TIME_OPTIONS.has(part.get('name'))) part.remove();
  return copy;
}
