/** Which of the sets of a resource, node or section define a name, and in which order the cluster reads them. */

import { parseScore } from '../number/score.js';
import type { RuleContext } from '../rules/context.js';
import { unpackNvpairs } from '../rules/nvpairs.js';
import { resolveReference } from '../rules/reference.js';
import type { Element } from '../xml/element.js';

export interface Definition {
  readonly pair: Element;
  readonly set: Element;
  /** It does not come from a template or through `id-ref`. */
  readonly isOwn: boolean;
}

export function ancestorNamed(element: Element, name: string): Element | undefined {
  let at = element.parent;
  while (at && at.name !== name) at = at.parent;
  return at ?? undefined;
}

export const hasRule = (set: Element): boolean => set.child('rule') !== undefined;

/** A set that always applies, and can take a pair. */
export const isPlainSet = (set: Element): boolean => !hasRule(set) && !set.has('id-ref');

export const rankOf = (set: Element): number =>
  set.id === 'cib-bootstrap-options' ? Number.MAX_SAFE_INTEGER : (parseScore(set.get('score') ?? '0') ?? 0);

/** Sets by descending score, with later sets first on a tie. Includes referenced sets and the template's sets. */
export function rankedSets(owner: Element, kind: string): Element[] {
  const name = owner.get('template');
  const template = name === undefined ? undefined : ancestorNamed(owner, 'resources')?.child('template', name);
  return [...(template?.elements(kind) ?? []), ...owner.elements(kind)]
    .flatMap((set) => resolveReference(set, {}) ?? [])
    .reverse()
    .sort((a, b) => rankOf(b) - rankOf(a));
}

/** Before schema 4.0, a reference to a pair can give it another name. */
export const nameOfPair = (entry: Element): string | undefined =>
  entry.get('name') ?? resolveReference(entry, {})?.get('name');

/** The first definition whose rule applies is the effective one. */
export const definitionsOf = (
  owner: Element,
  kind: string,
  name: string,
  sets = rankedSets(owner, kind),
): Definition[] =>
  sets.flatMap((set) =>
    set.elements('nvpair').flatMap((entry) => {
      const pair = resolveReference(entry, {});
      if (nameOfPair(entry) !== name || !pair?.has('value')) return [];
      return { pair, set, isOwn: pair === entry && set.parent === owner };
    }),
  );

/** The definitions that can take effect: up to the first without a rule. */
export function reachableDefinitions(owner: Element, kind: string, name: string, sets?: Element[]): Definition[] {
  const all = definitionsOf(owner, kind, name, sets);
  return all.slice(0, all.findIndex(({ set }) => !hasRule(set)) + 1 || undefined);
}

/** The values that apply in a context, with rules evaluated and references resolved. */
export function effectiveValues(owner: Element, kind: string, context: RuleContext): Map<string, string> {
  const holder = owner.cloneShallow();
  // The sets keep their parents, through which their references are resolved.
  holder.children.push(...rankedSets(owner, kind).reverse());
  return unpackNvpairs(holder, kind, context, { firstId: 'cib-bootstrap-options' }).values;
}
