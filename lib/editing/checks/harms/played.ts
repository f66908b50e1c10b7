/** The second copies and the fencings that a change adds. See docs/design/transaction.md. */

import { FENCING_REQUESTED } from '../../../../cib/cluster/fence.js';
import { withoutInstance } from '../../../../cib/cluster/find.js';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { printableId } from '../../../../cib/cluster/model/relations.js';
import { findNode } from '../../../../cib/cluster/nodes.js';
import type { Instance } from '../../../../cib/cluster/placement/instances.js';
import { firstOf, groupBy } from '../../../../cib/order/lists.js';
import { memoized } from '../../../../cib/order/memo.js';
import { tryOrUndefined } from '../../../../cib/result/error.js';
import { configuredPrimitives } from '../../../../cib/view/view.js';
import type { Element } from '../../../../cib/xml/element.js';
import { excessOf } from '../../../services/excess.js';
import { type CheckFinding, finding } from '../finding.js';
import { type Play, play } from './play.js';
import {
  idOf,
  instancesOf,
  isPresent,
  isSameRecord,
  mayBeUp,
  recordOf,
  strandedIn,
  wasStopped,
  wayOutOf,
} from './record.js';

/** Whole CIBs in the latest schema. */
export interface Sides {
  readonly before: Element;
  readonly after: Element;
  /** As `after`, with the status that a whole CIB brings. The members then write theirs again. */
  readonly written?: Element | undefined;
}

const MAX_LISTED = 5;

/** @param isPartial whether ACLs may hide what the scheduler needs */
export async function playedHarms(
  { before, after, written = after }: Sides,
  now: number,
  isPartial: () => Promise<boolean>,
): Promise<CheckFinding[]> {
  const record = memoized((cib: Element) => recordOf(cib, now));
  const stranded = strandedIn(record(before));
  const erased = erasedBy(stranded, record(before), () => record(written));
  if (erased.length > 0) return secondCopies(erased, (ids) => `this would erase the record that ${ids} may still run`);
  const dropped = stranded.filter(({ place }) => !isPresent(place) && !mayBeUp(place, record(after)));
  if (dropped.length > 0) return secondCopies(dropped, endOfProtection);

  const played = memoized((cib: Element) => play(cib, now, stranded.length === 0));
  const found = tryOrUndefined(() => {
    const doubled = stranded.filter(
      (each) => isDoubled(each, played(after), before) && !isDoubled(each, played(before), before),
    );
    return [
      ...fencings(played(after), () => played(before)),
      ...secondCopies(doubled, (ids) => `this would start a second copy of ${ids}, which may still run`),
    ];
  });
  if (found?.length) return found;
  const exposed = stranded.filter((each) => losesProtection(each, record(after)));
  if (exposed.length === 0 || (found && !(await isPartial()))) return [];
  return secondCopies(exposed, endOfProtection);
}

const endOfProtection = (ids: string): string => `this would end the protection of ${ids}, which may still run`;

/** The cluster forgets a remote node with its connection, and does not stop what is unmanaged there. */
function erasedBy(stranded: readonly Instance[], before: Cluster, after: () => Cluster): Instance[] {
  const absent = stranded.filter(({ place }) => !isPresent(place));
  const unmanaged = instancesOf(before).filter(({ place, primitive }) => place.kind === 'remote' && !primitive.managed);
  const isKnown = ({ place }: Instance): boolean =>
    place.kind !== 'remote' || place.remote?.removed || findNode(after(), place.name)?.remote?.removed === false;
  const kept = absent.length > 0 ? instancesOf(after()) : [];
  return [
    ...absent.filter((each) => !kept.some((other) => isSameRecord(each, other))),
    ...[...absent, ...unmanaged].filter((each) => !isKnown(each)),
  ];
}

function secondCopies(instances: readonly Instance[], problem: (ids: string) => string): CheckFinding[] {
  return [...groupBy(instances, ({ place }) => place)].map(([node, same]) => {
    const text = `${problem(firstOf([...new Set(same.map(idOf))], MAX_LISTED))} on ${node.name}, ${wayOutOf(
      node,
      undefined,
      same.some(({ state }) => state !== 'active'),
    )}`;
    return { ...finding('second-copy', text), serious: true, word: node.name };
  });
}

/** A guest node is only restarted with its resource. */
const isHealthy = (node: Node): boolean => node.kind !== 'guest' && !node.unclean && (node.online || wasStopped(node));

function fencings({ fencings: added, first }: Play, earlier: () => Play): CheckFinding[] {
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
  const isSettled = steps
    .filter(({ action, task }) => !action.pseudo && (task === 'stop' || task === 'monitor'))
    .some((step) => step.node.name === node && printableId(step.primitive) === idOf(instance));
  if (isSettled && !isRemoved) return false;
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
