/** Compares where resources run with a plan, or with an earlier state. */
import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { instancesWithin, isInService } from '../../cib/cluster/placement/instances.js';
import { BOOT, FENCED_BOOT } from '../../cib/document/boots.js';
import { groupBy } from '../../cib/order/lists.js';
import type { Effect, Impact } from '../editing/impact.js';
import { instancesInService, instancesNamed } from '../services/presence.js';
import { nameOf, type Requirement, requirementsMetBy, toRun } from '../services/requirements.js';
import type { OperationRecord } from './recorded-operations.js';

const nodesOf = (cluster: Cluster, id: string, asPrimary: boolean): string[] =>
  instancesInService(cluster, id).flatMap(({ isPromoted, place }) => (isPromoted || !asPrimary ? place.name : []));

const isPromotion = ({ what }: Effect): boolean => what === 'Promote' || what === 'Re-promote';

export const requirementsOfPlan = ({ effects }: Impact): Requirement[] =>
  effects
    .filter(({ what, to, blocked }) => !blocked && what !== 'Stop' && to !== undefined)
    .map((effect) => ({ ...toRun(withoutInstance(effect.subject)), isPromoted: isPromotion(effect) }));

/** Whether a plan fences a node. */
export const fences = (impact: Impact | undefined, node: string): boolean =>
  impact?.effects.some(({ what, subject }) => subject === node && what.startsWith('Fence')) === true;

/**
 * A line for each planned action that has ended differently. A plan does not include the return of a node that it
 * fences, so an instance may start there anew.
 */
export function deviationsFrom(
  impact: Impact,
  cluster: Cluster,
  results: readonly OperationRecord[],
  isCompared: (name: string) => boolean,
): string[] {
  const successes = groupBy(results, ({ resource, failed }) => (failed ? undefined : resource));
  const planned = groupBy(impact.effects, ({ subject, blocked }) => (blocked ? undefined : withoutInstance(subject)));
  const deviationOf = (name: string, effect: Effect, siblings: readonly Effect[]): string | undefined => {
    const { what, from, to, uncertain } = effect;
    const asPrimary = isPromotion(effect) || what === 'Demote';
    const nodes = nodesOf(cluster, name, asPrimary);
    const state = asPrimary ? 'promoted' : 'running';
    const entering = asPrimary ? ['promote'] : ['start', 'migrate_from'];
    const isNewOn = (node: string | undefined): boolean =>
      successes.get(name)?.some((each) => each.node === node && entering.includes(each.action)) === true;
    const returned = nodes.filter((node) => isNewOn(node) && fences(impact, node));
    if (what === 'Stop' || what === 'Demote') {
      const arrivals = siblings.filter((each) => (asPrimary ? isPromotion(each) : each.what !== 'Stop'));
      const mayReturn = [...arrivals.map((each) => each.to), ...returned].includes(from);
      if (!nodes.includes(from ?? '') || mayReturn || uncertain) return undefined;
      return isNewOn(from) ? `${name} is ${state} on ${from} again` : `${name} is still ${state} on ${from}`;
    }
    // An uncertain move may not have been needed. An alternative is another node than the plan showed, so it is reported.
    const allowed = [to, uncertain && from, ...returned];
    if (to === undefined || nodes.some((node) => allowed.includes(node))) return undefined;
    return nodes.length > 0 ? `${name} is ${state} on ${nodes.join(', ')}, not on ${to}` : `${name} is not ${state}`;
  };
  const lines = [...planned].flatMap(([name, own]) =>
    isCompared(name) ? own.flatMap((effect) => deviationOf(name, effect, own) ?? []) : [],
  );
  return [...new Set(lines)];
}

/** A line for each resource that runs, or has its primary, on other nodes than before. */
export const relocations = (before: Cluster, now: Cluster, isCompared: (name: string) => boolean): string[] =>
  [...groupBy(requirementsMetBy(before), nameOf)].flatMap(([name, requirements]) => {
    const asPrimary = requirements.some(({ isPromoted }) => isPromoted);
    const [earlier, later] = [before, now].map((cluster) => nodesOf(cluster, name, asPrimary).sort().join(', '));
    const hasMoved = isCompared(name) && later !== '' && later !== earlier;
    return hasMoved ? `${name} is now ${asPrimary ? 'promoted' : 'running'} on ${later} instead of ${earlier}` : [];
  });

/** A line for each probe that contradicts the earlier state. A failed instance had no known state. */
export function foundByProbes(before: Cluster, results: readonly OperationRecord[]): string[] {
  return results.flatMap(({ resource, historyId, node, found, action, failed, isMasked, result }) => {
    if (action === 'probe' && failed && !isMasked) return `${historyId} was found failed on ${node}: ${result}`;
    const instances = instancesNamed(before, resource).filter(({ id, unique }) => !unique || id === historyId);
    const known = instances.flatMap(instancesWithin).find(({ place }) => place.name === node);
    const recorded = known ? (known.isPromoted ? 'promoted' : 'running') : 'stopped';
    return found && found !== recorded && (!known || isInService(known))
      ? `${historyId} was found ${found} on ${node} (recorded as ${recorded})`
      : [];
  });
}

/** The nodes whose fencing the DC has recorded since an earlier state. Pacemaker records only that of remote nodes. */
export function fencedSince(before: Cluster, cluster: Cluster): string[] {
  const lastFencing = ({ cib }: Cluster, id: string): string | undefined =>
    cib.child('status')?.child(FENCED_BOOT, id)?.get(BOOT) ??
    cib.child('status')?.child('node_state', id)?.get('node_fenced');
  const isNew = (id: string): boolean => ![undefined, '0', lastFencing(before, id)].includes(lastFencing(cluster, id));
  return cluster.nodes.flatMap(({ id, name }) => (isNew(id) ? name : []));
}
