/** Predicts single failures of nodes and resources, and reports the consequences of each. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Location } from '../../cib/cluster/model/constraint.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { bundleOf, primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { toleratingMonitors } from '../../cib/cluster/operations/tolerance.js';
import { governorsOf, outagesIn } from '../../cib/cluster/placement/services.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import { isRelocation } from '../../cib/references/relocation.js';
import type { Element } from '../../cib/xml/element.js';
import { releaseGarbage } from '../os/garbage.js';
import { orderingCycles } from '../scheduler/orderings/cycles.js';
import { constraintOf } from '../services/explain/rule.js';
import { unmonitoredAmong } from '../services/unmonitored.js';
import type { ActionTimes } from '../simulation/execute.js';
import { agentVerdicts } from './databases.js';
import { type Downtime, predictDowntime, type Timing } from './downtime.js';
import type { DoubleRun } from './engine/double-runs.js';
import { blockageOf, doubleRunCause, type Effects, effectsOf } from './engine/effects.js';
import { failPermanently, isConfinedTo, Shortcuts } from './engine/parts.js';
import { type Prediction, predict } from './engine/predict.js';
import { isolate } from './engine/split.js';
import { serviceFaults } from './outages.js';

/** The predicted effects of one failure. */
export interface Consequence extends Effects {
  readonly failure:
    | { readonly kind: 'node'; readonly node: string }
    | { readonly kind: 'isolation'; readonly node: string }
    | { readonly kind: 'resource'; readonly resource: string; readonly node: string };
  /** The resources in `down` that location constraints allow on one node only. */
  readonly pinned: readonly string[];
  /** Databases for which the scheduler finds a primary, but whose agent would have none that commits. */
  readonly unwritable?: readonly string[];
  /** Nodes that would be fenced. */
  readonly fenced: readonly string[];
  /** Nodes that would have to be fenced, and cannot be. */
  readonly unfenced: readonly string[];
  readonly losesQuorum: boolean;
  /** Fencing or self-fencing would leave no cluster node. */
  readonly losesAllNodes: boolean;
  readonly twice: readonly (DoubleRun & { readonly cause: string })[];
  /** Set if this is the worst of several possible results. */
  readonly condition?: string;
  /** Why the recovery would not complete, if so. */
  readonly stalled?: string;
  /** The downtime of each resource that is recovered after a node fails. */
  readonly downtime: readonly Downtime[];
  /** Seconds until the failure of a resource counts, if its monitor has `max-fail-ignore`. */
  readonly detection?: number;
  readonly assumptions: readonly string[];
}

export interface AuditOptions {
  /** Fail all nodes, none, or the named ones. */
  readonly nodes: boolean | readonly string[];
  /** Also isolate those nodes. */
  readonly isolation?: boolean;
  readonly resources: boolean;
  /** Simulate the whole cluster for each failure, as a reference for tests. */
  readonly isPlain?: boolean;
  /** The consequences of a node's failure need only be right about its outages. */
  readonly isAboutOutages?: boolean;
  /** Without it no downtime is predicted. */
  readonly timing?: Timing;
}

/** The nodes that can fail. The containers of a bundle fail as resources. */
export const onlineNodes = ({ nodes }: Cluster): Node[] =>
  nodes.filter(
    ({ online, unclean, remote }) =>
      online && !unclean && (!remote || (remote.activeNodes.length > 0 && !bundleOf(remote))),
  );

function subjectsOf(
  { cluster, members }: Prediction,
  { nodes, isolation, resources }: AuditOptions,
): { failing: Node[]; isolated: Node[]; primitives: Primitive[] } {
  const failing = onlineNodes(cluster).filter(({ name }) =>
    typeof nodes === 'boolean' ? nodes : nodes.includes(name),
  );
  const isolated = failing.filter(
    ({ kind }) => isolation && (kind === 'remote' || (kind === 'cluster' && members.length > 1)),
  );
  return { failing, isolated, primitives: resources ? activePrimitives(cluster) : [] };
}

/** How many consequences `audit` will return. */
export const auditSize = (start: Prediction, options: AuditOptions): number =>
  Object.values(subjectsOf(start, options)).flat().length;

/** Adjacent primitives mostly share their part, which is scheduled once for them. */
const PRIMITIVES_PER_TASK = 20;

/** The failures of `audit`, as tasks that can run in any order. The long ones come first. */
export function auditTasks(start: Prediction, options: AuditOptions): (() => Consequence[])[] {
  const { timing, isPlain } = options;
  const { failing, isolated, primitives } = subjectsOf(start, options);
  const shortcuts = isPlain ? undefined : Shortcuts.of(start);
  const withVerdicts = agentVerdicts(start.cluster);
  const failNode = (node: Node): Consequence[] => {
    const isIsolated = isolated.includes(node);
    const isolationPart = isIsolated ? shortcuts?.forIsolation(node) : undefined;
    const loss = lossOf(start, node, isolationPart ?? shortcuts?.forLoss(node, options.isAboutOutages));
    const isolation = isIsolated ? [isolationOf(start, node, isolationPart, isPlain ? undefined : loss)] : [];
    return [nodeFailureOf(loss, node, timing), ...isolation].map(withVerdicts);
  };
  const failPrimitive = (primitive: Primitive): Consequence => {
    const failure = { kind: 'resource', resource: primitive.id, node: primitive.activeNodes[0]?.name ?? '' } as const;
    const prediction = shortcuts?.failure(primitive) ?? failPermanently(start, primitive);
    const consequence = withVerdicts(consequenceOf(failure, prediction));
    const bounds = toleratingMonitors(primitive).map(({ detectionMs }) => detectionMs / 1000);
    return bounds.length > 0 ? { ...consequence, detection: Math.max(...bounds) } : consequence;
  };
  const ofNodes = failing.map((node) => () => {
    const consequences = failNode(node);
    releaseGarbage();
    return consequences;
  });
  // Without the shortcut, each failure schedules the whole cluster.
  const size = shortcuts ? PRIMITIVES_PER_TASK : 1;
  const ofPrimitives = Array.from(
    { length: Math.ceil(primitives.length / size) },
    (_, at) => () => primitives.slice(at * size, (at + 1) * size).map(failPrimitive),
  );
  return [...ofNodes, ...ofPrimitives];
}

/** The results of all tasks, in the order of a report. */
export const inAuditOrder = (results: readonly Consequence[][]): Consequence[] =>
  ['node', 'isolation', 'resource'].flatMap((kind) => results.flat().filter(({ failure }) => failure.kind === kind));

/** Fails and isolates each node, and fails each active instance permanently on its node, one at a time. */
export const audit = (start: Prediction, options: AuditOptions): Consequence[] =>
  inAuditOrder(auditTasks(start, options).map((task) => task()));

/** The prediction of a node's failure, and the whole cluster or the part from which it starts. */
interface Loss {
  readonly from: Prediction;
  readonly prediction: Prediction;
}

function lossOf(whole: Prediction, node: Node, part?: Prediction): Loss {
  const from = part ?? whole;
  const prediction = predict(from, [{ kind: 'node-fails', node }]);
  return part && !isConfinedTo(node, prediction, whole.cluster) ? lossOf(whole, node) : { from, prediction };
}

function nodeFailureOf({ from, prediction }: Loss, node: Node, timing: Timing | undefined): Consequence {
  const replay = (times: ActionTimes): Prediction =>
    predict({ ...from, times }, [{ kind: 'node-fails', node }], { like: prediction });
  // The membership layer's detection time does not apply to remote and guest nodes.
  const own = timing && (node.kind === 'cluster' ? timing : { ...timing, detectionMs: undefined });
  return {
    ...consequenceOf({ kind: 'node', node: node.name }, prediction),
    downtime: own ? predictDowntime(prediction, own, replay) : [],
  };
}

/** Excludes remote connections, whose failure is simulated as a node failure. */
const activePrimitives = (cluster: Cluster): Primitive[] =>
  primitivesOf(cluster).filter(
    (each) => !each.removed && !each.failed && !each.isRemoteConnection && each.activeNodes[0]?.online,
  );

/** Isolates a node, and returns the worst result of the fencing race between the partitions. */
function isolationOf(start: Prediction, node: Node, part?: Prediction, loss?: Loss): Consequence {
  const harm = (each: Consequence): number =>
    Number(each.losesAllNodes) +
    Number(isHarmful(each)) +
    each.twice.length +
    outagesIn(each).length -
    each.pinned.length / 2;
  const from = part ?? start;
  const situations = isolate(from, [node.name], loss?.from === from ? loss.prediction : undefined);
  if (part && !situations.every(({ sides }) => isConfinedTo(node, sides[0], start.cluster)))
    return isolationOf(start, node, undefined, loss);
  const results = situations.map(({ whole, conditions }) => ({
    ...consequenceOf({ kind: 'isolation', node: node.name }, whole),
    ...(conditions.length > 0 && { condition: conditions.join(' and ') }),
  }));
  return results.reduce((worst, each) => (harm(each) > harm(worst) ? each : worst));
}

function consequenceOf(failure: Consequence['failure'], prediction: Prediction): Consequence {
  const { fenced, unfenced, hasQuorum, assumptions, before } = prediction;
  const effects = effectsOf(prediction);
  const stalled = blockageOf(prediction);
  const pinned = effects.down.filter((service) =>
    before
      .get(service)
      ?.every(
        ({ primitive, node }) =>
          (node === failure.node || (failure.kind === 'isolation' && fenced.includes(node))) && isPinned(primitive),
      ),
  );
  return {
    failure,
    ...effects,
    pinned,
    fenced,
    unfenced,
    losesQuorum: !hasQuorum,
    losesAllNodes: prediction.members.length === 0 && fenced.length > 0,
    twice: prediction.twice.map((each) => ({ ...each, cause: doubleRunCause(prediction) })),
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

/** False for the constraints of `move`, `ban` and DRBD, and for rules on the time or on attributes, which change. */
function isDeliberate(cib: Element, { id }: Location): boolean {
  const constraint = constraintOf(cib, id);
  if (!constraint || isRelocation(constraint) || constraint.id?.startsWith('drbd-fence-')) return false;
  return !constraint.some((each) => each.name.endsWith('expression') && each.get('attribute') !== '#uname');
}

export const causesOutage = (consequence: Consequence): boolean =>
  outagesIn(consequence).length > 0 || consequence.stalled !== undefined || consequence.losesAllNodes;

export const isHarmful = (consequence: Consequence): boolean =>
  causesOutage(consequence) || consequence.twice.length > 0;

/** The only harm is to resources that are meant to run on that node alone. */
export const harmsOnlyPinned = (consequence: Consequence): boolean =>
  consequence.pinned.length > 0 &&
  outagesIn(consequence).length === consequence.pinned.length &&
  consequence.stalled === undefined &&
  consequence.twice.length === 0 &&
  !consequence.losesAllNodes;

/**
 * Outages and faults that exist before any simulated failure.
 * @param start the baseline of that cluster
 */
export function existingFaults(cluster: PresentCluster, start: Prediction): string[] {
  const { present, unknown, coming } = serviceFaults(cluster, start);
  const listed = (what: string, services: readonly string[]): string | undefined =>
    services.length > 0 ? `${what}: ${services.join(', ')} (see \`resource why\`)` : undefined;
  return [
    ...orderingCycles(start.cluster).map(({ text }) => text),
    blockageOf(start),
    listed('already down', present.down),
    listed('no promoted instance', present.unpromoted),
    listed('down, unless they run on an unreachable node', unknown),
    listed('down after the pending actions', coming.down),
    listed('no promoted instance after the pending actions', coming.unpromoted),
  ].filter((text) => text !== undefined);
}

/** The active primitives without a monitor. The audit predicts their recovery as if their failure were noticed. */
export const unnoticedCrashes = ({ cluster }: Prediction): string[] =>
  unmonitoredAmong(primitivesOf(cluster).filter(({ activeNodes }) => activeNodes.length > 0));
