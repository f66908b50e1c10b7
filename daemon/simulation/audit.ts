/** Simulates single failures of nodes and resources, and reports the consequences of each. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { bundleOf, cloneOf, isPrimitive, within } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { toleratingMonitors } from '../../cib/cluster/operations/tolerance.js';
import type { Element } from '../../cib/xml/element.js';
import { destinationOf, hostName } from '../scheduler/explain/subject.js';
import { stallOf } from '../scheduler/graph/stall.js';
import { orderingCycles } from '../scheduler/orderings/cycles.js';
import { schedule } from '../scheduler/schedule.js';
import { criticalPaths, type Downtime, downtimeOf, downtimeText, type Timing } from './downtime.js';
import { countFailure, historyFor, recordResult } from './result.js';
import { SimulatedCluster } from './simulated-cluster.js';

/** What one failure would lead to. */
export interface Consequence {
  readonly failure:
    | { readonly kind: 'node'; readonly node: string }
    | { readonly kind: 'resource'; readonly resource: string; readonly node: string };
  /** Resources of which nothing would be left running. */
  readonly down: readonly string[];
  /** Clones that would have fewer instances. */
  readonly fewer: readonly { readonly resource: string; readonly before: number; readonly after: number }[];
  /** Resources that would have no promoted instance any more. */
  readonly unpromoted: readonly string[];
  readonly moved: readonly Shift[];
  /** Resources whose promoted instances would be on other nodes. */
  readonly promoted: readonly Shift[];
  /** Nodes that would be fenced. */
  readonly fenced: readonly string[];
  /** Why the recovery would not complete, if so. */
  readonly stalled?: string;
  /** Of the resources that are recovered after a node fails. */
  readonly downtime: readonly Downtime[];
  /** Seconds until the failure of a resource counts, if its monitor has `max-fail-ignore`. */
  readonly detection?: number;
}

interface Shift {
  readonly resource: string;
  readonly from: readonly string[];
  readonly to: readonly string[];
}

export interface AuditOptions {
  /** Fail all nodes, none, or the named ones. */
  readonly nodes: boolean | readonly string[];
  readonly resources: boolean;
  /** Milliseconds since 1970. */
  readonly now: number;
  /** Nodes whose loss costs quorum; guessed from the number of nodes if absent. */
  readonly essential?: readonly string[] | undefined;
  /** Without it no downtime is predicted. */
  readonly timing?: Timing;
}

/**
 * Fails each node, and each active primitive permanently on its node, one at a time. The baseline is the placement
 * after the pending transition.
 * @param cib only read
 */
export function* audit(cib: Element, options: AuditOptions): IterableIterator<Consequence> {
  const copy = cib.clone();
  const cluster = schedule(copy, { now: options.now });
  const baseline: Baseline = {
    cib: copy,
    simulated: new SimulatedCluster(copy, Math.floor(options.now / 1000)),
    before: placesOf(cluster),
  };
  for (const node of cluster.nodes) {
    const isWanted = typeof options.nodes === 'boolean' ? options.nodes : options.nodes.includes(node.name);
    if (isWanted && node.kind === 'cluster' && node.online && !node.unclean)
      yield loseNode(baseline, cluster, node, options);
  }
  if (!options.resources) return;
  for (const [primitive, node] of activePrimitives(cluster)) yield failResource(baseline, cluster, primitive, node);
}

interface Baseline {
  readonly cib: Element;
  readonly simulated: SimulatedCluster;
  readonly before: Placements;
}

function loseNode(baseline: Baseline, cluster: Cluster, node: Node, { essential, timing }: AuditOptions): Consequence {
  const { cib } = baseline;
  const quorum = cib.get('have-quorum');
  const after = withState(baseline, cluster, node, (state) => {
    state.set('in_ccm', 'false').set('crmd', 'offline').set('join', 'down').set('expected', 'member');
    if (essential?.includes(node.name) ?? !keepsQuorum(cluster, node)) cib.set('have-quorum', '0');
  });
  if (quorum !== undefined) cib.set('have-quorum', quorum);
  const consequence = compare({ kind: 'node', node: node.name }, baseline.before, after);
  return timing ? { ...consequence, downtime: predictDowntime(baseline.before, after, timing) } : consequence;
}

/** A resource is down from the failure until its first instance is back in service, unless one stays in service. */
function predictDowntime(before: Placements, after: Cluster, timing: Timing): Downtime[] {
  const paths = criticalPaths(after.graph ?? { synapses: [] }, timing);
  const instances = new Map<string, Primitive[]>();
  for (const each of primitivesOf(after)) {
    const bundle = bundleOf(each);
    const isService = bundle ? (bundle.child ? cloneOf(each) : each.isReplicaContainer) : !each.fenceDevice;
    if (isService) instances.set(nameOf(each), [...(instances.get(nameOf(each)) ?? []), each]);
  }
  return [...instances].flatMap(([resource, all]) => {
    const { nodes = [], promoted = [] } = before.get(resource) ?? {};
    const task = promoted.length > 0 ? 'promote' : 'start';
    const serving = all.filter((each) =>
      task === 'promote' ? each.role === Role.promoted : each.activeNodes.length > 0,
    );
    if (nodes.length === 0 || !serving.every(isInterrupted)) return [];
    const [first] = all
      .flatMap(({ actions }) => actions.filter((action) => action.task === task && !action.pseudo))
      .flatMap((action) => paths.get(action) ?? [])
      .sort((a, b) => a.ms - b.ms);
    return first ? [downtimeOf(resource, first, timing)] : [];
  });
}

const isInterrupted = ({ actions }: Primitive): boolean =>
  actions.some(({ task, optional }) => !optional && (task === 'stop' || task === 'demote'));

/** Assumes one vote per node, and `two_node` for two nodes. */
function keepsQuorum({ nodes }: Cluster, lost: Node): boolean {
  const members = nodes.filter(({ kind }) => kind === 'cluster');
  const left = members.filter((node) => node !== lost && node.online).length;
  return members.length <= 2 || left * 2 > members.length;
}

function failResource(baseline: Baseline, cluster: Cluster, primitive: Primitive, node: Node): Consequence {
  const resource = primitive.historyId ?? primitive.id;
  const after = withState(baseline, cluster, node, (state) => {
    const intervalMs = monitorInterval(primitive);
    const failure = { resource, task: 'monitor', intervalMs, exit: 1, fatal: true };
    const ignore = (): void => {};
    countFailure(baseline.simulated, state, failure, ignore);
    const { agent } = primitive;
    const history = historyFor(baseline.simulated, state, { name: resource, preferred: resource, agent }, ignore);
    const result = { ...failure, expected: primitive.role === Role.promoted ? 8 : 0, node: node.name, reason: '' };
    if (history) recordResult(history, result, baseline.simulated.now);
  });
  const consequence = compare({ kind: 'resource', resource: primitive.id, node: node.name }, baseline.before, after);
  const bounds = toleratingMonitors(primitive).map(({ detectionMs }) => detectionMs / 1000);
  return bounds.length > 0 ? { ...consequence, detection: Math.max(...bounds) } : consequence;
}

function monitorInterval({ operations }: Primitive): number {
  for (const each of operations?.elements('op') ?? []) {
    if (each.get('name') !== 'monitor') continue;
    const seconds = Number.parseInt(each.get('interval') ?? '0', 10);
    if (seconds > 0) return seconds * 1000;
  }
  return 10_000;
}

/** Decide with the state of a node changed; it is put back afterwards. */
function withState(
  { cib, simulated }: Baseline,
  { run }: Cluster,
  node: Node,
  change: (state: Element) => void,
): Cluster {
  const state = simulated.nodeState(node.name, node.id);
  const parent = state.parent as Element;
  const at = parent.children.indexOf(state);
  const changed = state.clone();
  changed.parent = parent;
  parent.children[at] = changed;
  change(changed);
  const after = schedule(cib, { now: run.now });
  parent.children[at] = state;
  return after;
}

/** Each primitive that is active, once: of a clone, a promoted instance if there is one. */
function activePrimitives(cluster: Cluster): Map<Primitive, Node> {
  const chosen = new Map<Element, Primitive>();
  for (const each of primitivesOf(cluster)) {
    if (each.removed || !destinationOf(each) || each.activeNodes.length === 0) continue;
    const known = chosen.get(each.xml);
    if (!known || known.role < each.role) chosen.set(each.xml, each);
  }
  const active = new Map<Primitive, Node>();
  for (const each of chosen.values()) active.set(each, each.activeNodes[0] as Node);
  return active;
}

export function* primitivesOf({ resources }: Cluster): IterableIterator<Primitive> {
  for (const top of resources) for (const each of within(top)) if (isPrimitive(each)) yield each;
}

interface Placement {
  readonly nodes: string[];
  readonly promoted: string[];
}
/** By configured resource: of instances, together. */
type Placements = ReadonlyMap<string, Placement>;

/** @param lost a failed node: the scheduler leaves unmanaged resources there, but they no longer run */
function placesOf(cluster: Cluster, lost?: string): Placements {
  const places = new Map<string, Placement>();
  for (const each of primitivesOf(cluster)) {
    const id = nameOf(each);
    const place = places.get(id) ?? { nodes: [], promoted: [] };
    places.set(id, place);
    const destination = destinationOf(each);
    if (!destination || destination.node.name === lost) continue;
    place.nodes.push(destination.node.name);
    if (destination.role === Role.promoted) place.promoted.push(hostName(destination.node) ?? destination.node.name);
  }
  for (const { nodes } of places.values()) nodes.sort();
  return places;
}

/** Instances of an anonymous clone are not told apart, nor are replicas of a bundle. */
function nameOf(primitive: Primitive): string {
  const bundle = bundleOf(primitive);
  if (bundle) return bundle.id;
  return cloneOf(primitive) ? (primitive.xml.id ?? primitive.id) : primitive.id;
}

function compare(failure: Consequence['failure'], before: Placements, cluster: Cluster): Consequence {
  const after = placesOf(cluster, failure.kind === 'node' ? failure.node : undefined);
  const found = { down: [] as string[], unpromoted: [] as string[], promoted: [] as Shift[] };
  const fewer: Consequence['fewer'][number][] = [];
  const moved: Shift[] = [];
  for (const [resource, { nodes, promoted }] of before) {
    const now = after.get(resource) ?? { nodes: [], promoted: [] };
    if (nodes.length === 0) continue;
    if (now.nodes.length === 0) found.down.push(resource);
    else if (now.nodes.length < nodes.length) {
      fewer.push({ resource, before: nodes.length, after: now.nodes.length });
    } else if (now.nodes.join(' ') !== nodes.join(' ')) {
      const [from, to] = [without(nodes, now.nodes), without(now.nodes, nodes)];
      moved.push({ resource, from, to });
    }
    const to = without(now.promoted, promoted);
    if (to.length > 0) found.promoted.push({ resource, from: without(promoted, now.promoted), to });
    if (promoted.length > 0 && now.promoted.length === 0 && now.nodes.length > 0) found.unpromoted.push(resource);
  }
  const fenced = cluster.actions.flatMap(({ task, optional, node }) =>
    task === 'stonith' && !optional && node ? [node.name] : [],
  );
  const stall = stallOf(cluster);
  return {
    failure,
    ...found,
    fewer,
    moved,
    fenced: [...new Set(fenced)],
    downtime: [],
    ...(stall && { stalled: stall.text }),
  };
}

function without(list: readonly string[], others: readonly string[]): string[] {
  const rest = [...others];
  return list.filter((each) => {
    const at = rest.indexOf(each);
    if (at >= 0) rest.splice(at, 1);
    return at < 0;
  });
}

/** A line for what fails, and one for each consequence. */
export function consequenceText(consequence: Consequence): string {
  const { failure, down, fewer, unpromoted, promoted, moved, fenced, downtime, stalled, detection } = consequence;
  const what =
    failure.kind === 'node'
      ? `node ${failure.node} fails`
      : `resource ${failure.resource} keeps failing on ${failure.node}`;
  const lines = [
    ...(stalled === undefined ? [] : [`  ${stalled}`]),
    ...(detection === undefined ? [] : [`  with max-fail-ignore, detection takes up to ${detection}s`]),
    ...down.map((resource) => `  ${resource} is not recovered`),
    ...unpromoted.map((resource) => `  ${resource} has no promoted instance`),
    ...promoted.map(
      ({ resource, from, to }) =>
        `  ${resource} is promoted on ${to.join(', ')}${from.length > 0 ? ` instead of ${from.join(', ')}` : ''}`,
    ),
    ...fewer.map(({ resource, before, after }) => `  ${resource} has ${after} of ${before} instances`),
    ...moved.map(({ resource, from, to }) => `  ${resource} moves from ${from.join(', ')} to ${to.join(', ')}`),
    ...fenced.map((node) => `  ${node} is fenced`),
    ...downtime.map((each) => `  ${downtimeText(each)}`),
  ];
  return `${[`If ${what}:`, ...(lines.length > 0 ? lines : ['  no resource is affected'])].join('\n')}\n`;
}

export const isHarmful = ({ down, unpromoted, stalled }: Consequence): boolean =>
  down.length > 0 || unpromoted.length > 0 || stalled !== undefined;

/** Faults that need no failure to cause an outage, and that make the baseline of the audit unreliable. */
export function existingFaults(cib: Element, now: number): string[] {
  const cluster = schedule(cib, { now });
  return [...orderingCycles(cluster), stallOf(cluster)].flatMap((fault) => fault?.text ?? []);
}

export function auditSummary(consequences: readonly Consequence[], faults: readonly string[] = []): string {
  const harmful = consequences.filter(isHarmful);
  const count = `${consequences.length} ${consequences.length === 1 ? 'failure' : 'failures'} simulated`;
  if (harmful.length > 0) return `${count}: ${harmful.length} of them would cause a lasting outage.\n`;
  return `${count}: ${faults.length > 0 ? 'the errors above can cause an outage' : 'no single point of failure'}.\n`;
}
