import { groupBy } from '../../cib/order/lists.js';
import { CibError } from '../../cib/result/error.js';
import { sectionEntries } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';

const TARGET = ['target', 'target-pattern', 'target-attribute', 'target-value'];

const levelsIn = (cib: Element) =>
  groupBy(sectionEntries(cib, 'fencing-topology', 'fencing-level'), (level) =>
    JSON.stringify(['index', ...TARGET].map((name) => level.get(name))),
  );

/**
 * pcs accepts a second level with the same target and number. It is no fallback for the first.
 * @throws CibError `EEXIST`
 */
export function refuseRepeatedLevels(before: Element, after: Element): void {
  const earlier = levelsIn(before);
  for (const [key, [first, ...others]] of levelsIn(after)) {
    if (!first || others.length < (earlier.get(key)?.length ?? 1)) continue;
    const level = `Level ${first.get('index')} of ${TARGET.flatMap((name) => first.get(name) ?? []).join('=')}`;
    const advice = 'Choose another level, or delete that one and add it with all its devices.';
    throw new CibError('EEXIST', `${level} already exists, with ${first.get('devices')}. ${advice}`);
  }
}
