/** Compares the services before and after the events of a prediction. */
import { bundleOf, cloneOf } from '../../../cib/cluster/model/relations.js';
import { hostOf, type Instance } from '../../../cib/cluster/placement/instances.js';
import {
  configuredIdOf,
  nodesOf,
  type Outages,
  promotedOf,
  servesClients,
} from '../../../cib/cluster/placement/services.js';
import { withoutEach } from '../../../cib/order/lists.js';
import type { Prediction } from './predict.js';

export interface Shift {
  readonly resource: string;
  readonly from: readonly string[];
  readonly to: readonly string[];
}

export interface Effects extends Outages {
  /** Clones that have fewer instances. */
  readonly fewer: readonly { readonly resource: string; readonly before: number; readonly after: number }[];
  readonly moved: readonly Shift[];
  /** Services whose promoted instances are on other nodes. */
  readonly promoted: readonly Shift[];
  /** Services that were stopped and started on the same nodes. */
  readonly restarted: readonly { readonly resource: string; readonly nodes: readonly string[] }[];
}

/** The nodes on which each service was started. A live migration does not count as a start. */
export function startsOf({ transitions }: Prediction): ReadonlyMap<string | undefined, readonly string[]> {
  const starts = new Map<string | undefined, string[]>();
  for (const { primitive, node, task, fault } of transitions.flatMap(({ operations }) => operations)) {
    const service = configuredIdOf(primitive);
    if (task === 'start' && !fault)
      starts.set(service, [...(starts.get(service) ?? []), hostOf(node, 'assigned').name]);
  }
  return starts;
}

export function effectsOf(prediction: Prediction): Effects {
  const effects: { [Name in keyof Effects]: Effects[Name][number][] } = {
    down: [],
    unpromoted: [],
    fewer: [],
    moved: [],
    promoted: [],
    restarted: [],
  };
  const starts = startsOf(prediction);
  for (const [resource, before] of prediction.before) {
    const after = prediction.placement.get(resource);
    if (!before[0] || !after) continue;
    if (after.length === 0) {
      if (servesClients(before[0].primitive)) effects.down.push(resource);
      continue;
    }
    effects.down.push(...lostInstances(before, after));
    const isSame =
      before.length === after.length &&
      before.every(({ node, isPromoted }, at) => node === after[at]?.node && isPromoted === after[at].isPromoted);
    if (isSame && !starts.has(resource)) continue;
    const move = shiftOf(resource, nodesOf(before), nodesOf(after));
    if (after.length < before.length) effects.fewer.push({ resource, before: before.length, after: after.length });
    else if (move.from.length > 0) effects.moved.push(move);
    const promotion = shiftOf(resource, nodesOf(promotedOf(before)), nodesOf(promotedOf(after)));
    if (promotion.to.length > 0) effects.promoted.push(promotion);
    if (promotion.from.length > 0 && promotedOf(after).length === 0) effects.unpromoted.push(resource);
    const restarts = without(starts.get(resource) ?? [], move.to);
    const nodes = without(nodesOf(before), move.from).filter((node) => restarts.includes(node));
    if (nodes.length > 0) effects.restarted.push({ resource, nodes });
  }
  return effects;
}

/** The instances of a globally unique clone cannot stand in for each other, so each is a service of its own. */
const lostInstances = (before: readonly Instance[], after: readonly Instance[]): string[] =>
  before
    .map(({ primitive }) => primitive)
    .filter((each) => cloneOf(each)?.unique && !bundleOf(each) && servesClients(each))
    .map(({ id }) => id)
    .filter((id) => !after.some(({ primitive }) => primitive.id === id));

const shiftOf = (resource: string, before: readonly string[], after: readonly string[]): Shift => ({
  resource,
  from: without(before, after),
  to: without(after, before),
});

const without = (list: readonly string[], removed: readonly string[]): string[] => withoutEach(list, removed, String);

/** Why the cluster cannot complete its recovery, other than for the lack of quorum. */
export function blockageOf({ cluster, stalled, unfenced, hasQuorum, fencingProblems }: Prediction): string | undefined {
  if (!hasQuorum || unfenced.length === 0) return stalled;
  // In these cases, the scheduler does not even request fencing.
  const unrequested = cluster.haveFencing ? 'no resource is managed' : 'no fence device is configured';
  const reasons = new Set(unfenced.map((node) => fencingProblems.get(node) ?? unrequested));
  return `${unfenced.join(', ')} cannot be fenced, which blocks recovery: ${[...reasons].join('; ')}`;
}

/** Why fencing did not prevent a double run. */
export function doubleRunCause({ cluster, fencingProblems }: Prediction): string {
  if (!cluster.options.fencingEnabled) return 'fencing is disabled';
  return [...new Set(fencingProblems.values())].join('; ') || 'its start does not wait for fencing';
}

export const doubleRunTexts = (prediction: Prediction): string[] =>
  prediction.twice.map(
    ({ resource, nodes }) => `${resource} runs twice, on ${nodes.join(' and ')}: ${doubleRunCause(prediction)}`,
  );
