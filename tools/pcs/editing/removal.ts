import { RESOURCES } from '../../../cib/document/elements.js';
import { addTo } from '../../../cib/order/lists.js';
import { isConstraint } from '../../../cib/references/constraints.js';
import { type Deletion, deleteWithDependants } from '../../../cib/references/dependants.js';
import { plainTree, referrersIn } from '../../../cib/references/tree.js';
import { resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { keepSuspensions, passConstrainedTags } from '../../../lib/editing/edits.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import type { Reports } from '../output/reports.js';
import { byCharacters, capitalized, indented, listed, plural } from '../output/text.js';
import { finderIn, notFound, notOfType, typeName } from './elements.js';

export interface Removal extends Deletion {
  /** The ids that the user named. */
  readonly requested: readonly string[];
}

const isRemovable = (element: Element): boolean =>
  isConstraint(element) ||
  RESOURCES.has(element.name) ||
  (element.name === 'rule' && element.parent?.name === 'rsc_location');

/** Remove resources, constraints and location rules with their dependants. Reports unknown ids and other types. */
export function removeElements(editor: ConfigurationEditor, ids: readonly string[], reports: Reports): Removal {
  const find = finderIn(editor.cib);
  const found = [...new Set(ids)].sort(byCharacters).map((id) => ({ id, element: find(id) }));
  for (const { id, element } of found) if (!element) reports.error(notFound(id));
  for (const { id, element } of found) {
    if (element && !isRemovable(element)) {
      reports.error(notOfType(id, 'constraint', 'location rule', 'primitive'));
    }
  }
  const start = found.flatMap(({ element }) => (element && isRemovable(element) ? [element] : []));
  const deletion = deleteWithDependants(plainTree(editor.cib), start);
  editor.reindex();
  return { ...deletion, requested: ids };
}

/**
 * Remove all references to a deleted or renamed element.
 * @param report receives a line for each removed constraint or set
 */
export function removeReferences(
  editor: ConfigurationEditor,
  id: string,
  report: (line: string) => void = () => {},
): void {
  const referrers = referrersIn(editor.cib).get(id) ?? [];
  // Removing a tag's last member also removes the tag and the references to it.
  for (const { name, parent } of referrers) {
    if (name === 'obj_ref' && parent?.elements(name).length === 1) removeReferences(editor, parent.id ?? '', report);
  }
  const constraints = referrers.filter(isConstraint).map((constraint) => constraint.id ?? '');
  for (const constraint of constraints.sort(byCharacters)) report(`Removing Constraint - ${constraint}`);
  for (const { name, parent: set } of referrers) {
    if (name !== 'resource_ref' || !set) continue;
    report(`Removing ${id} from set ${set.id}`);
    if (set.elements(name).length > 1) continue;
    report(`Removing set ${set.id}`);
    if (set.parent?.elements('resource_set').length === 1) report(`Removing constraint ${set.parent.id}`);
  }
  deleteWithDependants(plainTree(editor.cib), [], [id]);
  editor.reindex();
}

/**
 * Before members leave their containers, gives them an operator's stop or maintenance mode, and the tags of each
 * container that becomes empty.
 * @param last the outermost container that they leave
 */
export function handOver(
  editor: ConfigurationEditor,
  reports: Reports,
  members: readonly Element[],
  last: Element,
): void {
  const report = (text: string): void => reports.info(text);
  for (const text of members.flatMap((member) => keepSuspensions(editor, member, last))) report(text);
  const parent = members[0]?.parent;
  if (!parent || resourceView(parent).members.length > members.length) return;
  const ids = members.flatMap(({ id }) => id ?? []);
  for (const { id = '' } of new Set([parent, last])) passConstrainedTags(editor, id, ids, report);
}

/** Report the removed dependants and references. */
export function reportRemoval(reports: Reports, { removed, requested, holders }: Removal): void {
  const named = new Set(requested);
  const dependants = [...removed].filter(([id]) => !named.has(id)).map(([id, { name }]) => [id, name] as const);
  if (dependants.length > 0) {
    reports.info([`Removing dependant ${plural(dependants, 'element')}:`, ...indented(byType(dependants))].join('\n'));
  }
  if (holders.size === 0) return;
  const lines = [...holders.keys()].sort(byCharacters).flatMap((id) => {
    const name = removed.get(id)?.name ?? 'element';
    const from = new Map(holders.get(id)?.map((holder) => [holder.id ?? '', holder.name]));
    return [`${capitalized(typeName(name))} '${id}' from:`, ...indented(byType(from))];
  });
  reports.info(['Removing references:', ...indented(lines)].join('\n'));
}

/** `Location constraints: 'a', 'b'` */
function byType(elements: Iterable<readonly [id: string, name: string]>): string[] {
  const ids = new Map<string, string[]>();
  for (const [id, name] of elements) addTo(ids, name, id);
  return [...ids]
    .map(([name, idsOfType]) => `${capitalized(plural(idsOfType, typeName(name)))}: ${listed(idsOfType)}`)
    .sort();
}
