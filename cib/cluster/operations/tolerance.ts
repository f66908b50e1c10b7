/** The operation meta attribute `max-fail-ignore`. The executor applies it; the scheduler only passes it on. */

import { failIgnoreLimit, MAX_FAIL_IGNORE } from '../../options/fail-ignore.js';
import type { Primitive } from '../model/resource.js';
import { configuredOperations, isRecurringMonitor } from './config.js';
import { operationMeta } from './meta.js';
import { actionTimeoutMs } from './timeout.js';

export interface MonitorTolerance {
  readonly intervalMs: number;
  /** Consecutive failures that are ignored. */
  readonly limit: number;
  /** The longest time from the last successful run until a failure counts. */
  readonly detectionMs: number;
}

export function toleratingMonitors(primitive: Primitive): MonitorTolerance[] {
  if (primitive.isRemoteConnection || primitive.fenceDevice) return [];
  return configuredOperations(primitive)
    .filter(isRecurringMonitor)
    .flatMap((config) => {
      const { intervalMs } = config;
      const meta = operationMeta(primitive, primitive.activeNodes[0], 'monitor', intervalMs, config);
      const limit = failIgnoreLimit(meta.get(MAX_FAIL_IGNORE));
      const detectionMs = (limit + 1) * (intervalMs + actionTimeoutMs({ resource: primitive, task: 'monitor', meta }));
      return limit > 0 ? [{ intervalMs, limit, detectionMs }] : [];
    });
}

export const toleranceText = (resource: string, { intervalMs, limit, detectionMs }: MonitorTolerance): string =>
  `the ${intervalMs / 1000}s monitor of ${resource} has ${MAX_FAIL_IGNORE}=${limit}, so a hang is detected within ${detectionMs / 1000}s`;
