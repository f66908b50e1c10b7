/** Predicts single failures of nodes and resources, and reports the consequences of each. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Location } from '../../cib/cluster/model/constraint.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { bundleOf, primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { toleratingMonitors } from '../../cib/cluster/operations/tolerance.js';
import { existingOutages, governorsOf, outagesIn } from '../../cib/cluster/placement/services.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import type { Element } from '../../cib/xml/element.js';
import { constraintOf } from '../scheduler/explain/edit.js';
import { orderingCycles } from '../scheduler/orderings/cycles.js';
import { type Downtime, predictDowntime, type Timing } from './downtime.js';
import { blockageOf, type Effects, effectsOf } from './prediction/effects.js';
import { type Outcome, predict } from './prediction/predict.js';

/** What one failure would lead to. */
export interface Consequence extends Effects {
  readonly failure:
    | { readonly kind: 'node'; readonly node: string }
    | { readonly kind: 'resource'; readonly resource: string; readonly node: string };
  /** Those of `down` that location constraints allow on one node only. */
  readonly pinned: readonly string[];
  /** Nodes that would be fenced. */
  readonly fenced: readonly string[];
  /** Nodes that would have to be fenced, and cannot be. */
  readonly unfenced: readonly string[];
  readonly losesQuorum: boolean;
  /** Why the recovery would not complete, if so. */
  readonly stalled?: string;
  /** Of the resources that are recovered after a node fails. */
  readonly downtime: readonly Downtime[];
  /** Seconds until the failure of a resource counts, if its monitor has `max-fail-ignore`. */
  readonly detection?: number;
  readonly assumptions: readonly string[];
}

export interface AuditOptions {
  /** Fail all nodes, none, or the named ones. */
  readonly nodes: boolean | readonly string[];
  readonly resources: boolean;
  /** Without it no downtime is predicted. */
  readonly timing?: Timing;
}

/** The nodes that can fail. The containers of a bundle fail as resources. */
export const onlineNodes = ({ nodes }: Cluster): Node[] =>
  nodes.filter(
    ({ online, unclean, remote }) =>
      online && !unclean && (!remote || (remote.activeNodes.length > 0 && !bundleOf(remote))),
  );

/** Fails each node, and each active primitive permanently on its node, one at a time. */
export function* audit(start: Outcome, { nodes, resources, timing }: AuditOptions): IterableIterator<Consequence> {
  for (const node of onlineNodes(start.cluster())) {
    if (!(typeof nodes === 'boolean' ? nodes : nodes.includes(node.name))) continue;
    const outcome = predict(start, [{ kind: 'node-fails', node }]);
    // The time to detect the loss of another kind of node is not that of the membership layer.
    const own = timing && (node.kind === 'cluster' ? timing : { ...timing, detectionMs: undefined });
    yield {
      ...consequenceOf({ kind: 'node', node: node.name }, outcome),
      downtime: own ? predictDowntime(outcome, own) : [],
    };
  }
  if (!resources) return;
  for (const primitive of activePrimitives(start.cluster())) {
    const failure = { kind: 'resource', resource: primitive.id, node: primitive.activeNodes[0]?.name ?? '' } as const;
    const consequence = consequenceOf(failure, predict(start, [{ kind: 'crash', primitive, isPermanent: true }]));
    const bounds = toleratingMonitors(primitive).map(({ detectionMs }) => detectionMs / 1000);
    yield bounds.length > 0 ? { ...consequence, detection: Math.max(...bounds) } : consequence;
  }
}

/** Each primitive that is active, once: of a clone, a promoted instance if there is one. A connection fails with its node. */
function activePrimitives(cluster: Cluster): Iterable<Primitive> {
  const chosen = new Map<Element, Primitive>();
  for (const each of primitivesOf(cluster)) {
    if (each.removed || each.failed || each.isRemoteConnection || !each.activeNodes[0]?.online) continue;
    const known = chosen.get(each.xml);
    if (!known || known.role < each.role) chosen.set(each.xml, each);
  }
  return chosen.values();
}

function consequenceOf(failure: Consequence['failure'], outcome: Outcome): Consequence {
  const { fenced, unfenced, hasQuorum, assumptions, before } = outcome;
  const effects = effectsOf(outcome);
  const stalled = blockageOf(outcome);
  const pinned = effects.down.filter((service) =>
    before.get(service)?.every(({ primitive, node }) => node === failure.node && isPinned(primitive)),
  );
  return {
    failure,
    ...effects,
    pinned,
    fenced,
    unfenced,
    losesQuorum: !hasQuorum,
    ...(stalled !== undefined && { stalled }),
    downtime: [],
    assumptions,
  };
}

function isPinned(primitive: Primitive): boolean {
  const { nodes, options, cib } = primitive.cluster;
  const scores = governorsOf(primitive)
    .flatMap(({ locations }) => locations)
    .filter((location) => location.role !== Role.promoted && isDeliberate(cib, location))
    .flatMap((location) => location.nodes);
  const allowed = nodes.filter((node) => {
    const own = scores.filter((each) => each.node === node);
    const isHost = !node.remote || !bundleOf(node.remote);
    return isHost && own.every(({ score }) => score > -INFINITY_SCORE) && (options.symmetric || own.length > 0);
  });
  return scores.length > 0 && allowed.length === 1;
}

/** False for what `move`, `ban` and DRBD leave behind, and for rules on the time or on attributes, which change. */
function isDeliberate(cib: Element, { id }: Location): boolean {
  const constraint = constraintOf(cib, id);
  if (!constraint || /^(?:cli-|drbd-fence-)/.test(constraint.id ?? '')) return false;
  return !constraint.some((each) => each.name.endsWith('expression') && each.get('attribute') !== '#uname');
}

export const isHarmful = (consequence: Consequence): boolean =>
  outagesIn(consequence).length > 0 || consequence.stalled !== undefined;

/** The only harm is to resources that are meant to run on that node alone. */
export const harmsOnlyPinned = (consequence: Consequence): boolean =>
  consequence.pinned.length > 0 &&
  outagesIn(consequence).length === consequence.pinned.length &&
  consequence.stalled === undefined;

/** Outages and faults that need no failure. */
export function existingFaults(start: Outcome): string[] {
  const { down, unpromoted } = existingOutages(start.cluster(), start.placement);
  return [
    ...orderingCycles(start.cluster()).map(({ text }) => text),
    blockageOf(start),
    down.length > 0 ? `already down: ${down.join(', ')} (see \`resource why\`)` : undefined,
    unpromoted.length > 0 ? `no promoted instance: ${unpromoted.join(', ')} (see \`resource why\`)` : undefined,
  ].filter((text) => text !== undefined);
}
