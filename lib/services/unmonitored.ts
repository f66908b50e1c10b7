import { withoutInstance } from '../../cib/cluster/find.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { configuredOperations, isRecurringMonitor } from '../../cib/cluster/operations/config.js';

const isMonitored = (primitive: Primitive): boolean =>
  configuredOperations(primitive).some((each) => isRecurringMonitor(each) && each.role?.toLowerCase() !== 'stopped');

/** The ids of the primitives whose crash the cluster would not notice. */
export const unmonitoredAmong = (primitives: readonly Primitive[]): string[] => [
  ...new Set(
    primitives.flatMap((each) =>
      each.fenceDevice || each.removed || isMonitored(each) ? [] : withoutInstance(each.id),
    ),
  ),
];
