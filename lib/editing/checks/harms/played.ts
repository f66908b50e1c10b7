/**
 * Finds the fencings and the second copies of a resource that a change would cause. To "play" a CIB is to simulate the
 * cluster's transitions on it. See docs/design/transaction.md.
 */

import { FENCING_REQUESTED } from '../../../../cib/cluster/fence.js';
import { withoutInstance } from '../../../../cib/cluster/find.js';
import { unsafelyForgotten } from '../../../../cib/cluster/forgetting.js';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { printableId } from '../../../../cib/cluster/model/relations.js';
import { findNode } from '../../../../cib/cluster/nodes.js';
import { historyIdOn, type Instance } from '../../../../cib/cluster/placement/instances.js';
import {
  idOf,
  instancesOf,
  isPresent,
  isSameRecord,
  mayBeUp,
  wasStopped,
} from '../../../../cib/cluster/placement/record.js';
import { firstOf, groupBy } from '../../../../cib/order/lists.js';
import { memoized } from '../../../../cib/order/memo.js';
import { tryOrUndefined } from '../../../../cib/result/error.js';
import { configuredPrimitives } from '../../../../cib/view/view.js';
import type { Element } from '../../../../cib/xml/element.js';
import type { ErasedHistory } from '../../../clients/cib/client.js';
import { allowsDiscovery } from '../../../scheduler/actions/probe.js';
import { schedule } from '../../../scheduler/schedule.js';
import { excessOf } from '../../../services/excess.js';
import { type CheckFinding, finding } from '../finding.js';
import { type Play, play } from './play.js';
import { recordOf, strandedIn, wayOutOf } from './record.js';

/** Whole CIBs in the latest schema. */
export interface Sides {
  readonly before: Element;
  readonly after: Element;
  /** As `after`, with the status that a whole CIB brings. The members then write theirs again. */
  readonly written?: Element | undefined;
  /** The histories that nodes are told to erase. `after` has the status after their probes. */
  readonly erased?: readonly ErasedHistory[] | undefined;
}

const MAX_LISTED = 5;

/**
 * An instance is stranded if it may run where the cluster cannot stop it: on an absent node, or after a failure.
 * @param isPartial whether ACLs may hide what the scheduler needs
 */
export async function playedHarms(
  { before, after, written = after, erased = [] }: Sides,
  now: number,
  isPartial: () => Promise<boolean>,
): Promise<CheckFinding[]> {
  const unpacked = memoized((cib: Element) => recordOf(cib, now));

  // 1. The change erases the record of an instance that may run.
  const staysUnprobed = unprobedAmong(erased, before, now);
  const forgotten = unsafelyForgotten(unpacked(before), {
    kind: 'write',
    after: () => unpacked(written),
    staysUnprobed,
  });
  if (forgotten.size > 0) return forgottenCopies([...forgotten.values()].flat(), staysUnprobed);

  // 2. It makes the cluster take an absent node for stopped.
  const stranded = strandedIn(unpacked(before));
  const takenForStopped = stranded.filter(({ place }) => !isPresent(place) && !mayBeUp(place, unpacked(after)));
  if (takenForStopped.length > 0) return secondCopies(takenForStopped, endOfProtection);

  // 3. The cluster's reaction does harm. The result is undefined if the scheduler rejects a CIB.
  const found = tryOrUndefined(() => harmsOfReaction(before, after, stranded, now));
  if (found?.length) return found;

  // 4. Without a reliable prediction, no stranded instance may lose what keeps it from starting elsewhere.
  const exposed = stranded.filter((each) => losesProtection(each, unpacked(after)));
  if (exposed.length === 0 || (found && !(await isPartial()))) return [];
  return secondCopies(exposed, endOfProtection);
}

/** The fencings and second copies that would not happen without the change. */
function harmsOfReaction(before: Element, after: Element, stranded: readonly Instance[], now: number): CheckFinding[] {
  const reaction = memoized((cib: Element) => play(cib, now, stranded.length === 0));
  const doubled = stranded.filter(
    (each) => isDoubled(each, reaction(after), before) && !isDoubled(each, reaction(before), before),
  );
  return [
    ...addedFencings(reaction(after), () => reaction(before)),
    ...secondCopies(doubled, (ids) => `this would start a second copy of ${ids}, which may still run`),
  ];
}

const endOfProtection = (ids: string): string => `this would end the protection of ${ids}, which may still run`;

/** A test for the erased instances that no probe would find again. A deleted resource needs none: nothing starts it. */
function unprobedAmong(erased: readonly ErasedHistory[], cib: Element, now: number): (instance: Instance) => boolean {
  const placed = memoized((root: Element) => schedule(root, { now, noCounts: true, locationOnly: true }));
  return ({ primitive, place }) => {
    const id = historyIdOn(primitive, place);
    if (primitive.removed || !isPresent(place)) return false;
    if (!erased.some(({ node, resource }) => node === place.id && resource === id)) return false;
    const { resourcesById, options } = placed(cib);
    const resource = resourcesById.get(primitive.id);
    const node = findNode(placed(cib), place.name);
    return !options.startupProbes || (resource !== undefined && node !== undefined && !allowsDiscovery(resource, node));
  };
}

function forgottenCopies(
  forgotten: readonly Instance[],
  staysUnprobed: (instance: Instance) => boolean,
): CheckFinding[] {
  const problem = (ids: string): string => `this would erase the record that ${ids} may still run`;
  const wayOut = 'where no probe would find it: stop it, or enable its probes, first';
  return [
    ...secondCopies(
      forgotten.filter((each) => !staysUnprobed(each)),
      problem,
    ),
    ...secondCopies(forgotten.filter(staysUnprobed), problem, wayOut),
  ];
}

function secondCopies(
  instances: readonly Instance[],
  problem: (ids: string) => string,
  wayOut?: string,
): CheckFinding[] {
  return [...groupBy(instances, ({ place }) => place)].map(([node, same]) => {
    const ids = firstOf([...new Set(same.map(idOf))], MAX_LISTED);
    const hasFailed = same.some(({ state }) => state !== 'active');
    const text = `${problem(ids)} on ${node.name}, ${wayOut ?? wayOutOf(node, undefined, hasFailed)}`;
    return { ...finding('second-copy', text), serious: true, word: node.name };
  });
}

/** A guest node is only restarted with its resource. */
const isHealthy = (node: Node): boolean => node.kind !== 'guest' && !node.unclean && (node.online || wasStopped(node));

function addedFencings({ fencings: added, first }: Play, earlier: () => Play): CheckFinding[] {
  return [...added].flatMap(([name, reason]) => {
    if (reason === FENCING_REQUESTED || findNode(first, name)?.remote?.removed) return [];
    const node = findNode(earlier().first, name);
    if (!node || !isHealthy(node) || earlier().fencings.has(name)) return [];
    const text = `this would fence ${name}, ${wayOutOf(node, reason?.replace(/ \(.*/, ''))}`;
    return { ...finding('fences-node', text), serious: true, word: name };
  });
}

const agentsIn = memoized(
  (cib: Element) => new Map(configuredPrimitives(cib).map(({ id, agent }) => [id, JSON.stringify(agent)])),
);

/** Whether the resource also runs elsewhere at the end, although nothing has fenced, stopped or probed this instance. */
function isDoubled(instance: Instance, { first, fencings, steps, end }: Play, before: Element): boolean {
  const node = instance.place.name;
  const id = withoutInstance(idOf(instance));
  const earlier = agentsIn(before);
  const later = agentsIn(first.cib);
  const isRemoved = earlier.has(id) && !later.has(id);
  const isStoppedOrProbed = steps
    .filter(({ action, task }) => !action.pseudo && (task === 'stop' || task === 'monitor'))
    .some((step) => step.node.name === node && printableId(step.primitive) === idOf(instance));
  if (isStoppedOrProbed && !isRemoved) return false;
  // XML does not show a rename, so any new resource of the same agent may be the removed one. It counts on the same node
  // too, because what has blocked the instance may drive it elsewhere.
  const isSuccessor = (other: string): boolean =>
    isRemoved && !earlier.has(other) && later.get(other) === earlier.get(id);
  const others = instancesOf(end()).filter((each) => {
    const other = withoutInstance(idOf(each));
    return other === id ? each.place.name !== node : isSuccessor(other);
  });
  // A start that does not wait for the fencing also happens if that fails.
  const unfenced = others.filter(({ primitive }) => !fencings.has(node) || !primitive.requires.endsWith('fencing'));
  return excessOf([instance, ...unfenced]).includes(instance);
}

/** The rule for a change that cannot be played. A lost node may always be fenced. */
function losesProtection(instance: Instance, after: Cluster): boolean {
  const { primitive, place } = instance;
  const later = instancesOf(after).find((each) => isSameRecord(each, instance))?.primitive;
  if (primitive.cluster.options.fencingEnabled && !after.options.fencingEnabled) return true;
  if (!later || place.unclean) return false;
  return (later.removed && !primitive.removed) || (later.managed && !later.blocked && !primitive.managed);
}
