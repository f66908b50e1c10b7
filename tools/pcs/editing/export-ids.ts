/** Exported commands cannot set the ids of attribute sets, and a generated one may take the id of something else. */

import { sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Reports } from '../output/reports.js';
import { sanitizeId } from './nvset.js';

const SETS = ['instance_attributes', 'meta_attributes', 'utilization'];

const isSet = ({ name }: Element): boolean => SETS.includes(name);

/** The ids that pcs gives to a set and its pairs. */
function generatedIds(set: Element): string[] {
  const id = `${set.parent?.id}-${set.name}`;
  return [
    id,
    ...set.children.flatMap((pair) => (pair.kind === 'element' ? sanitizeId(`${id}-${pair.get('name')}`) : [])),
  ];
}

/** Warn about each id in the commands that an earlier command may have generated. */
export function warnOfTakenIds(reports: Reports, cib: Element, commands: readonly string[]): void {
  const owners = [...sectionEntries(cib, 'resources'), ...sectionEntries(cib, 'alerts')];
  const generated = new Set(owners.flatMap((owner) => [...owner.walk()].filter(isSet)).flatMap(generatedIds));
  for (const word of new Set(commands.flatMap((command) => command.split(/[\s=%]+/)))) {
    if (!generated.has(word)) continue;
    reports.warning(
      `Commands that name '${word}' may fail, because pcs generates the same id for attributes: change it in the commands`,
    );
  }
}
