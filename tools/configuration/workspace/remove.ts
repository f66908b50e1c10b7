import { retarget } from '../../../cib/references/targets.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { CONTAINERS, RESOURCES_AND_TEMPLATES } from '../elements.js';
import { assignIds } from '../identity.js';
import { kindOf, TEMPLATE } from '../kinds.js';
import { type ConfiguredObject, enclosingObject, inDisplayOrder } from '../objects.js';
import type { ConfigurationEditor } from './configuration.js';
import { constraintsOn, forgetIn, isPointless, renameIn, replaceByMembers } from './constraints.js';
import { deleteWithDependants, referableIds, referrersIn } from './dependants.js';

/** What else happened, a line each. */
export type Remark = (text: string) => void;

/**
 * Remove objects, and what hangs on them: containers left empty, constraints and tags that have no
 * meaning without them, primitives of a template.
 * @throws CibError `ENXIO` if one does not exist
 */
export function remove(editor: ConfigurationEditor, ids: readonly string[], remark: Remark): void {
  const found: ConfiguredObject[] = [];
  for (const id of ids) {
    const object = editor.find(id);
    if (!object) throw new CibError('ENXIO', `object ${id} does not exist`);
    if (object.kind === TEMPLATE) {
      for (const user of usersOf(editor, object.id)) {
        if (ids.includes(user.id) || found.includes(user)) continue;
        remark(`hanging ${describe(user)} deleted`);
        found.push(user);
      }
    }
    found.push(object);
  }
  // What contains goes before what it contains, which then stands on its own for a moment.
  const ordered = inDisplayOrder(found).reverse();
  for (const object of ordered) removeWithEmptyParents(editor, object, remark);
}

const describe = ({ kind, id }: ConfiguredObject): string => `${kind.name}:${id}`;

const usersOf = (editor: ConfigurationEditor, template: string): ConfiguredObject[] =>
  editor.objects.filter(({ kind, element }) => kind.name === 'primitive' && element.get('template') === template);

const idsOf = (elements: readonly Element[]): string[] => elements.flatMap(({ id }) => id ?? []);

const membersOf = (element: Element): Element[] =>
  CONTAINERS.has(element.name) ? [...element.elements()].filter(({ name }) => RESOURCES_AND_TEMPLATES.has(name)) : [];

function removeWithEmptyParents(editor: ConfigurationEditor, object: ConfiguredObject, remark: Remark): void {
  const parent = object.element.parent;
  if (parent && CONTAINERS.has(parent.name) && membersOf(parent).length === 1) {
    const holder = editor.findResource(parent.get('id') ?? '');
    if (holder) removeWithEmptyParents(editor, holder, remark);
  }
  if (object.element.parent) removeOne(editor, object, remark);
}

function removeOne(editor: ConfigurationEditor, object: ConfiguredObject, remark: Remark): void {
  const { element, id } = object;
  const members = membersOf(element);
  for (const member of members) {
    member.remove();
    editor.section('resources').append(member);
  }
  const related = RESOURCES_AND_TEMPLATES.has(element.name) ? constraintsOn(editor.objects, id) : [];
  const goneIds = referableIds(element);
  element.remove();
  editor.gone(id);
  editor.forget();
  // As in crmsh, constraints pass to the members of a container and shrink rather than go.
  for (const constraint of related) {
    if (!constraint.element.parent) continue;
    const heirs = idsOf(isPreference(constraint.element) ? members.slice(0, 1) : members);
    if (heirs.length > 1) {
      replaceByMembers(constraint.element, id, heirs);
      assignIds(constraint.element, undefined, editor.ids);
    } else if (heirs[0] !== undefined) renameIn(constraint.element, id, heirs[0]);
    else forgetIn(constraint.element, id);
    editor.changed.add(constraint.id);
    if (isPointless(constraint.element)) {
      removeOne(editor, constraint, remark);
      remark(`hanging ${describe(constraint)} deleted`);
    } else if (heirs.length === 0) remark(`constraint ${describe(constraint)} updated`);
    else remark(`modified ${describe(constraint)} from ${id} to ${heirs.join(' ')}`);
  }
  dropReferences(editor, goneIds, remark);
}

/** It goes to the first member alone, as with crmsh; what forbids a group something holds for all of them. */
const isPreference = (constraint: Element): boolean =>
  constraint.name === 'rsc_location' && constraint.has('rsc') && /^\+?[\di]/i.test(constraint.get('score') ?? '');

/** Take deleted ids out of tags, ACLs and fencing levels. */
function dropReferences(editor: ConfigurationEditor, ids: readonly string[], remark: Remark): void {
  const { removed, holders } = deleteWithDependants(editor.cib, [], ids);
  for (const [id, element] of removed) {
    editor.gone(id);
    remark(`hanging ${kindOf(element)?.name ?? element.name}:${id} deleted`);
  }
  for (const holder of [...holders.values()].flat()) {
    const object = enclosingObject(holder);
    if (object) editor.changed.add(object.id);
  }
  editor.forget();
}

/** Give an object another id, wherever it is referred to. @returns ids of what changed */
export function rename(editor: ConfigurationEditor, from: string, to: string, remark: Remark): string[] {
  if (editor.ids.has(to)) throw new CibError('EEXIST', `${to}: id is already in use`);
  const object = editor.find(from);
  if (!object) throw new CibError('ENXIO', `object ${from} does not exist`);
  if (object.kind.name === 'node') throw new CibError('EINVAL', 'cannot rename nodes');
  const changed = [to];
  const place = ({ element }: ConfiguredObject) => element.parent?.children.indexOf(element) ?? 0;
  // Told in the order in which they stand in the configuration.
  for (const constraint of constraintsOn(editor.objects, from).sort((a, b) => place(a) - place(b))) {
    renameIn(constraint.element, from, to);
    remark(`modified ${describe(constraint)} from ${from} to ${to}`);
    changed.push(constraint.id);
  }
  const referrers = referableIds(object.element).includes(from) ? referrersIn(editor.cib).get(from) : undefined;
  for (const referrer of referrers ?? []) {
    retarget(referrer, from, to);
    changed.push(enclosingObject(referrer)?.id ?? to);
  }
  object.element.set('id', to);
  editor.gone(from);
  editor.forget();
  return changed;
}
