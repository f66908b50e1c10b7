/** The stop of removed resources for the low-level tools, which must not interrupt a resource that remains. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import { resourcesOf } from '../../../cib/references/constraints.js';
import { referableIds } from '../../../cib/references/tree.js';
import { constraintView, resourcesIn, sectionIn } from '../../../cib/view/view.js';
import { type Element, equal, positionOf } from '../../../cib/xml/element.js';
import { withStatus } from '../impact/edits.js';
import { heldCopy } from './held.js';
import { BY_TARGET_ROLE, type HoldMethod } from './hold.js';
import { splitSets } from './split-sets.js';

/** What makes remaining resources depend on removed ones. The change ends both kinds anyway. */
export interface Links {
  /** Orders and colocations, with their positions. During the stop they are dropped, or replaced by their parts. */
  readonly constraints: readonly (readonly [element: Element, position: number, parts: readonly Element[]])[];
  /** The members of groups in their usual order, and with the removed ones last. */
  readonly groups: readonly {
    readonly id: string;
    readonly usual: readonly string[];
    readonly cut: readonly string[];
  }[];
}

export const NO_LINKS: Links = { constraints: [], groups: [] };

export interface SparingStop {
  readonly ids: readonly string[];
  readonly links: Links;
}

/**
 * @param ids the running resources that the change removes
 * @param before the CIB with its status
 * @returns those that can stop first, and the links to cut for that
 */
export async function sparingStop(
  ids: readonly string[],
  before: Element,
  after: Element,
  now: number,
): Promise<SparingStop> {
  const { predictTransition } = await import('../impact/predict.js');
  const remaining = new Set(resourcesIn(after).map(({ id }) => id));
  const interrupted = async (cib: Element): Promise<string[]> =>
    (await predictTransition(before, cib, now)).effects
      .flatMap(({ subject, interrupts }) => (interrupts ? withoutInstance(subject) : []))
      .filter((id) => remaining.has(id));
  const byPlainStop = await interrupted(heldCopy(before, ids));
  if (byPlainStop.length === 0) return { ids, links: NO_LINKS };
  const byChange = new Set(await interrupted(withStatus(after, before.child('status'))));
  const areUnavoidable = (others: readonly string[]): boolean => others.every((id) => byChange.has(id));
  if (areUnavoidable(byPlainStop)) return { ids, links: NO_LINKS };
  const links = linksOf(before, after, remaining, byChange);
  const spares = async (some: readonly string[]): Promise<boolean> =>
    areUnavoidable(await interrupted(sparingCopy(before, { ids: some, links })));
  const sparingAmong = async (some: readonly string[]): Promise<string[]> => {
    if (await spares(some)) return [...some];
    const half = Math.floor(some.length / 2);
    return half === 0 ? [] : [...(await sparingAmong(some.slice(0, half))), ...(await sparingAmong(some.slice(half)))];
  };
  const found = await sparingAmong(ids);
  return { ids: found.length === ids.length || (await spares(found)) ? found : [], links };
}

/** @param stopping these stop in any case, and so keep their order */
function linksOf(
  before: Element,
  after: Element,
  remaining: ReadonlySet<string>,
  stopping: ReadonlySet<string>,
): Links {
  const resources = resourcesIn(before);
  const isSpared = ({ id }: { readonly id: string }): boolean => remaining.has(id) && !stopping.has(id);
  const spared = new Set(resources.flatMap((each) => (each.within().some(isSpared) ? each.id : [])));
  const kept = new Set(
    sectionIn(after, 'constraints')
      ?.elements()
      .map(({ id }) => id),
  );
  const removed = new Set(resources.flatMap(({ id }) => (remaining.has(id) ? [] : id)));
  const partsOf = (element: Element): Element[] | undefined => {
    const { kind, dependent, primary, sets } = constraintView(element);
    if (sets.length > 0)
      return splitSets(
        element,
        before,
        (id) => removed.has(id),
        (id) => spared.has(id),
      );
    const isLink =
      (kind === 'order' || kind === 'colocation') && spared.has(dependent.id) && !remaining.has(primary.id);
    return isLink && !kept.has(element.id) ? [] : undefined;
  };
  const constraints = (sectionIn(before, 'constraints')?.elements() ?? []).flatMap((element) => {
    const parts = partsOf(element);
    return parts ? [[element, positionOf(element), parts] as const] : [];
  });
  const groups = resources.flatMap(({ id, element, members }) => {
    if (element.name !== 'group' || !spared.has(id)) return [];
    const usual = members.map((member) => member.id);
    return { id, usual, cut: usual.toSorted((a, b) => Number(remaining.has(b)) - Number(remaining.has(a))) };
  });
  return {
    constraints,
    groups: groups.filter(({ usual, cut }) => usual.join() !== cut.join()),
  };
}

/** A copy of the CIB in which the resources stop. */
export function sparingCopy(cib: Element, { ids, links }: SparingStop, token?: string): Element {
  const copy = heldCopy(cib, ids, token);
  const section = sectionIn(copy, 'constraints');
  for (const [element, , parts] of links.constraints) {
    const present = section?.child(element.name, element.id);
    // The parts are those of this version.
    if (!present || (parts.length > 0 && !equal(present, element))) continue;
    for (const part of parts) section?.insert(part.clone(), positionOf(present));
    present.remove();
  }
  for (const { id, usual, cut } of links.groups) reorder(copy, id, usual, cut);
  return copy;
}

/** Does nothing unless the group has exactly the members of `from`. */
function reorder(cib: Element, id: string, from: readonly string[], to: readonly string[]): void {
  const group = resourcesIn(cib).find((each) => each.id === id)?.element;
  const members = group?.elements('primitive') ?? [];
  if (!group || members.map((member) => member.id).join() !== from.join()) return;
  const positions = members.map(positionOf);
  for (const [at, position] of positions.entries())
    group.children[position] = members.find((member) => member.id === to[at]) as Element;
}

/** Puts back the links between the resources that still exist. */
function withLinks(cib: Element, { constraints, groups }: Links): Element {
  if (constraints.length + groups.length === 0) return cib;
  const copy = withStatus(cib, undefined).clone();
  const existing = new Set(referableIds(copy));
  const section = sectionIn(copy, 'constraints');
  const restorable = constraints.filter(([element]) => resourcesOf(element).every((id) => existing.has(id)));
  for (const link of constraints) {
    for (const part of link[2]) {
      const present = section?.child(part.name, part.id);
      // The part that has the constraint's id may be all that the removal has left of it.
      if (present && (part.id !== link[0].id || (restorable.includes(link) && equal(present, part)))) present.remove();
    }
  }
  for (const [element, position] of restorable) {
    if (!section?.child(element.name, element.id))
      section?.insert(element.clone(), Math.min(position, section.children.length));
  }
  for (const { id, usual, cut } of groups) reorder(copy, id, cut, usual);
  return withStatus(copy, cib.child('status'));
}

/** @param current gives the links that the removal cuts, which may change before it holds a resource */
export const cuttingLinks = (current: () => Links): HoldMethod => ({
  ...BY_TARGET_ROLE,
  add: (cib, ids, token) => sparingCopy(cib, { ids, links: current() }, token),
  remove: (cib, tokens, keepsSets) => withLinks(BY_TARGET_ROLE.remove(cib, tokens, keepsSets), current()),
});
