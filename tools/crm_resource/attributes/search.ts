import type { Element } from '../../../cib/xml/element.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { findElements } from '../../../lib/clients/cib/find.js';
import type { Report } from '../report.js';
import type { Attribute } from '../request.js';

/** The CIB to search, and the report that lists multiple matches. */
export interface Searcher {
  readonly client: CibClient;
  readonly report: Report;
}

export type AttributeQuery = Pick<Attribute, 'name'> & Partial<Attribute>;

/** The XPath of a resource's configured nvpairs. Without `set`, this includes those of its descendants. */
export function pairsPath(id: string, wanted: AttributeQuery): string {
  const { set, setId, pairId, name } = wanted;
  const block = set === undefined ? '' : `/${set}${setId === undefined ? '' : `[@id=${xpathLiteral(setId)}]`}`;
  const predicate = `[${pairId === undefined ? '' : `@id=${xpathLiteral(pairId)} and `}@name=${xpathLiteral(name)}]`;
  const base = `/cib/configuration/resources//*[@id=${xpathLiteral(id)}]`;
  return `${base}${block}//nvpair${predicate}`;
}

/** Find a resource's configured nvpairs, and report them if there are several. */
export async function search({ client, report }: Searcher, id: string, wanted: AttributeQuery): Promise<Element[]> {
  const found = await findElements(client, pairsPath(id, wanted));
  if (found.length > 1) {
    report.note(`Multiple attributes match name=${wanted.name}`);
    for (const pair of found) report.note(`  Value: ${pair.get('value') ?? '(null)'} \t(id=${pair.id ?? '<none>'})`);
    report.blank();
  }
  return found;
}
