/** Decides what is probed because it has become managed again, and what the DC is to record. See docs/design/reprobes.md. */
import { epoch, recheckBy } from '../../../cib/cluster/context.js';
import { Exit } from '../../../cib/cluster/history/operation.js';
import {
  canChangeByHand,
  hasRefutableFailure,
  lastingFailure,
  policyOf,
  reprobeRecordOf,
} from '../../../cib/cluster/history/outdated.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { primitivesOf, printableId } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import {
  configuredOperations,
  isRecurringMonitor,
  type OperationConfig,
} from '../../../cib/cluster/operations/config.js';
import { operationsOn } from '../../../cib/cluster/placement/instances.js';
import {
  type EarlierFailure,
  isEmptyRecord,
  type Leaving,
  NO_REPROBES,
  REPROBE,
  type Reprobe,
  type ReprobeRecord,
  readReprobe,
  type Unmanaged,
} from '../../../cib/document/reprobes.js';
import { addTo } from '../../../cib/order/lists.js';
import { decideStopOrder } from '../orderings/former.js';
import { isForOwnDc } from '../own-dc.js';
import { decideHomes, unblocks } from './doubts.js';
import { decideUses } from './in-use.js';
import { probeLeavingNodes, probeManualActions } from './last-probes.js';

interface Reprobes {
  readonly round: number;
  readonly unmanaged: readonly Unmanaged[];
  readonly failed: readonly EarlierFailure[];
  readonly leaving: readonly Leaving[];
  /** Nodes by resource. */
  readonly due: ReadonlyMap<string, ReadonlySet<Node>>;
  /** Node names by resource, for those that are no longer configured. */
  readonly postponed: ReadonlyMap<string, string[]>;
  /** The `pairKey` of those that `resource-discovery` allows. */
  readonly allowed: Set<string>;
}

const known = new WeakMap<Cluster, Reprobes>();

const pairKey = ({ resource = '', node = '' }: Unmanaged): string => `${resource} ${node}`;

function unmanagedIn(cluster: Cluster, primitives: readonly Resource[]): Map<string, Unmanaged> {
  const lacksDevice = cluster.options.fencingEnabled && !cluster.haveFencing;
  const all: Unmanaged[] = primitives.flatMap((each) =>
    lacksDevice || !each.isConfiguredManaged ? { resource: printableId(each) } : [],
  );
  for (const { maintenance, name, running } of cluster.nodes) {
    if (!maintenance) continue;
    all.push({ node: name });
    for (const each of running) if (canChangeByHand(each)) all.push({ resource: printableId(each), node: name });
  }
  return new Map(all.map((each) => [pairKey(each), each]));
}

/** A failure is listed as its resource becomes unmanaged, and stays listed while it lasts. */
function earlierFailures({ nodes }: Cluster, primitives: readonly Resource[]): EarlierFailure[] {
  const failures = new Map<string, EarlierFailure>();
  for (const primitive of primitives)
    for (const node of nodes) {
      const lasting = lastingFailure(primitive, node, operationsOn(primitive, node));
      if (!lasting) continue;
      const failure = { resource: printableId(primitive), node: node.name, exit: lasting.exit };
      failures.set(pairKey(failure), failure);
    }
  return [...failures.values()];
}

/** Compares what is unmanaged with the DC's record. Runs before the probes are scheduled. */
export function findReprobes(cluster: Cluster): void {
  const primitives = primitivesOf(cluster).filter(canChangeByHand);
  const unmanaged = unmanagedIn(cluster, primitives);
  const record = reprobeRecordOf(cluster);
  const hasNews = unmanaged.size + cluster.changedByHand.length > 0 || primitives.some(({ leaving }) => leaving);
  if ((record === NO_REPROBES && !hasNews) || !isForOwnDc(cluster)) return;
  const released = record.unmanaged.filter((each) => !unmanaged.has(pairKey(each)));
  const resources = new Set(released.map(({ resource }) => resource));
  const nodes = new Set(released.flatMap(({ resource, node }) => (resource ? [] : node)));
  const dueNodes = (id: string): Node[] =>
    cluster.nodes.filter(
      ({ name }) => resources.has(id) || nodes.has(name) || record.due.get(id)?.includes(name) === true,
    );
  const due = new Map([...new Set(primitives.map(printableId))].map((id) => [id, new Set(dueNodes(id))]));
  probeManualActions(cluster, primitives, due);
  const leaving = probeLeavingNodes(cluster, [...unmanaged.values()], due);
  // A deleted resource can return to its old history, as after an erasure of the configuration.
  const deleted = primitivesOf(cluster).filter((each) => each.removed && !due.has(printableId(each)));
  const postponed = new Map<string, string[]>();
  for (const each of deleted) {
    const names = dueNodes(printableId(each)).flatMap((node) => (operationsOn(each, node).length > 0 ? node.name : []));
    if (names.length > 0) postponed.set(printableId(each), names);
  }
  const round = record.round + Number(released.length > 0);
  const failed = earlierFailures(cluster, primitives);
  known.set(cluster, {
    round,
    unmanaged: [...unmanaged.values()],
    failed,
    due,
    postponed,
    leaving,
    allowed: new Set(),
  });
}

export const isReprobeDue = (primitive: Resource, node: Node): boolean =>
  known.get(primitive.cluster)?.due.get(printableId(primitive))?.has(node) === true;

/**
 * Called for each primitive that may be probed on a node.
 * @returns the instance to probe if the record demands it: for an anonymous clone, the one that counts as active there
 */
export function instanceToReprobe(primitive: Resource, node: Node): Resource | undefined {
  if (!isReprobeDue(primitive, node)) return undefined;
  const resource = printableId(primitive);
  known.get(primitive.cluster)?.allowed.add(pairKey({ resource, node: node.name }));
  return (!primitive.unique && node.running.find((each) => printableId(each) === resource)) || primitive;
}

function recordedExit({ activeNodes, role }: Resource, node: Node): number {
  if (!activeNodes.includes(node)) return Exit.notRunning;
  return role === Role.promoted ? Exit.runningPromoted : Exit.ok;
}

function ignoresMonitorFailures(primitive: Resource, node: Node): boolean {
  const monitors = configuredOperations(primitive).filter(isRecurringMonitor);
  const isIgnored = ({ intervalMs }: OperationConfig): boolean =>
    policyOf(primitive, node, 'monitor', intervalMs) === 'ignore';
  return monitors.length > 0 && monitors.every(isIgnored);
}

/** What the probe's result does to a failure in the history. */
function failureHandling(primitive: Resource, node: Node): Pick<Reprobe, 'mustReplace' | 'isBlocked' | 'ignored'> {
  const { blocked, managed, activeNodes } = primitive;
  const entries = operationsOn(primitive, node);
  const failure = lastingFailure(primitive, node, entries);
  // The history may be wrong, so it stays only if nothing acts on it.
  if (failure?.policy === 'block' && (blocked || !managed)) return { isBlocked: true };
  if (failure?.policy === 'ignore' && (activeNodes.includes(node) || !managed)) return { ignored: failure.exit };
  // An ignored failure may persist after its entry has expired.
  const ignoresErrors = activeNodes.includes(node) && ignoresMonitorFailures(primitive, node);
  return { mustReplace: hasRefutableFailure(entries) || undefined, ignored: ignoresErrors ? Exit.error : undefined };
}

export function markReprobe(probe: Action, primitive: Resource, node: Node): void {
  const { cluster, probed, activeNodes, parameterChange, startPending } = primitive;
  const isActive = activeNodes.includes(node);
  const reprobe: Reprobe = {
    round: known.get(cluster)?.round ?? 0,
    resource: printableId(primitive),
    node: node.name,
    recorded: probed.has(node) ? recordedExit(primitive, node) : undefined,
    ...failureHandling(primitive, node),
    isRedefined: (isActive && (parameterChange !== undefined || startPending)) || undefined,
  };
  probe.setMeta(REPROBE, JSON.stringify(reprobe));
  // A result that is recorded must read like that of a first probe.
  probe.setMeta('op_target_rc', String(Exit.notRunning));
}

export const isReprobe = ({ task, meta }: Action): boolean => task === 'monitor' && meta.has(REPROBE);

export const reprobeOf = ({ meta }: Action): Reprobe | undefined => readReprobe(meta.get(REPROBE));

/**
 * @param former as it is scheduled if no resource is leaving
 * @returns the record for the status section; undefined if that has none, and needs none
 */
export function decideReprobes(cluster: Cluster, former = cluster): ReprobeRecord | undefined {
  const reprobes = known.get(cluster);
  const homes = isForOwnDc(cluster) ? decideHomes(cluster) : [];
  if (unblocks(cluster, homes)) recheckBy(cluster, epoch(cluster) + 1);
  if (!reprobes) return homes.length > 0 ? { ...NO_REPROBES, homes } : undefined;
  const { round, unmanaged, failed, postponed, leaving, allowed } = reprobes;
  // A lost node can return with its history.
  const mayReturn = ({ online, unclean, name }: Node): boolean =>
    (!online || unclean) && (cluster.history.get(name)?.size ?? 0) > 0;
  const due = new Map(postponed);
  for (const [resource, nodes] of reprobes.due)
    for (const node of nodes)
      if (allowed.has(pairKey({ resource, node: node.name })) || mayReturn(node)) addTo(due, resource, node.name);
  const order = decideStopOrder(cluster, former.orderings);
  const record = { round, unmanaged, failed, due, homes, leaving, order, inUse: decideUses(cluster, order) };
  return isEmptyRecord(record) && reprobeRecordOf(cluster) === NO_REPROBES ? undefined : record;
}
