import { retarget } from '../../../cib/references/targets.js';
import { Element, positionOf } from '../../../cib/xml/element.js';
import { isYes } from '../boolean.js';
import { assignIds, makeId, withoutIds } from '../identity.js';
import { type ConfiguredObject, objectAt } from '../objects.js';
import type { Configuration, ConfigurationEditor } from './configuration.js';

/** Finds the constraints on a resource, and updates them when it is deleted or renamed. */

const REFERENCES = ['rsc', 'with-rsc', 'first', 'then'];
const CONSTRAINTS = new Set(['rsc_location', 'rsc_colocation', 'rsc_order', 'rsc_ticket']);
/** The constraints that need only one resource. */
const SINGLE = new Set(['rsc_location', 'rsc_ticket']);

export const isConstraint = (element: Element): boolean => CONSTRAINTS.has(element.name);

/** The ids of the resources in a constraint, with repetitions. */
export function resourcesOf(constraint: Element): string[] {
  const plain = REFERENCES.flatMap((name) => constraint.get(name) ?? []);
  const sets = [...constraint.elements('resource_set')].flatMap((set) => [...set.elements('resource_ref')]);
  return [...plain, ...sets.flatMap((reference) => reference.get('id') ?? [])];
}

/** A constraint that names a resource. */
export interface Mention extends ConfiguredObject {
  readonly resource: string;
  /** The `resource_ref` elements that name it. */
  readonly references: readonly Element[];
}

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
  for (const name of REFERENCES) if (element.get(name) === resource) editor.set(element, name, to);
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

/** Whether a constraint on a container can pass to the members only as one copy for each. */
export const needsCopies = (mention: Mention): boolean =>
  mention.element.child('resource_set')
    ? wouldSeparate(mention) || isAlternative(mention)
    : needsPlainForm(mention.element) || mention.id.startsWith(BAN_PREFIX);

/** Bans must keep their `rsc` attribute and their id prefix and suffix, by which `clear` and expiry find them. */
const BAN_PREFIX = 'cli-ban-';

/** Any one resource satisfies a set with `require-all=false`, whereas a group needs all its members. */
const isAlternative = ({ references }: Mention): boolean =>
  references.some(({ parent }) => !isYes(parent?.get('require-all') ?? 'true'));

const isSequential = (set: Element | null): boolean => isYes(set?.get('sequential') ?? 'true');

/** A negative colocation keeps all resources of a sequential set apart, so it cannot list a group's members. */
const wouldSeparate = ({ element, references }: Mention): boolean =>
  element.name === 'rsc_colocation' &&
  references.some(
    ({ parent }) => isSequential(parent) && (parent?.get('score') ?? element.get('score'))?.startsWith('-'),
  );

const isTagOrTemplate = (configuration: Configuration, id = ''): boolean =>
  ['tag', 'template'].includes(configuration.findResource(id)?.element.name ?? '');

/** In a sequential set, the resources of a tag or template are also constrained among themselves. */
const constrainsOwnMembers = (configuration: Configuration, { id, parent }: Element): boolean =>
  isSequential(parent) && isTagOrTemplate(configuration, id);

/** These options are invalid, or have no effect, in a constraint with sets. */
const needsPlainForm = (constraint: Element): boolean =>
  constraint.has('node-attribute') || constraint.has('require-all');

function copyForEach(editor: ConfigurationEditor, mention: Mention, members: readonly string[]): void {
  const { element, resource, id } = mention;
  const named = resourcesOf(element);
  const [first, ...others] = members.filter((member) => !named.includes(member));
  for (const member of others) {
    const copy = withoutIds(element);
    for (const part of copy.walk()) retarget(part, resource, member);
    if (hasNoEffect(editor, copy)) continue;
    if (id.startsWith(BAN_PREFIX)) copyBanIds(editor, element, copy, member);
    else copy.flat.unshift('id', makeId(copy, `${id}-${member}`, editor.ids));
    assignIds(copy, undefined, editor.ids);
    editor.changed.add(editor.insert(element.parent as Element, copy).id as string);
  }
  if (first === undefined) removeFrom(editor, mention);
  else renameIn(editor, mention, first);
}

function copyBanIds(editor: ConfigurationEditor, ban: Element, copy: Element, member: string): void {
  const originals = [...ban.walk()];
  for (const [at, part] of [...copy.walk()].entries()) {
    const id = originals[at]?.id?.replace(BAN_PREFIX, `${BAN_PREFIX}${member}-`);
    if (id !== undefined) part.flat.unshift('id', editor.ids.has(id) ? makeId(part, id, editor.ids) : id);
  }
}

/** Remove a resource from a constraint. */
export function removeFrom(editor: ConfigurationEditor, { element, resource, references }: Mention): void {
  for (const name of REFERENCES) if (element.get(name) === resource) editor.set(element, name, undefined);
  for (const reference of references) dropReference(editor, reference);
  simplify(editor, element);
}

/** Whether a constraint has too few distinct resources left to have an effect. */
export function hasNoEffect(configuration: Configuration, constraint: Element): boolean {
  if (constraint.name === 'rsc_location' && constraint.has('rsc-pattern')) return false;
  const needed = SINGLE.has(constraint.name) ? 1 : 2;
  const resources = new Set<string | undefined>(REFERENCES.flatMap((name) => constraint.get(name) ?? []));
  for (const reference of referencesOf(constraint)) {
    if (resources.add(reference.id).size >= needed || constrainsOwnMembers(configuration, reference)) return false;
  }
  return resources.size < needed && !constraint.elements('resource_set').some((set) => set.has('id-ref'));
}

/** The members of a constraint's sets, one at a time: there may be thousands, and the first few are enough. */
function* referencesOf(constraint: Element): Generator<Element> {
  for (const set of constraint.children) {
    if (set.kind !== 'element' || set.name !== 'resource_set') continue;
    for (const child of set.children) if (child.kind === 'element' && child.name === 'resource_ref') yield child;
  }
}

/** Also removes the set if it becomes empty. */
function dropReference(editor: ConfigurationEditor, reference: Element): void {
  const set = reference.parent as Element;
  editor.detach(reference);
  if (!set.child('resource_ref')) editor.detach(set);
}

/** For a constraint without sets: the attribute that names each resource, and the one with its role or action. */
const PARTS: Readonly<Record<string, readonly [name: string, qualifierName: string][]>> = {
  rsc_location: [['rsc', 'role']],
  rsc_ticket: [['rsc', 'rsc-role']],
  rsc_order: [
    ['first', 'first-action'],
    ['then', 'then-action'],
  ],
  rsc_colocation: [
    ['rsc', 'rsc-role'],
    ['with-rsc', 'with-rsc-role'],
  ],
};
const qualifierOf = ({ name }: Element): string => (name === 'rsc_order' ? 'action' : 'role');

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

/** Convert sets with only two resources in sequence to a plain constraint. */
function simplify(editor: ConfigurationEditor, constraint: Element): void {
  const parts = PARTS[constraint.name];
  const [first, second, third] = referencesOf(constraint);
  if (parts?.length !== 2 || !first || !second || third) return;
  if (constrainsOwnMembers(editor, first) || constrainsOwnMembers(editor, second)) return;
  const sets = constraint.elements('resource_set');
  const isShared = ({ id = '' }: Element): boolean => editor.referrersOf(id).length > 0;
  if (!sets.every(isSimple) || sets.some(isShared) || needsPlainForm(constraint)) return;
  // Within a set, the later resource is placed with the earlier one.
  const members = constraint.name === 'rsc_colocation' && sets.length === 1 ? [second, first] : [first, second];
  for (const [at, [name, qualifierName]] of parts.entries()) {
    const member = members[at] as Element;
    editor.set(constraint, name, member.get('id') ?? '');
    const isOtherImplied = (constraint.get('first-action') ?? 'start') !== 'start';
    const qualifier = member.parent?.get(qualifierOf(constraint)) ?? (isOtherImplied ? 'start' : undefined);
    if (qualifier !== undefined) editor.set(constraint, qualifierName, qualifier);
  }
  for (const set of sets) editor.detach(set);
}

function isSimple(set: Element): boolean {
  const plain = [...set.attributes()].every(([name]) => ['id', 'sequential', 'action', 'role'].includes(name));
  const ordered = [...set.elements()].length < 2 || isSequential(set);
  return plain && ordered && [...set.elements()].every(({ name }) => name === 'resource_ref');
}
