import { CONTAINERS, RESOURCES } from '../../../cib/document/elements.js';
import { repeated } from '../../../cib/order/lists.js';
import { referrersIn } from '../../../cib/references/tree.js';
import { Element, positionOf } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { findElement, notFound, notOfType, typeName, typeWithArticle } from '../editing/elements.js';
import { idProblems } from '../output/messages.js';
import type { Reports } from '../output/reports.js';
import { listed, plural } from '../output/text.js';
import { cloneOrBundleOf } from './find.js';

/** A position in a group: after or before a member, or by default at the end. */
export interface GroupPlace {
  readonly id: string;
  readonly after?: string | undefined;
  readonly before?: string | undefined;
}

/** Report a missing adjacent resource or an invalid group id. */
export function checkGroupPlace(reports: Reports, cib: Element, { id, after, before }: GroupPlace): void {
  const adjacent = after ?? before;
  if (adjacent !== undefined && !findElement(cib, adjacent)) reports.fatal(notFound(adjacent));
  if (!findElement(cib, id)) for (const problem of idProblems(id, 'group name')) reports.error(problem);
}

/** Find or create the group. */
export function groupFor(editor: ConfigurationEditor, { id }: GroupPlace): Element {
  const found = findElement(editor.cib, id);
  if (found) return found;
  editor.ids.add(id);
  return editor.section('resources').append(new Element('group', { id }));
}

/** Report why resources cannot be members of a group. */
export function checkMembers(
  reports: Reports,
  group: Element,
  resources: readonly Element[],
  { after, before }: GroupPlace,
): void {
  for (const resource of resources) {
    const problem = membershipProblem(resource);
    if (problem !== undefined) reports.error(problem);
  }
  if (group.name !== 'group') {
    reports.error(notOfType(group.id ?? '', 'group'));
    return;
  }
  const added = resources.map(({ id = '' }) => id);
  checkAddition(reports, group, added, after ?? before);
}

/** @param adjacent the member next to which the new ones are inserted */
function checkAddition(reports: Reports, group: Element, added: readonly string[], adjacent: string | undefined): void {
  const where = `group '${group.id}'`;
  const isPresent = (id: string): boolean => group.child('primitive', id) !== undefined;
  if (added.length === 0) reports.error(`Cannot modify ${where}, no resources to add or remove specified`);
  const duplicates = new Set(repeated(added));
  if (duplicates.size > 0) {
    reports.error(`Resources to add or remove must be unique, duplicate resources: ${listed(duplicates)}`);
  }
  const known = [...new Set(added)].filter(isPresent);
  if (adjacent === undefined && known.length > 0) {
    const subject = `${plural(known, 'resource')} ${listed(known)}, ${plural(known, 'it')} ${plural(known, 'is')}`;
    reports.error(`Cannot add ${subject} already present in ${where}`);
  }
  if (adjacent === undefined) return;
  if (!isPresent(adjacent)) {
    reports.error(`There is no resource '${adjacent}' in the ${where}, cannot add resources next to it`);
  }
  if (added.includes(adjacent)) reports.error(`Cannot put resource '${adjacent}' next to itself`);
  if (added.length === 0) reports.error(`Cannot specify adjacent resource '${adjacent}' without resources to add`);
}

function membershipProblem(resource: Element): string | undefined {
  const { id = '', name, parent } = resource;
  if (!RESOURCES.has(name)) return notOfType(id, 'primitive');
  if (CONTAINERS.has(name)) {
    return `'${id}' is ${typeWithArticle(name)} resource, ${typeName(name)} resources cannot be put into a group`;
  }
  if (!parent || !CONTAINERS.has(parent.name) || parent.name === 'group') return undefined;
  return `'${id}' cannot be put into a group because its parent '${parent.id}' is ${typeWithArticle(parent.name)} resource`;
}

/** Move resources into or within a group. A group left empty is removed, with its clone. */
export function moveIntoGroup(group: Element, resources: readonly Element[], { after, before }: GroupPlace): void {
  let neighbour = group.elements('primitive').find(({ id }) => id === (before ?? after));
  for (const resource of resources) {
    const former = resource.parent;
    resource.remove();
    const at = neighbour?.parent ? positionOf(neighbour) + (before === undefined ? 1 : 0) : group.children.length;
    group.insert(resource, at);
    if (before === undefined) neighbour = resource;
    if (former?.name === 'group' && !former.child('primitive')) (cloneOrBundleOf(former) ?? former).remove();
  }
}

/** Refuse to empty a group that constraints, tags or ACLs refer to, since an empty group is removed. */
export function checkEmptiedGroups(reports: Reports, cib: Element, moving: ReadonlySet<Element>): void {
  const groups = new Set([...moving].flatMap(({ parent }) => (parent?.name === 'group' ? [parent] : [])));
  const referrers = referrersIn(cib);
  for (const group of groups) {
    const members = group.elements('primitive');
    const names = [group, cloneOrBundleOf(group) ?? group].map(({ id }) => id);
    if (members.some((member) => !moving.has(member)) || !names.some((id = '') => referrers.has(id))) continue;
    const ids = members.map(({ id = '' }) => id);
    reports.error(
      `Unable to move ${plural(ids, 'resource')} ${listed(ids)} as it would leave group '${group.id}' empty. Please, use the 'pcs resource ungroup ${group.id}' command first.`,
    );
  }
  reports.check();
}
