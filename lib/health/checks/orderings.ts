import { crm } from '../../protection/fixes.js';
import { stallOf } from '../../scheduler/graph/stall.js';
import { orderingCycles } from '../../scheduler/orderings/cycles.js';
import { finding, type HealthFinding } from '../codes.js';
import type { Survey } from '../survey.js';

export function* checkOrderings({ cluster }: Survey): Iterable<HealthFinding> {
  for (const { text, constraints } of orderingCycles(cluster)) {
    yield finding('ordering-cycle', text, { inspect: crm('configure', 'show', ...constraints) });
  }
  const stall = stallOf(cluster);
  if (stall) yield finding('transition-stalled', stall.text, { inspect: crm('configure', 'simulate', 'nograph') });
}
