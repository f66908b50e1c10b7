import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { isPrimitive } from '../../cib/cluster/model/relations.js';
import { operationTimeoutMs } from '../../cib/cluster/operations/timeout.js';
import { partsOf } from './state.js';

export type Phase = 'stop' | 'start';

/** Extra time for scheduling, and for a transition that is already in progress. */
const ALLOWANCE_MS = 60_000;

const TASKS: Readonly<Record<Phase, readonly string[]>> = { stop: ['demote', 'stop'], start: ['start', 'promote'] };

/** Milliseconds that a phase may take if its actions run one after another, each up to its timeout. */
export function phaseTimeout(cluster: Cluster, ids: readonly string[], phase: Phase): number {
  return partsOf(cluster, ids)
    .filter(isPrimitive)
    .flatMap((part) => TASKS[phase].map((task) => operationTimeoutMs(part, undefined, task)))
    .reduce((sum, ms) => sum + ms, ALLOWANCE_MS);
}
