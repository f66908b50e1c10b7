/** The summary of one transition, as effects. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { TransitionChange, Verb } from '../../../cib/cluster/model/graph.js';
import { withoutEach } from '../../../cib/order/lists.js';
import { stalledResources } from '../../scheduler/graph/stall.js';
import { stopCause } from '../../services/explain/stop.js';
import type { Effect } from './impact.js';
import { plainReason } from './reasons.js';

/** Actions that do not interrupt a service. */
export const NON_DISRUPTIVE: ReadonlySet<Verb> = new Set(['Start', 'Promote', 'Migrate', 'Reload']);

export const isInterruption = ({ interrupts, blocked }: Effect): boolean => interrupts && !blocked;

/** The instances of a clone may be numbered differently in another scheduler run. */
export const decisionOf = ({ what, subject, from, to, blocked }: Effect): string =>
  [what, withoutInstance(subject), from, to, blocked].join(' ');

export function withCause(effect: Effect, given: string | readonly string[] | undefined): Effect {
  const causes = typeof given === 'string' ? [given] : given;
  return causes === undefined ? effect : { ...effect, causes, cause: causes.join('; ') };
}

export const without = (effects: readonly Effect[], others: readonly Effect[], key = decisionOf): Effect[] =>
  withoutEach(effects, others, key);

export const keyOf = ({ what, subject, from, to, blocked }: Effect): string =>
  [what, subject, from, to, blocked].join('\u0000');

export function effectsOf(cluster: Cluster): Effect[] {
  const stalled = stalledResources(cluster);
  return cluster.changes
    .map(effectOf)
    .map((effect) => {
      const resource = cluster.resourcesById.get(effect.subject);
      return withCause(effect, (resource && stopCause(resource, effect.reason)) ?? plainReason(effect.reason));
    })
    .map((effect) => (stalled.has(effect.subject) ? { ...effect, blocked: true } : effect));
}

export function effectOf(change: TransitionChange): Effect {
  const reason = change.reason === undefined ? {} : { reason: change.reason };
  if (change.kind === 'node') {
    const interrupts = change.task !== 'Fence (on)';
    return { what: change.task, subject: change.node ?? '', ...reason, blocked: false, interrupts };
  }
  const { resource, origin, destination, blocked } = change;
  return {
    what: change.change,
    subject: resource,
    ...(origin === undefined ? {} : { from: origin }),
    ...(destination === undefined ? {} : { to: destination }),
    ...reason,
    blocked,
    interrupts: !NON_DISRUPTIVE.has(change.change),
  };
}
