import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { otherNameOf } from '../checks/aliases.js';
import { ATTRIBUTE_SETS, CONTAINERS, MEMBERS } from '../elements.js';
import { assignIds, isValidId, makeId, resolveReferences } from '../identity.js';
import { NODE, type ObjectKind } from '../kinds.js';
import { type ConfiguredObject, type DraftObject, idOf, REFERENCE } from '../objects.js';
import type { ConfigurationEditor } from './configuration.js';
import { constraintsOn, isConstraint, isPointless, renameIn, resourcesOf } from './constraints.js';
import { keepHidden } from './hidden.js';
import type { Remark } from './remove.js';

/** Sets of options are added to, not made anew. */
const MERGED = new Set(['cluster_property_set', 'meta_attributes']);
export const isOptions = ({ element }: ObjectKind): boolean => MERGED.has(element);

/**
 * Make the object of a draft. Options and nodes that exist are added to; any other id must be free.
 * @param remark takes what else changed
 * @returns the id
 */
export function create(editor: ConfigurationEditor, { kind, element }: DraftObject, remark: Remark = silently): string {
  const id = checkedId(kind, element);
  keepHidden(editor, element);
  resolveReferences(element, (named) => editor.findResource(named)?.element);
  if (MERGED.has(kind.element)) return addOptions(editor, { kind, element }, id, remark);
  const node = kind === NODE ? editor.findNode(id) : undefined;
  if (node) return addToNode(editor, node, element);
  const existing = kind === NODE ? undefined : editor.findResource(id);
  if (existing) throw idTaken(kind, id, existing);
  assignIds(element, undefined, editor.ids);
  return place(editor, { kind, element }, { parent: editor.section(kind.section), remark });
}

/** Put a draft in the place of the object it is a new version of. */
export function replace(
  editor: ConfigurationEditor,
  draft: DraftObject,
  existing: ConfiguredObject,
  remark: Remark = silently,
): string {
  const { element } = existing;
  const parent = element.parent as Element;
  resolveReferences(draft.element, (named) => editor.findResource(named)?.element);
  if (MERGED.has(draft.kind.element) && draft.element.get('id') === undefined) draft.element.set('id', existing.id);
  if (draft.kind === NODE && !draft.element.has('id')) draft.element.flat.unshift('id', existing.id);
  assignIds(draft.element, element, editor.ids);
  return place(editor, draft, { parent, old: element, remark });
}

function idTaken(kind: ObjectKind, id: string, existing: ConfiguredObject): CibError {
  const problem = `Cannot create ${kind.name} with ID '${id}': Found existing ${existing.kind.name} with same ID.`;
  return new CibError('EEXIST', problem, { object: id });
}

function checkedId(kind: ObjectKind, element: Element): string {
  const id = idOf(kind, element);
  if (kind !== NODE && !isValidId(id)) throw new CibError('EINVAL', `${id}: invalid object id`, { object: id });
  if (MERGED.has(kind.element)) element.set('id', id);
  return id;
}

const silently: Remark = () => {};

interface Spot {
  readonly parent: Element;
  /** What stood there, if anything. */
  readonly old?: Element;
  readonly remark: Remark;
}

/** Insert a complete element, in the place of an old one if there is one. */
function place(editor: ConfigurationEditor, { kind, element }: DraftObject, { parent, old, remark }: Spot): string {
  const id = idOf(kind, element);
  if (isConstraint(element)) checkConstraint(editor, id, element);
  const held = new Set([...(old?.elements() ?? [])].map((child) => child.id));
  const members = CONTAINERS.has(element.name) ? gatherMembers(editor, id, element, old) : new Set<string>();
  if (old) {
    editor.swap(old, element);
    releaseMembers(editor, old, members);
  } else editor.insert(parent, element);
  for (const member of members) if (!held.has(member)) redirectConstraints(editor, member, id, remark);
  return id;
}

function checkConstraint(editor: ConfigurationEditor, id: string, constraint: Element): void {
  const missing = resourcesOf(constraint).filter((resource) => !editor.findResource(resource));
  if (missing.length === 0) return;
  const lines = missing.map((name) => `constraint ${id} references a resource ${name} which doesn't exist`);
  throw new CibError('ENXIO', lines[0], { object: id }, lines.slice(1));
}

/** Move the resources that a container names into it. @returns their ids */
function gatherMembers(
  editor: ConfigurationEditor,
  id: string,
  container: Element,
  old: Element | undefined,
): Set<string> {
  const references = container.elements(REFERENCE);
  const named = references.map((reference) => {
    const member = memberNamed(editor, id, container, reference.id ?? '');
    checkFree(container, member, old);
    return member;
  });
  const members = new Set(named.map((member) => member.id));
  const brought = container.elements().filter(({ name, id = '' }) => MEMBERS.has(name) && !members.has(id));
  const replaced = brought.flatMap(({ id = '' }) => editor.findResource(id) ?? []);
  for (const member of replaced) checkFree(container, member, old);
  for (const { id = '' } of brought) members.add(id);
  if (members.size === 0 && container.name !== 'bundle') throw new CibError('EINVAL', `${id} has no resources in it`);
  for (const { element } of replaced) editor.detach(element);
  // A bundle's resource stands where it was written, those of others at the end.
  if (container.name === 'bundle') {
    for (const [at, { element }] of named.entries()) editor.swap(references[at] as Element, element);
    return members;
  }
  for (const reference of references) reference.remove();
  for (const { element } of named) editor.insert(container, element);
  return members;
}

/** @throws CibError if there is no such resource, or the container cannot hold one of its kind */
function memberNamed(editor: ConfigurationEditor, id: string, container: Element, name: string): ConfiguredObject {
  const member = editor.findResource(name);
  if (!member) throw new CibError('ENXIO', `${id} refers to missing object ${name}`, { object: id });
  const { element } = member;
  if (container.name === 'group' ? element.name === 'primitive' : MEMBERS.has(element.name)) return member;
  const found = `${name} is ${member.kind.name}`;
  if (container.name === 'group')
    throw new CibError('EINVAL', `a group may contain only primitives; ${found}`, { object: name });
  throw new CibError('EINVAL', `${container.name} may contain a primitive or a group; ${found}`);
}

/** @throws CibError if a resource is in another container */
function checkFree(container: Element, { kind, id, element }: ConfiguredObject, old: Element | undefined): void {
  const holder = element.parent;
  if (!holder || !CONTAINERS.has(holder.name) || holder === old) return;
  const place = `${holder.name}:${holder.get('id')}`;
  const problem = `Cannot create ${container.name}:${container.get('id')}: Child ${kind.name}:${id} already in ${place}`;
  throw new CibError('EINVAL', problem, { object: id });
}

/** Resources that a container no longer holds stand on their own. */
export function releaseMembers(editor: ConfigurationEditor, old: Element, kept: ReadonlySet<string | undefined>): void {
  for (const child of old.elements()) {
    if (MEMBERS.has(child.name) && !kept.has(child.id)) editor.insert(editor.section('resources'), child);
  }
}

/** What was said of a resource holds for the container that it has gone into. */
function redirectConstraints(editor: ConfigurationEditor, member: string, container: string, remark: Remark): void {
  for (const constraint of constraintsOn(editor, member)) {
    const { kind, element, id } = constraint;
    if (id === container) continue;
    renameIn(editor, constraint, container);
    if (isPointless(element)) editor.detach(element);
    else remark(`modified ${kind.name}:${id} from ${member} to ${container}`);
    editor.changed.add(id);
  }
}

function addOptions(
  editor: ConfigurationEditor,
  { kind, element: draft }: DraftObject,
  id: string,
  remark: Remark,
): string {
  const found = editor.findResource(id);
  if (found && found.kind !== kind) throw idTaken(kind, id, found);
  const set = found?.element ?? editor.insert(editor.section(kind.section), new Element(kind.element, { id }));
  for (const [name, value] of draft.attributes()) if (name !== 'id') editor.set(set, name, value);
  // A set has one rule at most.
  if (draft.child('rule')) for (const rule of set.elements('rule')) editor.detach(rule);
  for (const child of draft.children) {
    if (child.kind !== 'element') editor.insert(set, child.clone());
    else if (child.name === 'nvpair') setPair(editor, set, child, id);
    else editor.insert(set, withIds(editor, child, id));
  }
  if (set.name === 'cluster_property_set') setOtherNames(editor, set, draft, remark);
  return id;
}

/** A property that is already set under its other name gets the new value there too. */
function setOtherNames(editor: ConfigurationEditor, set: Element, draft: Element, remark: Remark): void {
  const given = new Map(draft.elements('nvpair').map((pair) => [pair.get('name') ?? '', pair.get('value')]));
  for (const [name, value] of given) {
    const other = otherNameOf(name);
    const pair = other === undefined || given.has(other) ? undefined : editor.pairIn(set, other);
    if (!pair || value === undefined || pair.get('value') === value) continue;
    editor.set(pair, 'value', value);
    remark(`${other} is another name of ${name}, and was set to ${value} too`);
  }
}

/** A copy of a part of an object, with ids made from the object's. */
function withIds(editor: ConfigurationEditor, part: Element, prefix: string): Element {
  const copy = part.clone();
  assignIds(new Element('holder', { id: prefix }, [copy]), undefined, editor.ids);
  copy.remove();
  return copy;
}

function setPair(editor: ConfigurationEditor, set: Element, nvpair: Element, prefix: string): void {
  const [name, value] = [nvpair.get('name'), nvpair.get('value')];
  const same = name === undefined || value === undefined ? undefined : editor.pairIn(set, name);
  if (same) {
    editor.set(same, 'value', value);
    return;
  }
  const copy = nvpair.clone();
  if (!copy.has('id') && !copy.has('id-ref')) copy.flat.unshift('id', makeId(copy, prefix, editor.ids));
  editor.insert(set, copy);
}

/** Attributes given for a node that exists are added to those it has. */
function addToNode(editor: ConfigurationEditor, { element: node, id }: ConfiguredObject, draft: Element): string {
  for (const set of draft.elements()) {
    const existing = ATTRIBUTE_SETS.has(set.name) ? node.child(set.name) : undefined;
    if (!existing) editor.insert(node, withIds(editor, set, node.get('uname') ?? id));
    else for (const nvpair of set.elements('nvpair')) setPair(editor, existing, nvpair, existing.get('id') ?? id);
  }
  return id;
}
