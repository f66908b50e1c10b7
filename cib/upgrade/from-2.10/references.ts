import { groupBy } from '../../order/lists.js';
import { type Element, equal } from '../../xml/element.js';
import { mapAttributes, type Rewriter, type Rule, rewrite } from '../rewrite.js';
import type { ReportChange } from '../step.js';
import { CopyBudget, TransformError } from '../transform.js';

/** The sets that `id-ref` can refer to. */
const KINDS = ['cluster_property_set', 'instance_attributes', 'meta_attributes'];
const COPY_ID_PREFIX = '_cibtr-2_';

const forKinds = (rule: Rule): Record<string, Rule> => Object.fromEntries(KINDS.map((kind) => [kind, rule]));

const index = (root: Element): Map<string, Element[]> =>
  groupBy(root.walk(), ({ name, id }) => (id !== undefined && KINDS.includes(name) ? `${name} ${id}` : undefined));

/**
 * Replaces each reference with a copy of its set, so that each use can be upgraded separately. The copy's ids encode
 * its origin.
 */
export function expandReferences(root: Element, report: ReportChange): Element {
  let byId: Map<string, Element[]> | undefined;
  const budget = new CopyBudget();
  return rewrite(root, {
    named: forKinds((set, rewriter) => {
      const reference = set.get('id-ref');
      if (reference === undefined) return rewriter.copy(set);
      byId ??= index(root);
      const originals = byId.get(`${set.name} ${reference}`) ?? [];
      if (originals.length === 1) return copyOf(originals[0] as Element, reference, budget);
      const found = originals.length === 0 ? 'no such @id found' : 'more than one @id found';
      report(
        'unlabelled',
        `INTERNAL ERROR:${set.name}: dangling @id-ref (${reference}): ${found} within the same element class`,
      );
      throw new TransformError(`${set.name} refers to ${reference}: ${found}`);
    }),
  });
}

function copyOf(original: Element, id: string, budget: CopyBudget): Element {
  budget.spend(original.children.length + 1);
  const copy = original.cloneShallow();
  copy.unset('id');
  copy.flat.unshift('id', `${COPY_ID_PREFIX}${id}`);
  for (const child of original.children) {
    const node = copy.append(child.clone());
    if (node.kind !== 'element') continue;
    for (const element of node.walk()) {
      if (element.id !== undefined && element.name !== 'resource_ref')
        element.set('id', `_${COPY_ID_PREFIX}${id}__${element.id}`);
    }
  }
  return copy;
}

/** Turns copies that still equal their originals back into references. */
export function collapseReferences(root: Element, report: ReportChange): Element {
  let byId: Map<string, Element[]> | undefined;
  return rewrite(root, {
    named: forKinds((set, rewriter) => {
      if (!set.id?.startsWith(COPY_ID_PREFIX)) return rewriter.copy(set);
      byId ??= index(root);
      return collapse(set, set.id.slice(COPY_ID_PREFIX.length), byId, rewriter, report);
    }),
  });
}

function collapse(
  set: Element,
  id: string,
  byId: ReadonlyMap<string, Element[]>,
  rewriter: Rewriter,
  report: ReportChange,
): Element {
  const originals = byId.get(`${set.name} ${id}`) ?? [];
  if (originals.length === 0) {
    report('debug', `${set.name}: original element pointed to with @id-ref (${id}) disappeared during upgrade`);
    return rewriter.copy(set);
  }
  if (originals.length > 1) {
    const what = 'found several elements that possibly were originally pointed to with @id-ref';
    report('unlabelled', `INTERNAL ERROR:${set.name}: ${what} (${id}); unexpected ambiguity`);
    throw new TransformError(`${set.name}: ${what} ${id}`);
  }
  if (!equal(withoutIds(originals[0] as Element), withoutIds(set), true)) return rewriter.copy(set);
  const reference = mapAttributes(set, () => undefined);
  return reference.set('id-ref', id);
}

function withoutIds(element: Element): Element {
  const copy = element.clone();
  for (const each of copy.walk()) each.unset('id');
  return copy;
}
