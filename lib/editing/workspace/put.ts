import { CONTAINERS, MEMBERS } from '../../../cib/document/elements.js';
import { hasNoEffect, isConstraint, resourcesOf } from '../../../cib/references/constraints.js';
import { CibError, MAX_ERRORS, throwAll } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { isOptions } from '../objects/competing-sets.js';
import { type ConfiguredObject, type DraftObject, idOf, REFERENCE } from '../objects/configured.js';
import { assignIds, isValidId, resolveReferences } from '../objects/identity.js';
import { ACL_TARGET, NODE, type ObjectKind } from '../objects/kinds.js';
import { addOptions, addToNode } from './add.js';
import type { ConfigurationEditor } from './configuration.js';
import { constraintsOn, renameIn } from './constraints.js';
import { hanging, type Remark, removeObjects } from './remove.js';

/** Whether the input text also defines an object. Such an object is not adjusted automatically. */
type IsStated = (object: ConfiguredObject) => boolean;

/**
 * Create an object from a draft. An existing option set or node is extended; any other id must be unused.
 * @param remark receives the side effects
 * @returns the id
 */
export function create(
  editor: ConfigurationEditor,
  { kind, element }: DraftObject,
  remark: Remark,
  isStated: IsStated,
): string {
  const id = checkedId(kind, element);
  resolveReferences(element, (named) => editor.findResource(named)?.element);
  const existing = editor.findAs(kind, id);
  if (isOptions(kind) && (!existing || existing.kind === kind)) {
    addOptions(
      editor,
      existing?.element ?? editor.insert(editor.section(kind.section), element.cloneShallow()),
      element,
      remark,
    );
    return id;
  }
  if (existing?.kind === NODE) {
    addToNode(editor, existing, element);
    return existing.id;
  }
  if (existing) throw idTaken(kind, existing);
  assignIds(element, undefined, editor.ids);
  return place(editor, { kind, element }, { parent: editor.section(kind.section), remark, isStated });
}

/** Replace an object by its new version. */
export function replace(
  editor: ConfigurationEditor,
  draft: DraftObject,
  existing: ConfiguredObject,
  remark: Remark,
  isStated: IsStated,
): string {
  const { element } = existing;
  const parent = element.parent as Element;
  resolveReferences(draft.element, (named) => editor.findResource(named)?.element);
  if (isOptions(draft.kind) && !draft.element.has('id-ref')) draft.element.set('id', existing.id);
  if (draft.kind === NODE && !draft.element.has('id')) draft.element.flat.unshift('id', existing.id);
  assignIds(draft.element, element, editor.ids);
  return place(editor, draft, { parent, old: element, remark, isStated });
}

export function idTaken(kind: ObjectKind, { id, kind: other }: ConfiguredObject): CibError {
  const problem = `Cannot create ${kind.name} with ID '${id}': Found existing ${other.name} with same ID.`;
  return new CibError('EEXIST', problem, { object: id });
}

function checkedId(kind: ObjectKind, element: Element): string {
  const id = idOf(kind, element);
  if (kind === NODE || (kind === ACL_TARGET && id !== '') || (element.has('id-ref') && !element.id)) return id;
  if (!isValidId(id)) throw new CibError('EINVAL', `${id}: invalid object id`, { object: id });
  if (isOptions(kind)) element.set('id', id);
  return id;
}

interface Destination {
  readonly parent: Element;
  /** The element to replace, if any. */
  readonly old?: Element;
  readonly remark: Remark;
  readonly isStated: IsStated;
}

/** Insert a complete element, replacing the old one if there is one. */
function place(editor: ConfigurationEditor, { kind, element }: DraftObject, destination: Destination): string {
  const { parent, old } = destination;
  const id = idOf(kind, element);
  if (isConstraint(element)) checkConstraint(editor, id, element);
  const formerMembers = new Set([...(old?.elements() ?? [])].map((child) => child.id));
  const members = CONTAINERS.has(element.name) ? gatherMembers(editor, id, element, old) : new Set<string>();
  if (old) {
    editor.swap(old, element);
    releaseMembers(editor, old, members);
  } else editor.insert(parent, element);
  for (const member of members) if (!formerMembers.has(member)) redirectConstraints(editor, member, id, destination);
  return id;
}

function checkConstraint(editor: ConfigurationEditor, id: string, constraint: Element): void {
  const missing = resourcesOf(constraint).filter((resource) => !editor.findResource(resource));
  const problem = (name: string): string => `constraint ${id} references a resource ${name} which doesn't exist`;
  refuseMissing(id, missing, problem);
}

function refuseMissing(id: string, missing: readonly string[], problem: (name: string) => string): void {
  const errors = missing.slice(0, MAX_ERRORS).map((word) => new CibError('ENXIO', problem(word), { object: id, word }));
  const word = missing[MAX_ERRORS];
  const more = missing.length - MAX_ERRORS;
  if (word !== undefined)
    errors.push(new CibError('ENXIO', `${id} refers to ${more} more missing objects`, { object: id, word }));
  throwAll(errors);
}

/**
 * Move the resources that a container names into it.
 * @returns their ids
 */
function gatherMembers(
  editor: ConfigurationEditor,
  id: string,
  container: Element,
  old: Element | undefined,
): Set<string> {
  const references = container.elements(REFERENCE);
  const missing = references.map((reference) => reference.id ?? '').filter((name) => !editor.findResource(name));
  refuseMissing(id, missing, (name) => `${id} refers to missing object ${name}`);
  const named = references.map((reference) => {
    const member = memberNamed(editor, container, reference.id ?? '');
    checkFree(container, member, old);
    return member;
  });
  const members = new Set(named.map((member) => member.id));
  // A member in XML that has no id is still nested.
  for (const { name, id = '' } of container.elements()) if (MEMBERS.has(name)) members.add(id);
  if (members.size === 0 && container.name !== 'bundle') throw new CibError('EINVAL', `${id} has no resources in it`);
  // A bundle's resource keeps its position. Other containers have their members last.
  if (container.name === 'bundle') {
    for (const [at, { element }] of named.entries()) editor.swap(references[at] as Element, element);
    return members;
  }
  for (const reference of references) reference.remove();
  for (const { element } of named) editor.insert(container, element);
  return members;
}

/** @throws CibError if the container cannot hold an object of that kind */
function memberNamed(editor: ConfigurationEditor, container: Element, name: string): ConfiguredObject {
  const member = editor.findResource(name) as ConfiguredObject;
  const { element } = member;
  if (container.name === 'group' ? element.name === 'primitive' : MEMBERS.has(element.name)) return member;
  const found = `${name} is ${member.kind.name}`;
  if (container.name === 'group')
    throw new CibError('EINVAL', `a group may contain only primitives; ${found}`, { object: name, word: name });
  throw new CibError('EINVAL', `${container.name} may contain a primitive or a group; ${found}`, { word: name });
}

/** @throws CibError if a resource is in another container */
function checkFree(container: Element, { kind, id, element }: ConfiguredObject, old: Element | undefined): void {
  const holder = element.parent;
  if (!holder || !CONTAINERS.has(holder.name) || holder === old) return;
  const place = `${holder.name}:${holder.get('id')}`;
  const problem = `Cannot create ${container.name}:${container.get('id')}: Child ${kind.name}:${id} already in ${place}`;
  throw new CibError('EINVAL', problem, { object: id, word: id });
}

/** Move the members that a container does not keep to the top level. */
export function releaseMembers(editor: ConfigurationEditor, old: Element, kept: ReadonlySet<string | undefined>): void {
  for (const child of old.elements()) {
    if (MEMBERS.has(child.name) && !kept.has(child.id)) editor.insert(editor.section('resources'), child);
  }
}

/** Transfer a resource's constraints to the container that it has joined. */
function redirectConstraints(
  editor: ConfigurationEditor,
  member: string,
  container: string,
  { remark, isStated }: Destination,
): void {
  for (const constraint of constraintsOn(editor, member)) {
    const { kind, element, id } = constraint;
    if (id === container || isStated(constraint)) continue;
    renameIn(editor, constraint, container);
    editor.changed.add(id);
    if (hasNoEffect(editor, element)) {
      removeObjects(editor, [constraint], remark);
      remark(hanging(constraint));
    } else remark(`modified ${kind.name}:${id} from ${member} to ${container}`);
  }
}
