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
  const found = addressOnly ? matches.map((match) => elementOf(match, cib.root) ?? match) : withoutCollisions(matches);
  const [first] = found;
  if (found.length === 1 && first?.kind === 'element' && (noChildren || !addressOnly)) {
    return noChildren ? first.cloneShallow() : first;
  }
  const list = new Element('xpath-query');
  for (const match of found) {
    // Nested matches are copied repeatedly.
    if (match.kind === 'element' && !noChildren) cib.budget?.spend(costOf(match));
    cib.chargeVisits(list.flat.length / 2);
    if (match.kind === 'attribute') list.set(match.name, match.element.get(match.name) ?? '');
    else if (match.kind === 'element' && noChildren) list.append(match.cloneShallow());
    else if (match.kind === 'element' && addressOnly)
      list.append(new Element('xpath-query-path', { id: pathOf(match) }));
    else if (match.kind !== 'document') list.append(match.clone());
  }
  return list;
}

/**
 * Attributes are returned as those of the wrapper, as in Pacemaker 3. It cannot hold two of one name, so then their
 * elements are returned instead, as in Pacemaker 2.1.5.
 */
function withoutCollisions(matches: Match[]): Match[] {
  const names = matches.flatMap((match) => (match.kind === 'attribute' ? [match.name] : []));
  if (new Set(names).size === names.length) return matches;
  return [...new Set(matches.map((match) => (match.kind === 'attribute' ? match.element : match)))];
}

/** The matched element, the owner of another node, or the root for the document node. */
function elementOf(match: Match, root: Element): Element | null {
  if (match.kind === 'element') return match;
  if (match.kind === 'document') return root;
  return match.kind === 'attribute' ? match.element : match.parent;
}
