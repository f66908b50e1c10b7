/** How the running resources that a change removes are stopped before it. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { resourcesIn } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { withStatus } from '../impact/edits.js';
import { predictTransition } from '../impact/predict.js';
import { heldCopy } from './held.js';
import { awaitsFencing } from './removed.js';

export interface Stop {
  readonly purpose: 'removal' | 'deletion';
  /** The removed resources, and for a `deletion` also their dependants that the change interrupts in any case. */
  readonly held: readonly string[];
  /** The CIB with that hold. */
  readonly cib: Element;
}

/**
 * @param ids the running resources that the change removes
 * @param before the CIB with its status
 * @param sparesRemaining keep their dependants running. That also holds while a node is unfenced, because they could
 *   not start again.
 */
export async function stopBefore(
  ids: readonly string[],
  before: Element,
  after: Element,
  sparesRemaining: boolean,
  now: number,
): Promise<Stop> {
  const plain: Stop = { purpose: 'removal', held: ids, cib: heldCopy(before, ids) };
  if (!sparesRemaining && !(await awaitsFencing(before, now))) return plain;
  const remaining = new Set(resourcesIn(after).map(({ id }) => id));
  const interrupted = async (cib: Element): Promise<(readonly [id: string, node: string | undefined])[]> =>
    (await predictTransition(before, cib, now)).effects
      .filter(({ subject, interrupts }) => interrupts && remaining.has(withoutInstance(subject)))
      .map(({ subject, from }) => [withoutInstance(subject), from]);
  const dependants = await interrupted(plain.cib);
  if (dependants.length === 0) return plain;
  const unavoidable = new Set((await interrupted(withStatus(after, before.child('status')))).map(String));
  const spared = new Set(dependants.flatMap((each) => (unavoidable.has(String(each)) ? [] : each[0])));
  if (spared.size === 0) return plain;
  const held = [...new Set([...ids, ...dependants.flatMap(([id]) => (spared.has(id) ? [] : id))])];
  return { purpose: 'deletion', held, cib: heldCopy(before, held, 'deletion-0') };
}
