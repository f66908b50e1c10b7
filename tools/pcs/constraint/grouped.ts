import type { Reports } from '../output/reports.js';
import { indented } from '../output/text.js';
import { ruleLines } from '../rules/data.js';
import type { Location } from './data.js';
import { isNegative, withoutSign } from './show.js';

/** Formats location constraints grouped by resource or by node. */

const idOf = ({ attributes }: Location, showIds: boolean): string =>
  showIds ? ` (id: ${attributes.constraint_id})` : '';
const scoreOf = ({ attributes }: Location): string => withoutSign(attributes.score || '0');
const hasRules = ({ attributes }: Location): boolean => attributes.rules.length > 0;

function groupBy(locations: readonly Location[], nameOf: (location: Location) => string): Map<string, Location[]> {
  const found = new Map<string, Location[]>();
  for (const location of locations) {
    const name = nameOf(location);
    found.set(name, [...(found.get(name) ?? []), location]);
  }
  return found;
}

/** List positive and negative scores under separate titles. */
function linesBySign(
  locations: readonly Location[],
  titles: readonly [string, string],
  line: (location: Location) => string,
): string[] {
  const section = (title: string, members: readonly Location[]): string[] =>
    members.length === 0 ? [] : [title, ...indented(members.map(line))];
  const isAvoided = ({ attributes }: Location): boolean => isNegative(attributes.score);
  return [
    ...section(
      titles[0],
      locations.filter((location) => !isAvoided(location)),
    ),
    ...section(titles[1], locations.filter(isAvoided)),
  ];
}

export function groupedByResource(locations: readonly Location[], showIds: boolean): string[] {
  const resources = groupBy(
    locations.filter((each) => !each.resource_pattern),
    (each) => `Resource: ${each.resource_id}`,
  );
  const patterns = groupBy(
    locations.filter((each) => each.resource_pattern),
    (each) => `Resource pattern: ${each.resource_pattern}`,
  );
  return [...resources, ...patterns].flatMap(([title, members]) => {
    const plain = linesBySign(
      members.filter((location) => !hasRules(location)),
      ['Prefers:', 'Avoids:'],
      (location) => `node '${location.attributes.node}' with score ${scoreOf(location)}${idOf(location, showIds)}`,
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
        return `${what} with score ${scoreOf(location)}${idOf(location, showIds)}`;
      }),
    ),
  ]);
}
