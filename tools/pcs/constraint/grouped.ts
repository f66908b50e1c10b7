import { groupBy } from '../../../cib/order/lists.js';
import type { Reports } from '../output/reports.js';
import { indented, titled } from '../output/text.js';
import { ruleLines } from '../rules/data.js';
import type { Location } from './data.js';
import { idOf, isNegative, withoutSign } from './show.js';

/** Formats location constraints grouped by resource or by node. */

const scoreOf = ({ attributes }: Location): string => withoutSign(attributes.score || '0');
const hasRules = ({ attributes }: Location): boolean => attributes.rules.length > 0;

/** List positive and negative scores under separate titles. */
function linesBySign(
  locations: readonly Location[],
  titles: readonly [string, string],
  line: (location: Location) => string,
): string[] {
  const preferred = locations.filter(({ attributes }) => !isNegative(attributes.score));
  const avoided = locations.filter(({ attributes }) => isNegative(attributes.score));
  return [...titled(titles[0], preferred.map(line)), ...titled(titles[1], avoided.map(line))];
}

export function groupedByResource(locations: readonly Location[], showIds: boolean): string[] {
  const resources = groupBy(locations, (each) => (each.resource_pattern ? undefined : `Resource: ${each.resource_id}`));
  const patterns = groupBy(locations, ({ resource_pattern: text }) => (text ? `Resource pattern: ${text}` : undefined));
  return [...resources, ...patterns].flatMap(([title, members]) => {
    const plain = linesBySign(
      members.filter((location) => !hasRules(location)),
      ['Prefers:', 'Avoids:'],
      (location) =>
        `node '${location.attributes.node}' with score ${scoreOf(location)}${idOf(location.attributes, showIds)}`,
    );
    const byRule = members.filter(hasRules).flatMap(({ attributes }) => {
      const rules = attributes.rules.flatMap((rule) => ruleLines(rule, showIds));
      return [
        `Constraint:${showIds ? ` ${attributes.constraint_id}` : ''}`,
        ...indented(['Rules:', ...indented(rules)]),
      ];
    });
    return [title, ...indented([...plain, ...byRule])];
  });
}

export function groupedByNode(locations: readonly Location[], showIds: boolean, reports: Reports): string[] {
  if (locations.some(hasRules)) reports.warning('Constraints with rules are not displayed.');
  const named = locations.filter((location) => !hasRules(location) && location.attributes.node);
  return [...groupBy(named, ({ attributes }) => attributes.node ?? '')].flatMap(([node, members]) => [
    `Node: ${node}`,
    ...indented(
      linesBySign(members, ['Preferred by:', 'Avoided by:'], (location) => {
        const { resource_id, resource_pattern } = location;
        const what = resource_pattern ? `resource pattern '${resource_pattern}'` : `resource '${resource_id}'`;
        return `${what} with score ${scoreOf(location)}${idOf(location.attributes, showIds)}`;
      }),
    ),
  ]);
}
