/** Compares operation timeouts with recorded durations. */

import { parameters } from '../../../cib/cluster/meta.js';
import { bundleOf, cloneOf, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { findConfig } from '../../../cib/cluster/operations/config.js';
import { operationTimeoutMs } from '../../../cib/cluster/operations/timeout.js';
import { toleranceText, toleratingMonitors } from '../../../cib/cluster/operations/tolerance.js';
import { crm, setParameter } from '../../protection/fixes.js';
import { finding, type HealthFinding } from '../codes.js';
import { FENCE_ACTION, type RecordedDuration } from '../facts.js';
import { configuredId, guestContainerOf, type Survey } from '../survey.js';

/** An operation is reported if it takes at least this fraction of its timeout. */
const WARNING_RATIO = 0.75;

export function* checkOperations({ cluster, durations }: Survey): Iterable<HealthFinding> {
  for (const primitive of primitivesOf(cluster)) {
    if (primitive.removed) continue;
    const resource = configuredId(primitive);
    for (const each of toleratingMonitors(primitive))
      yield finding('monitor-tolerance', toleranceText(resource, each), { resource });
    const slowest = new Map<string, RecordedDuration>();
    for (const each of durations.of(primitive.id)) {
      const key = `${each.action} ${each.intervalMs}`;
      if (each.action !== FENCE_ACTION && each.ms > (slowest.get(key)?.ms ?? 0)) slowest.set(key, each);
    }
    for (const each of slowest.values()) yield* checkOperation(primitive, each);
  }
}

function* checkOperation(primitive: Primitive, recorded: RecordedDuration): Iterable<HealthFinding> {
  const { action, intervalMs, node, ms } = recorded;
  // Disabling prevents only a recurring operation. Any other still runs, with its configured timeout.
  const config = findConfig(primitive, action, intervalMs, intervalMs === 0);
  if (intervalMs > 0 && !config) return;
  const where = primitive.cluster.nodes.find(({ name }) => name === node);
  const timeoutMs = operationTimeoutMs(primitive, where, action, intervalMs);
  if (!(timeoutMs > 0) || ms < WARNING_RATIO * timeoutMs) return;
  const resource = configuredId(primitive);
  yield finding(
    ms >= timeoutMs ? 'operation-timeout-short' : 'operation-timeout-tight',
    `${action} of ${resource} took ${(ms / 1000).toFixed(1)}s, and its timeout is ${timeoutMs / 1000}s`,
    { node, resource, fix: timeoutFix(primitive, recorded, `${Math.ceil((2 * ms) / 1000)}s`) },
  );
}

/** The command that sets an operation's timeout, unless that timeout is fixed. */
function timeoutFix(
  primitive: Primitive,
  { action, intervalMs }: RecordedDuration,
  timeout: string,
): string | undefined {
  const id = configuredId(primitive);
  const isProbe = action === 'monitor' && intervalMs === 0;
  const container = guestContainerOf(primitive);
  if (container)
    return action === 'start'
      ? crm('resource', 'meta', container.id, 'set', 'remote-connect-timeout', timeout)
      : undefined;
  if (
    primitive.fenceDevice &&
    (isProbe || action === 'start') &&
    parameters(primitive, undefined).has('pcmk_monitor_timeout')
  )
    return setParameter(id, 'pcmk_monitor_timeout', timeout);
  // The resources that a bundle generates have no operations to edit.
  if (bundleOf(primitive) && !cloneOf(primitive)) return crm('configure', 'op_defaults', `timeout=${timeout}`);
  const interval =
    action === 'monitor' ? `.${intervalMs % 1000 === 0 ? `${intervalMs / 1000}s` : `${intervalMs}ms`}` : '';
  return crm('configure', 'set', `${id}.${action}${interval}.timeout`, timeout);
}
