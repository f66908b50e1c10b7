/** Chooses the constraints of a copy: it depends on all that the original depends on, and nothing depends on it. */

import {
  dropReference,
  hasNoEffect,
  isSequential,
  referencesOf,
  resourcesOf,
  simplify,
} from '../../../../cib/references/constraints.js';
import { isRelocation } from '../../../../cib/references/relocation.js';
import { plainTree } from '../../../../cib/references/tree.js';
import { constraintView, sectionEntries } from '../../../../cib/view/view.js';
import { Element } from '../../../../cib/xml/element.js';
import { isYes } from '../../../../lib/command/boolean.js';
import { guardId, matchesPattern } from '../../../../lib/editing/edits.js';
import type { Configuration } from '../../../../lib/editing/workspace.js';
import { isAgentConstraint } from '../../../plan/maintained.js';
import { resourceIds } from '../../selector.js';

/** A resource that the command names, and the id of its copy. */
export interface Pair {
  readonly from: string;
  readonly to: string;
}

export interface Original extends Pair {
  readonly element: Element;
  /** Its own id, and those of its members. */
  readonly ids: readonly string[];
}

export interface Copying {
  readonly configuration: Configuration;
  readonly originals: readonly Original[];
  /** The new id of each copied resource. */
  readonly names: ReadonlyMap<string, string>;
  say(level: 'info' | 'warning', text: string): void;
}

/** @returns detached constraints, which still have the original's ids */
export function constraintsFor(copying: Copying): Element[] {
  const { configuration, originals, names, say } = copying;
  const all = sectionEntries(configuration.cib, 'constraints');
  const sets = new Map(all.flatMap((each) => each.elements('resource_set')).map((set) => [set.id, set]));
  return all.flatMap((original) => {
    const isGuard = originals.some(({ from }) => original.id === guardId(from));
    if (isRelocation(original) || isAgentConstraint(original) || isGuard) return [];
    if (original.has('rsc-pattern')) return originals.flatMap((pair) => fromPattern(copying, pair, original));
    const constraint = original.cloneShallow();
    for (const child of original.children) {
      const shared = child.kind === 'element' && child.has('id-ref') ? sets.get(child.get('id-ref')) : undefined;
      constraint.append((shared ?? child).clone());
    }
    const named = resourceIds(configuration, resourcesOf(constraint));
    if (!named.some((id) => names.has(id))) return [];
    const copies = constraint.child('resource_set') ? fromSets(copying, constraint) : fromPlain(copying, constraint);
    const by = originals.flatMap(({ from, ids }) => (ids.some((id) => named.includes(id)) ? from : [])).join(', ');
    if (copies.length === 0) say('info', `${original.id} is not copied: it constrains other resources by ${by}`);
    return copies;
  });
}

function fromPattern({ say }: Copying, { from, to }: Pair, location: Element): Element[] {
  if (!matchesPattern(location, from) || matchesPattern(location, to)) return [];
  if (location.some(({ flat }) => flat.some((text) => /%\d/.test(text)))) {
    say('warning', `${location.id} is not copied: it uses submatches of a pattern that does not match ${to}`);
    return [];
  }
  const copy = location.clone().set('rsc', from);
  copy.unset('rsc-pattern');
  return [copy];
}

function fromPlain({ configuration, names }: Copying, constraint: Element): Element[] {
  const { dependent, primary } = constraintView(constraint);
  const copies = resourceIds(configuration, [dependent.id])
    .filter((id) => names.has(id))
    .map((id) => constraint.clone().set(dependent.attribute, id));
  const primaries = resourceIds(configuration, [primary.id]);
  // A tag would still name the original's members.
  if (!primaries.some((id) => names.has(id))) return copies;
  return copies.flatMap((copy) => primaries.map((id) => copy.clone().set(primary.attribute, id)));
}

/**
 * A resource that stands between two copied ones must not come to depend on the first copy. So the second one's
 * dependency on it needs a constraint of its own.
 */
function fromSets(copying: Copying, constraint: Element): Element[] {
  const { configuration, originals, names, say } = copying;
  const isDirect = needsDirectLinks(copying, constraint);
  const copies = isDirect ? [] : reducedTo(copying, [...names.keys()], constraint.clone(), false);
  const covered = new Set(copies.flatMap(resourcesOf));
  const named = resourceIds(configuration, resourcesOf(constraint));
  const involved = originals.filter(({ ids }) => ids.some((id) => named.includes(id)));
  for (const { ids } of isDirect || involved.length > 1 ? involved : []) {
    const own = reducedTo(copying, ids, constraint.clone(), isDirect);
    if (own.flatMap(resourcesOf).some((id) => !covered.has(id))) copies.push(...own);
  }
  const kept = resourceIds(configuration, copies.flatMap(resourcesOf));
  const omitted = named.filter((id) => !kept.includes(id));
  if (copies.length > 0 && isRelative(constraint) && omitted.length > 0)
    say('info', `the copy of ${constraint.id} leaves out ${omitted.join(', ')}`);
  return copies;
}

const isRelative = ({ name }: Element): boolean => name === 'rsc_order' || name === 'rsc_colocation';

/**
 * A chain of uncopied resources cannot be repeated if its scores would add up. Nor can a set of alternatives lose those
 * that are not copied.
 */
function needsDirectLinks({ configuration, names }: Copying, constraint: Element): boolean {
  const isMixed = (set: Element): boolean => {
    const ids = resourceIds(
      configuration,
      set.elements('resource_ref').flatMap(({ id }) => id ?? []),
    );
    return !isYes(set.get('require-all') ?? 'true') && new Set(ids.map((id) => names.has(id))).size > 1;
  };
  const scores = [constraint, ...constraint.elements('resource_set')].map((each) => each.get('score') ?? '');
  if (constraint.name === 'rsc_colocation') return scores.some((score) => /^\+?\d{1,6}$/.test(score));
  return constraint.elements('resource_set').some(isMixed);
}

/**
 * Keeps the resources with these ids, and the uncopied ones that precede them all.
 * @param isDirect keeps only those that directly precede them, copied or not
 */
function reducedTo(
  { configuration, names }: Copying,
  ids: readonly string[],
  constraint: Element,
  isDirect: boolean,
): Element[] {
  const isWanted = ({ id = '' }: Element): boolean => ids.includes(id);
  const isCopied = ({ id = '' }: Element): boolean => names.has(id);
  for (const reference of [...referencesOf(constraint)]) {
    const set = reference.parent as Element;
    const members = resourceIds(configuration, [reference.id ?? '']).map((id) => new Element('resource_ref', { id }));
    reference.remove();
    for (const each of members.some(isCopied) ? members : [reference]) set.append(each);
  }
  const sets = constraint.elements('resource_set');
  // A colocated set depends on the next set, but a member on the previous member.
  if (constraint.name === 'rsc_colocation') sets.reverse();
  const dropped: Element[] = [];
  const before: Element[] = [];
  let precedes = isRelative(constraint);
  for (const set of sets) {
    const members = set.elements('resource_ref');
    if (!isSequential(set) && members.some(isWanted)) precedes = false;
    for (const member of members) {
      if (isWanted(member)) precedes = false;
      else (precedes && (isDirect || !isCopied(member)) ? before : dropped).push(member);
    }
  }
  const last = before.at(-1);
  const isNearest = (member: Element): boolean =>
    member === last || (member.parent === last?.parent && !isSequential(member.parent));
  if (isDirect) dropped.push(...before.filter((member) => !isNearest(member)));
  const tree = plainTree(configuration.cib);
  for (const member of dropped) dropReference(tree, member);
  if (hasNoEffect(tree, constraint)) return [];
  if (dropped.length > 0) simplify(tree, constraint);
  return [constraint];
}
