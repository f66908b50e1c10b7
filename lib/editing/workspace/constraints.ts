import {
  dropReference,
  hasNoEffect,
  isConstraint,
  isSequential,
  isTagOrTemplate,
  type Membership,
  needsPlainForm,
  PARTS,
  qualifierOf,
  removeFrom,
  resourcesOf,
  simplify,
} from '../../../cib/references/constraints.js';
import { referenceAttributes, retarget } from '../../../cib/references/names.js';
import { idForMember, isRelocation } from '../../../cib/references/relocation.js';
import { Element, positionOf } from '../../../cib/xml/element.js';
import { isYes } from '../../command/boolean.js';
import { type ConfiguredObject, objectAt } from '../objects/configured.js';
import { assignIds, makeId, withoutIds } from '../objects/identity.js';
import type { Configuration, ConfigurationEditor } from './configuration.js';

/** Finds the constraints on a resource, and passes them to its container or its members. */

/** A constraint that names a resource. */
export type Mention = ConfiguredObject & Membership;

/** The constraints that name a resource, by kind and then in document order. */
export function constraintsOn(configuration: Configuration, resource: string): Mention[] {
  const found = new Map<Element, Element[]>();
  for (const referrer of configuration.referrersOf(resource)) {
    const constraint = referrer.name === 'resource_ref' ? referrer.parent?.parent : referrer;
    if (!constraint || !isConstraint(constraint)) continue;
    const references = found.get(constraint) ?? [];
    if (referrer !== constraint) references.push(referrer);
    found.set(constraint, references);
  }
  return [...found]
    .flatMap(([element, references]) => {
      const constraint = objectAt(element);
      return constraint ? { ...constraint, resource, references } : [];
    })
    .sort((a, b) => a.kind.rank - b.kind.rank);
}

/** The members of a constraint's sets that name a resource, in their order. */
const referencesTo = (editor: ConfigurationEditor, constraint: Element, resource: string): Element[] =>
  editor.referrersOf(resource).filter(({ name, parent }) => name === 'resource_ref' && parent?.parent === constraint);

/** Point a constraint at another resource. If its sets already name that one, the duplicates are removed. */
export function renameIn(editor: ConfigurationEditor, { element, resource, references }: Mention, to: string): void {
  for (const name of referenceAttributes(element)) if (element.get(name) === resource) editor.set(element, name, to);
  if (references.length === 0) return;
  for (const reference of references) editor.set(reference, 'id', to);
  const named = referencesTo(editor, element, to);
  if (named.length === references.length) return;
  // Keep the last occurrence, which later resources wait for.
  for (const reference of named.slice(0, -1)) dropReference(editor, reference);
  simplify(editor, element);
}

/** Replace a container in a constraint by its members: in sets if possible, otherwise by one copy for each member. */
export function replaceByMembers(editor: ConfigurationEditor, mention: Mention, members: readonly string[]): void {
  const { element, resource } = mention;
  if (needsCopies(mention)) {
    copyForEach(editor, mention, members);
    return;
  }
  const references = element.child('resource_set') ? mention.references : makeSets(editor, element, resource);
  const successors = members.filter((member) => referencesTo(editor, element, member).length === 0);
  for (const reference of references) {
    const at = positionOf(reference);
    for (const [place, member] of successors.entries()) {
      editor.insert(reference.parent as Element, new Element('resource_ref', { id: member }), at + place);
    }
    dropReference(editor, reference);
  }
}

/**
 * Whether a constraint on a container can pass to the members only as one copy for each. A move or ban must keep its
 * `rsc` attribute, by which `clear` finds it.
 */
export const needsCopies = (mention: Mention): boolean =>
  mention.element.child('resource_set')
    ? wouldSeparate(mention) || isAlternative(mention)
    : needsPlainForm(mention.element) || isRelocation(mention);

/** Any one resource satisfies a set with `require-all=false`, whereas a group needs all its members. */
const isAlternative = ({ references }: Mention): boolean =>
  references.some(({ parent }) => !isYes(parent?.get('require-all') ?? 'true'));

/** A negative colocation keeps all resources of a sequential set apart, so it cannot list a group's members. */
const wouldSeparate = ({ element, references }: Mention): boolean =>
  element.name === 'rsc_colocation' &&
  references.some(
    ({ parent }) => isSequential(parent) && (parent?.get('score') ?? element.get('score'))?.startsWith('-'),
  );

function copyForEach(editor: ConfigurationEditor, mention: Mention, members: readonly string[]): void {
  const { element, resource, id } = mention;
  const named = resourcesOf(element);
  const [first, ...others] = members.filter((member) => !named.includes(member));
  for (const member of others) {
    const copy = withoutIds(element);
    for (const part of copy.walk()) retarget(part, resource, member);
    if (hasNoEffect(editor, copy)) continue;
    if (isRelocation(element)) copyRelocationIds(editor, element, copy, member);
    else copy.flat.unshift('id', makeId(copy, `${id}-${member}`, editor.ids));
    assignIds(copy, undefined, editor.ids);
    editor.changed.add(editor.insert(element.parent as Element, copy).id as string);
  }
  if (first === undefined) removeFrom(editor, mention);
  else renameIn(editor, mention, first);
}

function copyRelocationIds(editor: ConfigurationEditor, relocation: Element, copy: Element, member: string): void {
  const originals = [...relocation.walk()];
  for (const [at, part] of [...copy.walk()].entries()) {
    const id = idForMember(originals[at]?.id ?? '', member);
    if (id !== '') part.flat.unshift('id', editor.ids.has(id) ? makeId(part, id, editor.ids) : id);
  }
}

/**
 * Convert a plain constraint to one set for each resource. The set of `container` is unordered, to take its members.
 * @returns the references to `container`
 */
function makeSets(editor: ConfigurationEditor, constraint: Element, container: string): Element[] {
  const parts = PARTS[constraint.name] ?? [];
  // In a set the default action is start, but `then-action` defaults to `first-action`.
  const implied = constraint.get('first-action');
  // The schema has an ordering's or colocation's lifetime before its sets, and a location's rules after them.
  const offset = parts.length > 1 ? constraint.children.length : 0;
  return parts.flatMap(([name, qualifierName], at) => {
    const resource = constraint.get(name) ?? '';
    const set = new Element('resource_set');
    if ((resource === container || isTagOrTemplate(editor, resource)) && parts.length > 1)
      set.set('sequential', 'false');
    const reference = set.append(new Element('resource_ref', { id: resource }));
    const qualifier = constraint.get(qualifierName) ?? implied;
    if (qualifier !== undefined) set.set(qualifierOf(constraint), qualifier);
    set.set('id', makeId(set, constraint.id ?? '', editor.ids));
    editor.insert(constraint, set, offset + at);
    for (const attribute of [name, qualifierName]) editor.set(constraint, attribute, undefined);
    return resource === container ? [reference] : [];
  });
}
