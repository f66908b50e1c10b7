/** Records resource history as a controller does, so that the next scheduler run gets realistic input. */

import { withoutInstance } from '../../cib/cluster/find.js';
import { hardErrorsIn } from '../../cib/cluster/history/corrected.js';
import { entryIds } from '../../cib/cluster/history/entry.js';
import { instanceName } from '../../cib/cluster/history/instance-name.js';
import { digestTask, keepDigests } from '../../cib/cluster/history/kept-digests.js';
import { Exit, expectedExit, intervalOf, isFailureEntry, lastId } from '../../cib/cluster/history/operation.js';
import { exitOf } from '../../cib/cluster/history/record.js';
import { isEndedMonitor } from '../../cib/cluster/history/running.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { historiesIn } from '../../cib/cluster/model/history.js';
import type { Node } from '../../cib/cluster/model/node.js';
import type { Primitive, Resource } from '../../cib/cluster/model/resource.js';
import { calculateDigests } from '../../cib/cluster/operations/digest.js';
import { isPendingEntry } from '../../cib/cluster/placement/instances.js';
import { int } from '../../cib/number/int.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import type { Element } from '../../cib/xml/element.js';
import { resourceXml } from '../scheduler/graph/graph-xml.js';
import { nextCallId, recordResult } from '../simulation/result.js';
import { type Fault, transientPairs, type World } from './world.js';

export interface Operation {
  readonly primitive: Primitive;
  readonly node: Node;
  readonly task: string;
  readonly intervalMs: number;
}

const historyName = (resource: Resource): string => resourceXml(resource).id ?? resource.id;

function historyOf(world: World, primitive: Primitive, node: Node): Element {
  const state = world.stateOf(node);
  const numbered = primitive.historyId ?? primitive.id;
  const name = instanceName(historyName(primitive), numbered, (id) => {
    const isActive = id === numbered && primitive.activeNodes.includes(node);
    return world.simulated.history(state, id) && (isActive ? 'active' : 'stopped');
  });
  return world.simulated.history(state, name) ?? world.simulated.addHistory(state, name, {});
}

export function record(
  world: World,
  { primitive, node, task, intervalMs }: Operation,
  exit: number,
  expected: number,
): void {
  const history = historyOf(world, primitive, node);
  for (const [name, value] of Object.entries(primitive.agent)) {
    if (value === undefined) history.unset(name);
    else history.set(name, value);
  }
  // Old entries lack the node, and would not be ordered by their call IDs.
  for (const entry of history.elements()) entry.set('on_node', node.name);
  const resource = history.id ?? '';
  const keeps = task === 'demote' && primitive.cluster.safeguards;
  const replaced = keeps ? history.child('lrm_rsc_op', lastId(resource))?.cloneShallow() : undefined;
  recordResult(
    history,
    { resource, task, intervalMs, exit, expected, node: node.name, reason: 'simulated failure' },
    world.simulated.now,
  );
  for (const id of entryIds({ resource, task, interval: intervalMs, failed: exit !== expected })) {
    const entry = history.child('lrm_rsc_op', id);
    if (!entry) continue;
    setDigest(entry, { primitive, node, task, intervalMs });
    keepDigests(entry, replaced);
  }
}

/** History entries are reused for later operations, and a stale digest would look like a parameter change. */
function setDigest(entry: Element, { primitive, node, task, intervalMs }: Operation): void {
  entry.set('op-digest', calculateDigests(primitive, node, { task, intervalMs }).all);
  for (const name of ['op-restart-digest', 'op-secure-digest']) entry.unset(name);
}

/** Records a reload: updates the digests to the current parameters, and keeps the role. */
export function recordReload(world: World, operation: Operation): void {
  for (const entry of historyOf(world, operation.primitive, operation.node).elements()) {
    if (intervalOf(entry) === 0) setDigest(entry, { ...operation, task: digestTask(entry) || 'start' });
  }
}

export function eraseHistory(
  world: World,
  primitive: Primitive,
  node: Node,
  matches: (entry: Element) => boolean = () => true,
): void {
  const history = historyOf(world, primitive, node);
  for (const entry of history.elements()) if (matches(entry)) entry.remove();
  if (history.children.length === 0) history.unset('shutdown-lock');
}

/** Once the target's record of a live migration is erased, that of the source would show it as unfinished. */
export function eraseMigrationsTo(world: World, primitive: Primitive, target: Node): void {
  const leadsThere = (entry: Element): boolean =>
    entry.get('operation') === 'migrate_to' && entry.get('migrate_target') === target.name && !isFailureEntry(entry);
  const name = primitive.historyId ?? primitive.id;
  for (const state of world.cib.child('status')?.elements('node_state') ?? [])
    for (const entry of world.simulated.history(state, name)?.elements() ?? []) if (leadsThere(entry)) entry.remove();
}

/** @param least the minimum for the new fail count */
export function raiseFailCount(world: World, { primitive, node, task, intervalMs }: Operation, least = 1): void {
  const suffix = `${historyName(primitive)}#${task}_${intervalMs}`;
  const text = world.simulated.attribute(world.stateOf(node), `fail-count-${suffix}`);
  const count = Math.max(least, text === 'INFINITY' ? INFINITY_SCORE : int(text, 0) + 1);
  world.setAttribute(node, `fail-count-${suffix}`, count >= INFINITY_SCORE ? 'INFINITY' : String(count));
  world.setAttribute(node, `last-failure-${suffix}`, String(world.simulated.now));
}

export function clearFailures(world: World, primitive: Primitive, node: Node): void {
  const nameOf = (id: string): string => (primitive.unique ? id : withoutInstance(id));
  world.deleteAttributes(
    node,
    (name) => nameOf(/^(?:fail-count|last-failure)-([^#]+)/.exec(name)?.[1] ?? '') === nameOf(primitive.id),
  );
  const hasFailed = (entry: Element): boolean => entry.get('operation') !== 'monitor' && exitOf(entry) !== Exit.ok;
  eraseHistory(world, primitive, node, (entry) => isFailureEntry(entry) || hasFailed(entry));
}

/**
 * Records the pending operations as successful.
 * @returns whether there were any
 */
export function completePending({ cib, simulated, assumptions }: World): boolean {
  const isPending = (entry: Element): boolean =>
    entry.name === 'lrm_rsc_op' && isPendingEntry(entry) && !isEndedMonitor(entry);
  const status = cib.child('status');
  if (!status?.some(isPending)) return false;
  for (const entry of [...status.walk()].filter(isPending)) {
    entry.set('op-status', '0').set('rc-code', String(expectedExit(entry)));
    entry.set('call-id', String(nextCallId(entry.parent as Element))).set('last-rc-change', String(simulated.now));
  }
  assumptions.add('the operations in progress succeed');
  return true;
}

export function setShutdownLock(world: World, { primitive, node }: Operation, since: number): void {
  const history = historyOf(world, primitive, node);
  if (since > 0) history.set('shutdown-lock', String(since));
  else history.unset('shutdown-lock');
}

/** The hard errors in the status section, as faults that persist after a reboot or cleanup. */
export function hostFaults({ cib, assumptions }: World, cluster: Cluster): Fault[] {
  const errors = (cib.child('status')?.elements('node_state') ?? []).flatMap((state) =>
    historiesIn(state).flatMap((history) => hardErrorsIn(cluster, state.get('uname') ?? '', history)),
  );
  return errors.flatMap(({ resource, node, action, exit, isCorrected }) => {
    if (isCorrected) {
      assumptions.add(`the new parameters of ${resource} are valid`);
      return [];
    }
    const fault: Fault = { resource, task: action === 'probe' ? 'monitor' : 'start', node, exit };
    // This result means that the configuration is invalid for every node.
    return exit === Exit.notConfigured ? [fault, { ...fault, task: 'start', node: undefined }] : fault;
  });
}

/** The transient attributes that rules read. */
export function attributesInRules({ cib }: World): string[] {
  const pairs = cib.child('status')?.elements('node_state').flatMap(transientPairs) ?? [];
  const transient = new Set(pairs.map((pair) => pair.get('name')));
  const read = [...(cib.child('configuration')?.child('constraints')?.walk() ?? [])].flatMap(
    (element) => element.get('attribute') ?? element.get('score-attribute') ?? [],
  );
  return [...new Set(read)].filter((name) => transient.has(name));
}
