/** Takes resources out of a constraint, for the editor's deletion and for the merge. */
import { isTrue } from '../options/boolean.js';
import type { Element } from '../xml/element.js';
import { referenceAttributes, targetsOf } from './names.js';
import type { Tree } from './tree.js';

const CONSTRAINTS = new Set(['rsc_location', 'rsc_colocation', 'rsc_order', 'rsc_ticket']);
/** The constraints that need only one resource. */
const SINGLE = new Set(['rsc_location', 'rsc_ticket']);

export const isConstraint = (element: Element): boolean => CONSTRAINTS.has(element.name);

/** The ids of the resources in a constraint, with repetitions. */
export function resourcesOf(constraint: Element): string[] {
  return [constraint, ...referencesOf(constraint)].flatMap(targetsOf);
}

export const isSequential = (set: Element | null): boolean => isTrue(set?.get('sequential') ?? 'true');

export const isTagOrTemplate = (tree: Tree, id = ''): boolean =>
  ['tag', 'template'].includes(tree.findResource(id)?.element.name ?? '');

/** In a sequential set, the resources of a tag or template are also constrained among themselves. */
const constrainsOwnMembers = (tree: Tree, { id, parent }: Element): boolean =>
  isSequential(parent) && isTagOrTemplate(tree, id);

/** These options are invalid, or have no effect, in a constraint with sets. */
export const needsPlainForm = (constraint: Element): boolean =>
  constraint.has('node-attribute') || constraint.has('require-all');

/** A resource in a constraint. */
export interface Membership {
  readonly element: Element;
  readonly resource: string;
  /** The `resource_ref` elements that name it. */
  readonly references: readonly Element[];
}

/** Remove a resource from a constraint. */
export function removeFrom(tree: Tree, { element, resource, references }: Membership): void {
  for (const name of referenceAttributes(element))
    if (element.get(name) === resource) tree.set(element, name, undefined);
  for (const reference of references) dropReference(tree, reference);
  simplify(tree, element);
}

/** Whether a constraint has too few distinct resources left to have an effect. */
export function hasNoEffect(tree: Tree, constraint: Element): boolean {
  if (constraint.name === 'rsc_location' && constraint.has('rsc-pattern')) return false;
  const needed = SINGLE.has(constraint.name) ? 1 : 2;
  const resources = new Set<string | undefined>(targetsOf(constraint));
  for (const reference of referencesOf(constraint)) {
    if (resources.add(reference.id).size >= needed || constrainsOwnMembers(tree, reference)) return false;
  }
  return resources.size < needed && !constraint.elements('resource_set').some((set) => set.has('id-ref'));
}

/** The members of a constraint's sets, one at a time: there may be thousands, and the first few are enough. */
export function* referencesOf(constraint: Element): Generator<Element> {
  for (const set of constraint.children) {
    if (set.kind !== 'element' || set.name !== 'resource_set') continue;
    for (const child of set.children) if (child.kind === 'element' && child.name === 'resource_ref') yield child;
  }
}

/** Also removes the set if it becomes empty. */
export function dropReference(tree: Tree, reference: Element): void {
  const set = reference.parent as Element;
  tree.detach(reference);
  if (!set.child('resource_ref')) tree.detach(set);
}

/** For a constraint without sets: the attribute that names each resource, and the one with its role or action. */
export const PARTS: Readonly<Record<string, readonly [name: string, qualifierName: string][]>> = {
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
export const qualifierOf = ({ name }: Element): string => (name === 'rsc_order' ? 'action' : 'role');

/** Convert sets with only two resources in sequence to a plain constraint. */
export function simplify(tree: Tree, constraint: Element): void {
  const parts = PARTS[constraint.name];
  const [first, second, third] = referencesOf(constraint);
  if (parts?.length !== 2 || !first || !second || third) return;
  if (constrainsOwnMembers(tree, first) || constrainsOwnMembers(tree, second)) return;
  const sets = constraint.elements('resource_set');
  const isShared = ({ id = '' }: Element): boolean => tree.referrersOf(id).length > 0;
  if (!sets.every(isSimple) || sets.some(isShared) || needsPlainForm(constraint)) return;
  // Within a set, the later resource is placed with the earlier one.
  const members = constraint.name === 'rsc_colocation' && sets.length === 1 ? [second, first] : [first, second];
  for (const [at, [name, qualifierName]] of parts.entries()) {
    const member = members[at] as Element;
    tree.set(constraint, name, member.get('id') ?? '');
    const isOtherImplied = (constraint.get('first-action') ?? 'start') !== 'start';
    const qualifier = member.parent?.get(qualifierOf(constraint)) ?? (isOtherImplied ? 'start' : undefined);
    if (qualifier !== undefined) tree.set(constraint, qualifierName, qualifier);
  }
  for (const set of sets) tree.detach(set);
}

function isSimple(set: Element): boolean {
  const plain = [...set.attributes()].every(([name]) => ['id', 'sequential', 'action', 'role'].includes(name));
  const ordered = [...set.elements()].length < 2 || isSequential(set);
  return plain && ordered && [...set.elements()].every(({ name }) => name === 'resource_ref');
}
