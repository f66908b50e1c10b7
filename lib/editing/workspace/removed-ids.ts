import type { Element } from '../../../cib/xml/element.js';
import type { Edits } from './merge.js';

function runnablesIn(parent: Element | undefined): string[] {
  return (parent?.elements() ?? []).flatMap((each) => {
    const own = each.name === 'primitive' || each.name === 'bundle' ? [each.id ?? ''] : [];
    return each.name === 'primitive' ? own : [...own, ...runnablesIn(each)];
  });
}

/** The primitives and bundles that edits delete or rename. Another resource may take over a renamed one's id. */
export function removedIds({ base, cib, renames = [] }: Edits): string[] {
  const idsIn = (root: Element): string[] => runnablesIn(root.child('configuration')?.child('resources'));
  const kept = new Set(idsIn(cib));
  for (const [from, to] of renames) if (from !== undefined && to !== undefined) kept.delete(from);
  return idsIn(base).filter((id) => !kept.has(id));
}
