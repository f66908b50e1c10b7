import { groupBy } from '../../../cib/order/lists.js';
import type { ConfiguredConstraint as Location } from '../../../cib/view/view.js';
import type { Reports } from '../output/reports.js';
import { indented, titled } from '../output/text.js';
import { idOf, isNegative, ruleSection, type Style, withoutSign } from './show.js';

/** Formats location constraints grouped by resource or by node. */

const hasRules = ({ rules }: Location): boolean => rules.length > 0;

/** List positive and negative scores under separate titles. */
function linesBySign(
  locations: readonly Location[],
  titles: readonly [string, string],
  style: Style,
  subject: (location: Location) => string,
): string[] {
  const line = (each: Location): string =>
    `${subject(each)} with score ${withoutSign(each.score || '0')}${idOf(each, style)}`;
  const preferred = locations.filter(({ score }) => !isNegative(score));
  const avoided = locations.filter(({ score }) => isNegative(score));
  return [...titled(titles[0], preferred.map(line)), ...titled(titles[1], avoided.map(line))];
}

export function groupedByResource(locations: readonly Location[], style: Style): string[] {
  const resources = groupBy(locations, ({ pattern, dependent }) => (pattern ? undefined : `Resource: ${dependent.id}`));
  const patterns = groupBy(locations, ({ pattern }) => (pattern ? `Resource pattern: ${pattern}` : undefined));
  return [...resources, ...patterns].flatMap(([title, members]) => {
    const plain = members.filter((location) => !hasRules(location));
    const byNode = linesBySign(plain, ['Prefers:', 'Avoids:'], style, ({ node }) => `node '${node}'`);
    const byRule = members.flatMap(({ id, rules }) =>
      titled(`Constraint:${style.ids ? ` ${id}` : ''}`, ruleSection('Rules:', rules, style)),
    );
    return [title, ...indented([...byNode, ...byRule])];
  });
}

export function groupedByNode(locations: readonly Location[], style: Style, reports: Reports): string[] {
  if (locations.some(hasRules)) reports.warning('Constraints with rules are not displayed.');
  const subject = ({ dependent, pattern }: Location): string =>
    pattern ? `resource pattern '${pattern}'` : `resource '${dependent.id}'`;
  const named = locations.filter((location) => !hasRules(location) && location.node);
  return [...groupBy(named, ({ node }) => node)].flatMap(([node, members]) =>
    titled(`Node: ${node}`, linesBySign(members, ['Preferred by:', 'Avoided by:'], style, subject)),
  );
}
