import { resourcesIn } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Edits } from './merge.js';

const runnablesIn = (cib: Element): string[] =>
  resourcesIn(cib).flatMap(({ id, element }) => (['primitive', 'bundle'].includes(element.name) ? id : []));

/** The primitives and bundles that edits delete or rename. Another resource may take over a renamed one's id. */
export function removedIds({ base, cib, renames = [] }: Edits): string[] {
  const kept = new Set(runnablesIn(cib));
  for (const [from, to] of renames) if (from !== undefined && to !== undefined) kept.delete(from);
  return runnablesIn(base).filter((id) => !kept.has(id));
}
