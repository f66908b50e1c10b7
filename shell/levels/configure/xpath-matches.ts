/** The matches of an XPath expression as text, with their secrets masked. */

import { maskedCopy } from '../../../cib/options/secrets.js';
import type { Element } from '../../../cib/xml/element.js';
import { pathOf } from '../../../cib/xml/path.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { isPlain, loadEngine, select } from '../../../cib/xpath/select.js';
import { elementOfMatch, matchesOf, type XpathMatch } from '../../../lib/editing/edits.js';
import type { Session } from '../../session.js';
import { secretNames } from '../secrets.js';

const OF_STATUS = /^(?:status|node_state|transient_attributes|lrm(?:_resources?|_rsc_op)?|tickets|ticket_state)$/;

/** The configuration, with the present status if the expression names one of its elements. */
async function searchedBy(session: Session, cib: Element, expression: string): Promise<Element> {
  const names = expression.replace(/'[^']*'|"[^"]*"|@[\w.-]+/g, ' ').match(/[\w.-]+/g) ?? [];
  if (!names.some((name) => OF_STATUS.test(name))) return cib;
  const { output } = await (await session.cib()).call({ operation: 'query', section: 'status' });
  const whole = cib.clone();
  whole.child('status')?.remove();
  if (output) whole.append(output.clone());
  return whole;
}

/** @throws CibError `ENXIO` if nothing matches */
export async function shownMatches(
  session: Session,
  configuration: Element,
  expression: string,
): Promise<{ path: string; text: string }[]> {
  const secret = await secretNames(session);
  const cib = await searchedBy(session, configuration, expression);
  const scalar = await evaluateScalar(cib, expression, secret);
  if (scalar !== undefined) return [{ path: expression, text: scalar }];
  return matchesOf(cib, expression).map((match) => ({ path: pathTo(match), text: renderMatch(match, secret) }));
}

/** The value of an expression such as `count(//op)`, in a configuration whose secrets are masked. */
export async function evaluateScalar(
  cib: Element,
  expression: string,
  secret: RegExp | undefined,
): Promise<string | undefined> {
  if (isPlain(expression)) return undefined;
  await loadEngine();
  if (select(cib, expression).length > 0) return undefined;
  const masked = maskedCopy(cib, secret);
  return (await import('../../../cib/xpath/engine.js')).scalarOf(masked, expression);
}

export function pathTo(match: XpathMatch): string {
  if (match.kind === 'element') return pathOf(match);
  return `${pathOf(elementOfMatch(match))}/${match.kind === 'attribute' ? `@${match.name}` : `${match.kind}()`}`;
}

function renderMatch(match: XpathMatch, secret: RegExp | undefined): string {
  if (match.kind === 'comment' || match.kind === 'text') return maskedCopy(match, secret).text;
  const copy = maskedCopy(match.kind === 'element' ? match : match.element.cloneShallow(), secret);
  return match.kind === 'element' ? serializePretty(copy).trimEnd() : (copy.get(match.name) ?? '');
}
