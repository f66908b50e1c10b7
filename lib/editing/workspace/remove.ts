import type { Element } from '../../../cib/xml/element.js';
import { CONTAINERS, RESOURCES_AND_TEMPLATES } from '../elements.js';
import { kindOf, TEMPLATE } from '../kinds.js';
import { type ConfiguredObject, enclosingObject, inDisplayOrder, noSuchObject, objectAt, topmost } from '../objects.js';
import type { ConfigurationEditor } from './configuration.js';
import { constraintsOn, forgetIn, isConstraint, isPointless, renameIn, replaceByMembers } from './constraints.js';
import { deleteThrough, referableIds } from './dependants.js';
import { remarkOnPatterns } from './patterns.js';

/** What else happened, a line each. */
export type Remark = (text: string, about?: ConfiguredObject) => void;

/**
 * Remove objects, and what hangs on them: containers left empty, constraints and tags that have no
 * meaning without them, primitives of a template.
 * @throws CibError `ENXIO` if one does not exist
 */
export function remove(editor: ConfigurationEditor, ids: readonly string[], remark: Remark): void {
  const objects = ids.map((id) => {
    const object = editor.find(id);
    if (!object) throw noSuchObject(id);
    return object;
  });
  removeObjects(editor, objects, remark);
}

/**
 * As `remove`, where an id is not enough: a node, a user and a resource may share one.
 * @param allGone these objects, and those that the same edit removes later
 */
export function removeObjects(
  editor: ConfigurationEditor,
  objects: readonly ConfiguredObject[],
  remark: Remark,
  allGone = objects,
): void {
  const found: ConfiguredObject[] = [];
  const doomed = new Set(allGone.map(({ element }) => element));
  for (const object of objects) {
    for (const user of object.kind === TEMPLATE ? usersOf(editor, object.id) : []) {
      if (doomed.has(user.element)) continue;
      remark(hanging(user));
      doomed.add(user.element);
      found.push(user);
    }
    found.push(object);
  }
  // What contains goes before what it contains, which then stands on its own for a moment.
  const ordered = inDisplayOrder(found).reverse();
  for (const object of ordered) {
    const survivors = idsOf(membersOf(object.element).filter((member) => !doomed.has(member)));
    if (survivors.length > 0) remarkOnInherited(editor, object, survivors, remark);
    removeWithEmptyParents(editor, object, remark);
  }
}

/** Meta attributes by which a container decides whether and where its members run. */
const PLACING = ['target-role', 'is-managed', 'maintenance', 'resource-stickiness', 'priority', 'migration-threshold'];

/** Report what the members of a deleted container lose with it. */
function remarkOnInherited(
  editor: ConfigurationEditor,
  container: ConfiguredObject,
  members: readonly string[],
  remark: Remark,
): void {
  const { element, id } = container;
  const pairsIn = (name: string): Element[] => element.elements(name).flatMap((set) => set.elements('nvpair'));
  const lost = [
    ...pairsIn('meta_attributes')
      .filter((pair) => PLACING.includes(pair.get('name') ?? '') && pair.get('value') !== 'Started')
      .map((pair) => `${pair.get('name')}=${pair.get('value')}`),
    ...pairsIn('instance_attributes').map((pair) => `parameter ${pair.get('name') ?? pair.get('id-ref')}`),
    ...editor.referrersOf(id).flatMap(({ parent }) => (parent?.name === 'tag' ? `tag ${parent.id}` : [])),
    ...editor
      .referrersOf(id)
      .filter(({ name }) => name === 'acl_permission')
      .map((permission) => `the ${permission.get('kind')} permission of role ${permission.parent?.id}`),
  ];
  if (lost.length > 0) remark(`the members of ${describe(container)} no longer inherit ${lost.join(', ')}`);
  for (const member of members) remarkOnPatterns(editor, topmost(element).id ?? id, member, remark);
}

export const describe = ({ kind, id }: Pick<ConfiguredObject, 'kind' | 'id'>): string => `${kind.name}:${id}`;

/** The remark on an object that was deleted because of another. */
export const hanging = (object: Pick<ConfiguredObject, 'kind' | 'id'>): string => `hanging ${describe(object)} deleted`;

const usersOf = (editor: ConfigurationEditor, template: string): ConfiguredObject[] =>
  editor.referrersOf(template).flatMap((referrer) => (referrer.name === 'primitive' && objectAt(referrer)) || []);

const idsOf = (elements: readonly Element[]): string[] => elements.flatMap(({ id }) => id ?? []);

const membersOf = (element: Element): Element[] =>
  CONTAINERS.has(element.name) ? [...element.elements()].filter(({ name }) => RESOURCES_AND_TEMPLATES.has(name)) : [];

/** Whether a resource is in a container that has no other. */
export function isOnlyMember(resource: Element): boolean {
  const { parent } = resource;
  if (!parent || !CONTAINERS.has(parent.name)) return false;
  return !parent.children.some(
    (child) => child !== resource && child.kind === 'element' && RESOURCES_AND_TEMPLATES.has(child.name),
  );
}

function removeWithEmptyParents(editor: ConfigurationEditor, object: ConfiguredObject, remark: Remark): void {
  const holder = isOnlyMember(object.element) ? objectAt(object.element.parent as Element) : undefined;
  if (holder) removeWithEmptyParents(editor, holder, remark);
  if (editor.contains(object.element)) removeOne(editor, object, remark);
}

function removeOne(editor: ConfigurationEditor, object: ConfiguredObject, remark: Remark): void {
  const { element, id } = object;
  const members = membersOf(element);
  for (const member of members) editor.insert(editor.section('resources'), member);
  const related = RESOURCES_AND_TEMPLATES.has(element.name) || element.name === 'tag' ? constraintsOn(editor, id) : [];
  const goneIds = referableIds(element);
  editor.detach(element);
  editor.gone(id);
  // As in crmsh, constraints pass to the members of a container and shrink rather than go.
  for (const constraint of related) {
    if (!constraint.element.parent) continue;
    const heirs = idsOf(isPreference(constraint.element) ? members.slice(0, 1) : members);
    if (heirs.length > 1) replaceByMembers(editor, constraint, heirs);
    else if (heirs[0] !== undefined) renameIn(editor, constraint, heirs[0]);
    else forgetIn(editor, constraint);
    editor.changed.add(constraint.id);
    if (isPointless(editor, constraint.element)) {
      removeOne(editor, constraint, remark);
      remark(hanging(constraint), constraint);
    } else if (heirs.length === 0) remark(`constraint ${describe(constraint)} updated`, constraint);
    else remark(`modified ${describe(constraint)} from ${id} to ${heirs.join(' ')}`, constraint);
  }
  dropReferences(editor, goneIds, remark);
}

/** It goes to the first member alone, as with crmsh; what forbids a group something holds for all of them. */
const isPreference = (constraint: Element): boolean =>
  constraint.name === 'rsc_location' && constraint.has('rsc') && /^\+?[\di]/i.test(constraint.get('score') ?? '');

/** Take deleted ids out of tags, ACLs and fencing levels. */
function dropReferences(editor: ConfigurationEditor, ids: readonly string[], remark: Remark): void {
  const { removed, holders } = deleteThrough(editor, [], ids);
  for (const [id, element] of removed) {
    editor.gone(id);
    remark(`hanging ${kindOf(element)?.name ?? element.name}:${id} deleted`, objectAt(element));
  }
  for (const holder of [...holders.values()].flat()) {
    const object = enclosingObject(holder);
    if (!object) continue;
    editor.changed.add(object.id);
    if (isConstraint(object.element)) remark(`constraint ${describe(object)} updated`, object);
    if (holder.name === 'fencing-level') {
      const target =
        holder.get('target') ??
        holder.get('target-pattern') ??
        `${holder.get('target-attribute')}=${holder.get('target-value')}`;
      remark(
        `fencing level ${holder.get('index')} of ${target} now succeeds with only ${holder.get('devices')}`,
        object,
      );
    }
  }
}
