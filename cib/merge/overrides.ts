/** Merges the operations with which a resource overrides those that it has inherited. */
import { groupBy } from '../order/lists.js';
import { overrideKey, resourceView } from '../view/view.js';
import { Element } from '../xml/element.js';
import { type Alignment, eachVersion } from './alignment.js';
import type { Versions } from './conflict.js';
import type { Decisions } from './decisions.js';
import type { MergedTree } from './draft.js';
import { canonicalValue } from './equivalence.js';
import { objectsIn } from './objects.js';
import { type Unit, VERSIONS, type Version } from './unit.js';

const operationsOf = (resource: Element | undefined): Element[] => resource?.child('operations')?.elements('op') ?? [];

function resourcesIn(cib: Element): Map<string | undefined, Element> {
  const resources = objectsIn(cib).filter(({ name }) => name === 'template' || name === 'primitive');
  return new Map(resources.map((resource) => [resource.id, resource]));
}

/** With the template's operation in the base, the overrides merge value by value, and not as rival creations. */
export function withOverriddenOperations(cibs: Versions<Element>): Versions<Element> {
  if (!cibs.base.child('configuration')?.child('resources')?.child('template')) return cibs;
  const before = resourcesIn(cibs.base);
  const sides = [cibs.mine, cibs.theirs].map(resourcesIn);
  const overridden = [...before].flatMap(([id, resource]) => {
    const template = resource.get('template');
    if (template === undefined || resource.child('operations')?.has('id-ref')) return [];
    const overrides = (version: Element | undefined, op: Element): boolean =>
      version?.get('template') === template &&
      operationsOf(version).some((own) => overrideKey(own) === overrideKey(op));
    return operationsOf(before.get(template))
      .filter((op) => !overrides(resource, op) && sides.every((side) => overrides(side.get(id), op)))
      .map((op) => ({ id, op }));
  });
  if (overridden.length === 0) return cibs;
  const base = cibs.base.clone();
  const copies = resourcesIn(base);
  for (const { id, op } of overridden) {
    const resource = copies.get(id) as Element;
    if (!resource.child('operations')) resource.append(new Element('operations'));
    const copy = op.clone();
    for (const part of copy.walk()) if (part.id !== undefined) part.set('id', `${id}-inherited-${part.id}`);
    resource.child('operations')?.append(copy);
  }
  return { ...cibs, base };
}

/**
 * My new override starts as a copy of the operation that it replaces, and would hide their change of that operation.
 * So it receives that change, value by value.
 */
export function decideOverrides(decisions: Decisions): void {
  // An undo restores an override that has existed, and a replay one that was written.
  if (decisions.purpose !== 'merge') return;
  const { alignment } = decisions;
  const templateOf = (resource: Unit, version: Version): Unit | undefined =>
    alignment.ownerOf(version, resource.element(version)?.get('template') ?? '');
  for (const resource of alignment.units) {
    if (resource.isWhole || decisions.isDecided(resource) || !resource.element('mine')?.child('operations')) continue;
    const template = templateOf(resource, 'mine');
    const source = resource.base && (!template || template === templateOf(resource, 'base')) ? resource : template;
    if (source?.base && source.theirs) decideOverridesOf(decisions, resource, source);
  }
}

/** @param source has the operations that would apply without my overrides: the resource, or its new template */
function decideOverridesOf(decisions: Decisions, resource: Unit, source: Unit): void {
  const { alignment } = decisions;
  const view = resourceView(source.element('base') as Element);
  // A list that is shared by `id-ref` can only be replaced as a whole.
  const isShared = (view.element.child('operations') ?? view.template?.child('operations'))?.has('id-ref') === true;
  const keyOf = isShared ? (): string => '' : overrideKey;
  for (const [key, mine] of groupBy(operationsOf(resource.element('mine')), keyOf)) {
    const isReplaced = (op: Element): boolean => keyOf(op) === key;
    const versions = ['base', 'theirs'] as const;
    if (versions.some((version) => operationsOf(resource.element(version)).some(isReplaced))) continue;
    const [base = [], theirs = []] = versions.map((version) =>
      resourceView(source.element(version) as Element)
        .operations.map(({ element }) => element)
        .filter(isReplaced),
    );
    const all = { base, mine, theirs };
    const meaningOf = (version: Version, op: Element): string => alignment.canonicalReaders[version].meaning(op);
    const onlyIn = (version: Version, other: Version): Element | undefined =>
      all[version].find((op) => all[other].every((each) => meaningOf(other, each) !== meaningOf(version, op)));
    const differs = (version: Version): boolean => !!(onlyIn(version, 'theirs') ?? onlyIn('theirs', version));
    if (!differs('base') || !differs('mine')) continue;
    const unitOf = (element: Element | undefined): Unit => alignment.unitOf('mine', element as Element) as Unit;
    const copies = copiesIn(alignment, all);
    if (copies) {
      if (!mergeCopies(decisions, copies) || mine.length > copies.length) continue;
    } else {
      const changed = { base: onlyIn('base', 'theirs'), theirs: onlyIn('theirs', 'base') };
      const shown = mine.find((op) => op.get('name') === (changed.base ?? changed.theirs)?.get('name')) ?? mine[0];
      if (decisions.conflict('override', unitOf(shown), { sides: { ...changed, mine: shown } }) === 'mine') continue;
    }
    const lists = resource.entries.filter((entry) => (entry.appearance.node as Element).name === 'operations');
    for (const unit of isShared ? lists : mine.map(unitOf)) decisions.take(unit, 'theirs');
  }
}

const identityOf = (op: Element): string => `${overrideKey(op)} ${canonicalValue(op, 'interval', '0')}`;

/** An operation's version in another list: the only one of its name and role, or that with its interval. */
function counterpartOf(op: Element, own: readonly Element[], others: readonly Element[]): Element | undefined {
  const isAlike = (each: Element): boolean => overrideKey(each) === overrideKey(op);
  const alike = others.filter(isAlike);
  const isOnly = alike.length === 1 && own.filter(isAlike).length === 1;
  return isOnly ? alike[0] : alike.find((each) => identityOf(each) === identityOf(op));
}

const partsOf = (alignment: Alignment, version: Version, op: Element): string =>
  JSON.stringify(op.elements().map((part) => alignment.canonicalReaders[version].meaning(part)));

/** The versions of each inherited operation. Undefined unless each has all three, and they changed only its options. */
function copiesIn(alignment: Alignment, all: Versions<readonly Element[]>): Versions<Element>[] | undefined {
  const copies = all.base.flatMap((base) => {
    const mine = counterpartOf(base, all.base, all.mine);
    const theirs = counterpartOf(base, all.base, all.theirs);
    return mine && theirs && partsOf(alignment, 'base', base) === partsOf(alignment, 'theirs', theirs)
      ? { base, mine, theirs }
      : [];
  });
  return copies.length === all.base.length && copies.length === all.theirs.length ? copies : undefined;
}

/** @returns whether the user has given up every value in which the overrides differed, so that they are not needed */
function mergeCopies(decisions: Decisions, copies: readonly Versions<Element>[]): boolean {
  const { alignment } = decisions;
  let hasYielded = false;
  let differs = copies.some(
    ({ mine, theirs }) => partsOf(alignment, 'mine', mine) !== partsOf(alignment, 'theirs', theirs),
  );
  for (const copy of copies) {
    const unit = alignment.unitOf('mine', copy.mine) as Unit;
    const names = new Set(VERSIONS.flatMap((version) => copy[version].attributeNames()));
    names.delete('id');
    for (const attribute of names) {
      const { base, mine, theirs } = eachVersion((version) => canonicalValue(copy[version], attribute));
      if (mine === theirs) continue;
      const sides = eachVersion((version) => copy[version].get(attribute));
      const isDisputed = base !== mine && base !== theirs;
      const details = { attribute, sides, inherited: copy.theirs };
      if (isDisputed ? decisions.conflict('override', unit, details) === 'mine' : base === theirs) differs = true;
      else decisions.inherited.push({ unit, attribute, value: sides.theirs, isDisputed });
      hasYielded ||= isDisputed;
    }
  }
  return hasYielded && !differs;
}

/** Gives my overrides the values that they take from their version of the inherited operations. */
export function applyInherited({ inherited }: Decisions, draft: MergedTree): void {
  for (const { unit, attribute, value } of inherited) {
    const op = draft.element(unit);
    if (value === undefined) op?.unset(attribute);
    else op?.set(attribute, value);
  }
}
