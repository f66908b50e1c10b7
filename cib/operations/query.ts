import { costOf } from '../document/budget.js';
import { CibError } from '../result/error.js';
import { Element } from '../xml/element.js';
import { pathOf } from '../xml/path.js';
import { type Match, select } from '../xpath/select.js';
import type { OperationContext, QueryOperation } from './operation.js';

/** Return a section or the matches of an XPath. Several matches are wrapped in `<xpath-query>`. */
export const query: QueryOperation = {
  changes: false,
  run: (work) => (work.request.xpath === undefined ? querySection(work) : queryMatches(work, work.request.xpath)),
};

function querySection({ cib, request }: OperationContext): Element {
  const { section, options } = request;
  const found = cib.section(section?.toLowerCase() === 'all' ? undefined : section);
  if (!found) throw new CibError('ENXIO');
  return options?.noChildren ? found.cloneShallow() : found;
}

function queryMatches({ cib, request }: OperationContext, xpath: string): Element {
  const { noChildren = false, addressOnly = false } = request.options ?? {};
  const matches = select(cib, xpath);
  if (matches.length === 0) throw new CibError('ENXIO');
  const found = addressOnly ? matches.map((match) => elementOf(match, cib.root) ?? match) : matches;
  const [first] = found;
  if (found.length === 1 && first?.kind === 'element' && (noChildren || !addressOnly)) {
    return noChildren ? first.cloneShallow() : first;
  }
  const list = new Element('xpath-query');
  const holderOf = attributeHolders(list, found);
  for (const match of found) {
    // Nested matches are copied repeatedly.
    if (match.kind === 'element' && !noChildren) cib.budget?.spend(costOf(match));
    const holder = match.kind === 'attribute' ? holderOf(match.element) : list;
    cib.chargeVisits(holder.flat.length / 2);
    if (match.kind === 'attribute') holder.set(match.name, match.element.get(match.name) ?? '');
    else if (match.kind === 'element' && noChildren) list.append(match.cloneShallow());
    else if (match.kind === 'element' && addressOnly)
      list.append(new Element('xpath-query-path', { id: pathOf(match) }));
    else if (match.kind !== 'document') list.append(match.clone());
  }
  return list;
}

/**
 * Attributes are returned as those of an `<xpath-query>`, as in Pacemaker 3. The wrapper cannot hold two of one name, so
 * then it gets a nested one for each element.
 */
function attributeHolders(list: Element, matches: readonly Match[]): (owner: Element) => Element {
  const names = matches.flatMap((match) => (match.kind === 'attribute' ? [match.name] : []));
  if (new Set(names).size === names.length) return () => list;
  const holders = new Map<Element, Element>();
  return (owner) => {
    const holder = holders.get(owner) ?? list.append(new Element(list.name));
    holders.set(owner, holder);
    return holder;
  };
}

/** The matched element, the owner of another node, or the root for the document node. */
function elementOf(match: Match, root: Element): Element | null {
  if (match.kind === 'element') return match;
  if (match.kind === 'document') return root;
  return match.kind === 'attribute' ? match.element : match.parent;
}
