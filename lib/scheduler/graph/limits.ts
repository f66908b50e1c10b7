/**
 * The maximum number of nodes on which a resource may be started or promoted. The DC's interlock enforces this. There
 * is no limit wherever the configuration lets the scheduler start a copy while another copy may be active.
 */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { cloneOf, within } from '../../../cib/cluster/model/relations.js';
import type { Clone } from '../../../cib/cluster/model/resource.js';
import { isTrue } from '../../../cib/options/boolean.js';

const ACTIVATING = new Set(['start', 'promote', 'migrate_from']);

export type Limits = (action: Action) => number | undefined;

export function interlockLimits(cluster: Cluster): Limits {
  const { fencingEnabled, text } = cluster.options;
  if (!fencingEnabled || !isTrue(text.get('start-interlock')) || !cluster.safeguards) return () => undefined;
  const managed = new Map<Clone, boolean>();
  const isManaged = (clone: Clone): boolean => {
    if (!managed.has(clone)) managed.set(clone, isWhollyManaged(clone));
    return managed.get(clone) === true;
  };
  return ({ resource, task, pseudo }) => {
    if (!resource || pseudo || !ACTIVATING.has(task)) return undefined;
    if (resource.requires !== 'fencing' && resource.requires !== 'unfencing') return undefined;
    // Stopping the container implicitly stops the resource.
    if (resource.container) return undefined;
    const clone = cloneOf(resource);
    if (!clone || (resource.unique && task !== 'promote')) return 1;
    // An unmanaged instance keeps its role, even beyond the maximum.
    if (!isManaged(clone) && !(task === 'promote' && isOnlyBlocked(clone))) return undefined;
    if (task === 'promote') return Math.max(1, clone.promotedMax);
    // Instances beyond `clone-max` count until they have stopped, and a migrating one is on two nodes.
    const instances = clone.children.length;
    return resource.migratable || instances >= cluster.nodes.length ? undefined : instances;
  };
}

const isWhollyManaged = (clone: Clone): boolean => [...within(clone)].every(({ managed }) => managed);

/** Whether every unmanaged instance is blocked by a failure, rather than unmanaged by an operator. */
const isOnlyBlocked = (clone: Clone): boolean =>
  [...within(clone)].every(({ managed, blocked, failed }) => managed || (blocked && failed));
