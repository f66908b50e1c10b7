/**
 * A constraint is one unit, because two edits of it can blend into a meaning that nobody wrote. These are the
 * exceptions: one side's change only follows its change of a resource, or both only add or remove members of sets.
 */
import type { Element } from '../xml/element.js';
import { type Alignment, eachVersion } from './alignment.js';
import { VALUE } from './aspects.js';
import type { Party } from './conflict.js';
import type { Decisions, SetMember } from './decisions.js';
import { readerOf } from './meaning.js';
import { contradicts, mergeOrder } from './order.js';
import { otherParty, PARTIES, type Unit, VERSIONS, type Version } from './unit.js';

const isConstraint = (unit: Unit): boolean => unit.element('base')?.parent?.name === 'constraints';

const membersIn = (constraint: Element): Element[] =>
  constraint.elements('resource_set').flatMap((set) => set.elements('resource_ref'));

/** How many different resources a constraint must name. */
export const fewestResources = ({ name }: Element): number =>
  name === 'rsc_order' || name === 'rsc_colocation' ? 2 : 1;

/** Remove a member from its set, and the set too if that leaves it empty. */
export function removeMember(member: Element): void {
  const set = member.parent as Element;
  member.remove();
  if (!set.child('resource_ref')) set.remove();
}

/** Merge a constraint that both sides changed. @returns false if the changes conflict */
export function mergeConstraint(decisions: Decisions, unit: Unit): boolean {
  if (!isConstraint(unit) || unit.doubts) return false;
  const isMerged =
    PARTIES.some((party) => followDeletion(decisions, unit, party) || followContainer(decisions, unit, party)) ||
    mergeMembers(decisions, unit);
  if (isMerged) decisions.agreed.set(unit, decisions.isWanted(unit));
  return isMerged;
}

/** Whether a side changed a constraint only by deleting resources of its sets. */
export function onlyLostMembers(alignment: Alignment, unit: Unit, party: Party): boolean {
  const [base, side] = [unit.element('base'), unit.element(party)];
  if (!base || !side || !isConstraint(unit) || side.id !== base.id) return false;
  const expected = base.clone();
  const lost = membersIn(expected).filter(({ id = '' }) => !alignment.ownerOf('base', id)?.[party]);
  if (lost.length === 0) return false;
  for (const member of lost) removeMember(member);
  const written = side.child('resource_set') ? expected : withoutSets(expected);
  return written !== undefined && alignment.readers.base.meaning(written) === alignment.readers[party].meaning(side);
}

/** The form that `delete` gives an order or a colocation with two resources left in its sets. */
function withoutSets(constraint: Element): Element | undefined {
  const [members, sets] = [membersIn(constraint), constraint.elements('resource_set')];
  if (members.length !== 2 || fewestResources(constraint) !== 2) return undefined;
  const isOrder = constraint.name === 'rsc_order';
  // In a colocation's set, the later resource follows the earlier one.
  if (!isOrder && sets.length === 1) members.reverse();
  for (const [at, name] of (isOrder ? ['first', 'then'] : ['rsc', 'with-rsc']).entries()) {
    const { id = '', parent } = members[at] as Element;
    const detail = isOrder ? 'action' : 'role';
    const value = parent?.get(detail);
    constraint.set(name, id);
    if (value !== undefined) constraint.set(`${name}-${detail}`, value);
  }
  for (const set of sets) set.remove();
  return constraint;
}

/** The other side's version loses the resources that `deleter` deleted. */
function followDeletion(decisions: Decisions, unit: Unit, deleter: Party): boolean {
  const { alignment } = decisions;
  if (!onlyLostMembers(alignment, unit, deleter)) return false;
  const writer = otherParty(deleter);
  const constraint = unit.element(writer) as Element;
  const targets = alignment.targetsOf(writer, unit);
  const isKept = (target: Unit): boolean => decisions.isWanted(target);
  const known = alignment.targetsOf('base', unit);
  if (targets.some((target) => !isKept(target) && !known.includes(target))) return false;
  if (new Set(targets.filter(isKept)).size < fewestResources(constraint)) {
    if (!onlyLostMembers(alignment, unit, writer)) return false;
    decisions.drop(unit);
    return true;
  }
  decisions.choose(unit, VALUE, writer);
  decisions.prune(unit);
  return true;
}

/** `mover` put a resource into a container, which then took its place in the constraint. */
function followContainer(decisions: Decisions, unit: Unit, mover: Party): boolean {
  const { alignment } = decisions;
  const writer = otherParty(mover);
  const targets = eachVersion((version) => alignment.targetsOf(version, unit));
  if (targets[writer].length !== targets.base.length) return false;
  if (targets[writer].some((target, at) => target !== targets.base[at])) return false;
  const containers = new Map<Unit, Unit>();
  for (const resource of targets.base.filter((target) => !targets[mover].includes(target))) {
    if (resource[mover]?.parent === resource.base?.parent || resource[writer]?.parent !== resource.base?.parent) {
      return false;
    }
    let container = resource[mover]?.parent;
    while (container && !targets[mover].includes(container)) container = container[mover]?.parent;
    if (!container) return false;
    containers.set(resource, container);
  }
  const redirected = readerOf((id) => {
    const target = alignment.ownerOf('base', id);
    return target?.isObject ? (containers.get(target) ?? target).key : undefined;
  });
  const [before, after] = [unit.element('base') as Element, unit.element(mover) as Element];
  if (redirected.meaning(before) !== alignment.readers[mover].meaning(after)) return false;
  decisions.choose(unit, VALUE, writer);
  decisions.redirected.set(unit, containers);
  return true;
}

/** Each side only added members to the sets, or only removed some. Replacing a member conflicts. */
function mergeMembers(decisions: Decisions, unit: Unit): boolean {
  const { readers } = decisions.alignment;
  const frame = (version: Version): string => {
    const copy = (unit.element(version) as Element).clone();
    for (const member of membersIn(copy)) member.remove();
    return readers[version].meaning(copy);
  };
  if (new Set(VERSIONS.map(frame)).size > 1) return false;
  const sets = eachVersion((version) =>
    (unit.element(version) as Element)
      .elements('resource_set')
      .map((set) => new Map(set.elements().map((member) => [readers[version].target(member.id ?? ''), member]))),
  );
  const all = eachVersion((version) =>
    sets[version].flatMap((set, at) => [...set.keys()].map((key) => `${at} ${key}`)),
  );
  const contains = (a: Version, b: Version): boolean => all[b].every((member) => all[a].includes(member));
  const hasRepeats = (version: Version): boolean =>
    all[version].length < membersIn(unit.element(version) as Element).length;
  if (VERSIONS.some(hasRepeats)) return false;
  if (PARTIES.some((party) => all[party].length === all.base.length)) return false;
  if (PARTIES.some((party) => !contains(party, 'base') && !contains('base', party))) return false;
  const merged: SetMember[][] = [];
  const named: string[] = [];
  for (const at of sets.base.keys()) {
    const members = eachVersion((version) => sets[version][at] as Map<string, Element>);
    const orders = eachVersion((version) => [...members[version].keys()]);
    const stays = (key: string): boolean => !members.base.has(key) || PARTIES.every((each) => members[each].has(key));
    const keys = mergeOrder(orders, new Set([...orders.mine, ...orders.theirs].filter(stays)));
    if (keys.length === 0 || contradicts(keys, orders)) return false;
    named.push(...keys);
    merged.push(
      keys.map((key) => {
        const side = members.theirs.has(key) ? 'theirs' : 'mine';
        return { side, element: members[side].get(key) as Element };
      }),
    );
  }
  if (new Set(named).size < Math.max(named.length, fewestResources(unit.element('base') as Element))) return false;
  decisions.choose(unit, VALUE, 'theirs');
  decisions.setMembers.set(unit, merged);
  return true;
}
