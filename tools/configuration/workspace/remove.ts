import { retarget } from '../../../cib/references/targets.js';
import { CibError } from '../../../cib/result/error.js';
import { type Element, positionOf } from '../../../cib/xml/element.js';
import { CONTAINERS, RESOURCES_AND_TEMPLATES } from '../elements.js';
import { kindOf, TEMPLATE } from '../kinds.js';
import { type ConfiguredObject, enclosingObject, inDisplayOrder, noSuchObject, objectAt } from '../objects.js';
import type { ConfigurationEditor } from './configuration.js';
import { constraintsOn, forgetIn, isPointless, renameIn, replaceByMembers } from './constraints.js';
import { deleteThrough, referableIds } from './dependants.js';

/** What else happened, a line each. */
export type Remark = (text: string) => void;

/**
 * Remove objects, and what hangs on them: containers left empty, constraints and tags that have no
 * meaning without them, primitives of a template.
 * @throws CibError `ENXIO` if one does not exist
 */
export function remove(editor: ConfigurationEditor, ids: readonly string[], remark: Remark): void {
  const found: ConfiguredObject[] = [];
  const doomed = new Set(ids);
  for (const id of ids) {
    const object = editor.find(id);
    if (!object) throw noSuchObject(id);
    for (const user of object.kind === TEMPLATE ? usersOf(editor, object.id) : []) {
      if (doomed.has(user.id)) continue;
      remark(hanging(user));
      doomed.add(user.id);
      found.push(user);
    }
    found.push(object);
  }
  // What contains goes before what it contains, which then stands on its own for a moment.
  const ordered = inDisplayOrder(found).reverse();
  for (const object of ordered) removeWithEmptyParents(editor, object, remark);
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
  const related = RESOURCES_AND_TEMPLATES.has(element.name) ? constraintsOn(editor, id) : [];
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
    if (isPointless(constraint.element)) {
      removeOne(editor, constraint, remark);
      remark(hanging(constraint));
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
  const { removed, holders } = deleteThrough(editor, [], ids);
  for (const [id, element] of removed) {
    editor.gone(id);
    remark(`hanging ${kindOf(element)?.name ?? element.name}:${id} deleted`);
  }
  for (const holder of [...holders.values()].flat()) {
    const object = enclosingObject(holder);
    if (object) editor.changed.add(object.id);
  }
}

/** Give an object another id, wherever it is referred to. @returns ids of what changed */
export function rename(editor: ConfigurationEditor, from: string, to: string, remark: Remark): string[] {
  if (editor.ids.has(to)) throw new CibError('EEXIST', `${to}: id is already in use`, { object: to });
  const object = editor.find(from);
  if (!object) throw noSuchObject(from);
  if (object.kind.name === 'node') throw new CibError('EINVAL', 'cannot rename nodes');
  const changed = [to];
  // Told in the order in which they stand in the configuration.
  const constraints = constraintsOn(editor, from)
    .map((constraint) => ({ constraint, place: positionOf(constraint.element) }))
    .sort((a, b) => a.place - b.place);
  for (const { constraint } of constraints) {
    renameIn(editor, constraint, to);
    remark(`modified ${describe(constraint)} from ${from} to ${to}`);
    changed.push(renameRelocation(editor, constraint, from, to));
  }
  for (const referrer of referableIds(object.element).includes(from) ? editor.referrersOf(from) : []) {
    const wanted = referrer.cloneShallow();
    retarget(wanted, from, to);
    for (const [name, value] of wanted.attributes()) editor.set(referrer, name, value);
    changed.push(enclosingObject(referrer)?.id ?? to);
  }
  editor.set(object.element, 'id', to);
  editor.gone(from);
  editor.renamed.push([from, to]);
  return changed;
}

/**
 * The ids of a move or ban contain the resource's, and later moves, `clear` and the expiry find them by that.
 * @returns the constraint's id afterwards
 */
function renameRelocation(
  editor: ConfigurationEditor,
  { element, id }: ConfiguredObject,
  from: string,
  to: string,
): string {
  const renamed = (own = ''): string | undefined => {
    const ban = `cli-ban-${from}-on-`;
    if (own.startsWith(ban)) return `cli-ban-${to}-on-${own.slice(ban.length)}`;
    const prefix = MOVE_PREFIXES.find((each) => own === each + from);
    return prefix && prefix + to;
  };
  const newId = renamed(id);
  if (newId === undefined || editor.ids.has(newId)) return id;
  for (const part of [...element.walk()]) {
    const wanted = renamed(part.id);
    if (wanted !== undefined && !editor.ids.has(wanted)) editor.set(part, 'id', wanted);
  }
  editor.gone(id);
  editor.renamed.push([id, newId]);
  return newId;
}

const MOVE_PREFIXES = ['cli-prefer-', 'cli-prefer-rule-', 'cli-prefer-expr-', 'cli-prefer-lifetime-end-'];
