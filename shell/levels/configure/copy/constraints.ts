/** Chooses the constraints of a copy: it depends on all that the original depends on, and nothing depends on it. */

import { posixPattern } from '../../../../cib/posix/pattern.js';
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
import { sectionEntries } from '../../../../cib/view/view.js';
import { Element } from '../../../../cib/xml/element.js';
import { guardId } from '../../../../lib/editing/edits.js';
import type { Configuration } from '../../../../lib/editing/workspace.js';
import { isAgentConstraint } from '../../../plan/maintained.js';
import { resourceIds } from '../../selector.js';

export interface Copying {
  readonly configuration: Configuration;
  readonly from: string;
  readonly to: string;
  /** The new id of each copied resource. */
  readonly names: ReadonlyMap<string, string>;
  say(level: 'info' | 'warning', text: string): void;
}

export function matchesPattern(location: Element, id: string): boolean {
  const pattern = location.get('rsc-pattern');
  return (
    pattern !== undefined && Boolean(posixPattern(pattern.replace(/^!/, ''))?.exec(id)) !== pattern.startsWith('!')
  );
}

/** @returns detached constraints, which still have the original's ids */
export function constraintsFor(copying: Copying): Element[] {
  const { configuration, from, names, say } = copying;
  const all = sectionEntries(configuration.cib, 'constraints');
  const sets = new Map(all.flatMap((each) => each.elements('resource_set')).map((set) => [set.id, set]));
  return all.flatMap((original) => {
    if (isRelocation(original) || isAgentConstraint(original) || original.id === guardId(from)) return [];
    if (original.has('rsc-pattern')) return fromPattern(copying, original);
    const constraint = original.cloneShallow();
    for (const child of original.children) {
      const shared = child.kind === 'element' && child.has('id-ref') ? sets.get(child.get('id-ref')) : undefined;
      constraint.append((shared ?? child).clone());
    }
    if (!resourceIds(configuration, resourcesOf(constraint)).some((id) => names.has(id))) return [];
    const copies = constraint.child('resource_set') ? fromSets(copying, constraint) : fromPlain(copying, constraint);
    if (copies.length === 0) say('info', `${original.id} is not copied: it constrains other resources by ${from}`);
    return copies;
  });
}

function fromPattern({ from, to, say }: Copying, location: Element): Element[] {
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
  const [dependent, primary] = constraint.name === 'rsc_order' ? ['then', 'first'] : ['rsc', 'with-rsc'];
  const idsAt = (attribute: string): string[] => resourceIds(configuration, [constraint.get(attribute) ?? '']);
  const copies = idsAt(dependent).flatMap((id) => (names.has(id) ? constraint.clone().set(dependent, id) : []));
  // A tag would still name the original's members.
  if (!idsAt(primary).some((id) => names.has(id))) return copies;
  return copies.flatMap((copy) => idsAt(primary).map((id) => copy.clone().set(primary, id)));
}

/** Keeps the copied resources, and the others that precede them all. */
function fromSets({ configuration, names, say }: Copying, constraint: Element): Element[] {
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
  const isRelative = constraint.name === 'rsc_order' || constraint.name === 'rsc_colocation';
  let precedes = isRelative;
  for (const set of sets) {
    const members = set.elements('resource_ref');
    if (!isSequential(set) && members.some(isCopied)) precedes = false;
    for (const member of members) {
      if (isCopied(member)) precedes = false;
      else if (!precedes) dropped.push(member);
    }
  }
  const tree = plainTree(configuration.cib);
  for (const member of dropped) dropReference(tree, member);
  if (hasNoEffect(tree, constraint)) return [];
  if (isRelative && dropped.length > 0)
    say('info', `the copy of ${constraint.id} leaves out ${dropped.map(({ id }) => id).join(', ')}`);
  if (dropped.length > 0) simplify(tree, constraint);
  return [constraint];
}
