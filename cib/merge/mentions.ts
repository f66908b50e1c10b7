/** Applies one side's renames to the names that the other side wrote in free text. `Draft` updates the references. */
import { breaksPattern, mentionsOf, type Renamer, rewrite, rewritesOf } from '../references/names.js';
import { kindsOf, renameRelocation, renamerOf } from '../references/rename.js';
import { PATTERNS } from '../references/table.js';
import { plainTree } from '../references/tree.js';
import type { Element } from '../xml/element.js';
import { type Alignment, eachVersion, isRenamed, ownElements } from './alignment.js';
import { NAME, VALUE } from './aspects.js';
import type { Side } from './conflict.js';
import type { Decisions } from './decisions.js';
import type { MergedTree } from './draft.js';
import { otherSide, SIDES, type Unit, type Version } from './unit.js';

const inFreeText =
  (rename: Renamer): Renamer =>
  (name, kind) =>
    kind === 'reference' ? name : rename(name, kind);

function renamerFor(object: Unit, version: Version, to: string): Renamer {
  const element = object.element(version) as Element;
  return inFreeText(renamerOf([{ from: element.id ?? '', to, kinds: kindsOf(element) }]));
}

/** The units to which a side added a mention of an object of the base. */
export function newMentions(alignment: Alignment, object: Unit, side: Side): Unit[] {
  const mentioning = (version: Version): Unit[] => {
    const rename = renamerFor(object, version, '');
    const mentions = (element: Element): boolean => rewritesOf(element, rename).length > 0;
    return alignment.units.filter((unit) => ownElements(unit, version).some(mentions));
  };
  const known = new Set(mentioning('base'));
  return mentioning(side).filter((unit) => !known.has(unit));
}

/** A rename conflicts with a new pattern of the other side that matches only one of the two names. */
export function decidePatterns(decisions: Decisions): void {
  const { alignment } = decisions;
  for (const writer of alignment.hasRenames ? SIDES : []) {
    const renamer = otherSide(writer);
    const isNew = (unit: Unit, attribute: string): boolean => {
      const pattern = eachVersion((version) => unit.element(version)?.get(attribute));
      return pattern[writer] !== undefined && pattern[writer] !== pattern.base && pattern[writer] !== pattern[renamer];
    };
    const patterns = alignment.units
      .filter((unit) => PATTERNS.some(({ attribute }) => isNew(unit, attribute)) && decisions.isWanted(unit))
      .map((unit) => unit.element(writer) as Element);
    for (const object of patterns.length > 0 ? alignment.units : []) {
      const from = object.element(writer);
      const to = object.element(renamer);
      if (!from?.id || !to?.id || from.parent?.name !== 'resources' || from.name === 'template') continue;
      if (!isRenamed(object, renamer) || isRenamed(object, writer) || decisions.chosenSide(object, NAME)) continue;
      const rename = renamerFor(object, writer, to.id);
      const referrer = patterns.find((element) => breaksPattern(element, from.id as string, rename));
      if (!referrer) continue;
      const sides = eachVersion((version) => object.element(version)?.id);
      decisions.choose(object, NAME, decisions.conflict('pattern', object, { attribute: 'name', sides, referrer }));
    }
  }
}

export function propagateRenames(decisions: Decisions, draft: MergedTree): void {
  const { alignment } = decisions;
  if (!alignment.hasRenames) return;
  const renamers = eachVersion((version) => renamerOf(alignment.renamings(version, (unit) => draft.element(unit)?.id)));
  const relocations: [merged: Element, written: Element, Renamer][] = [];
  for (const unit of draft.nodes.keys()) {
    const merged = draft.element(unit);
    if (!merged || (!unit.isWhole && merged.name !== 'node')) continue;
    const side = decisions.sideOf(unit, unit.isWhole ? VALUE : NAME);
    const other = otherSide(side);
    const rename = inFreeText((name, kind) => {
      const id = renamers[side](name, kind);
      if (id === name || (merged.name === 'node' && merged.parent?.child('node', id))) return name;
      // If the side that renamed the object also has the old name here, it kept that name deliberately.
      return ownElements(unit, other).flatMap(mentionsOf).includes(name) ? name : id;
    });
    for (const element of unit.isWhole ? merged.walk() : [merged]) rewrite(element, rename);
    const written = unit.element(side);
    if (written && unit.element(other)?.id !== written.id) relocations.push([merged, written, renamers[side]]);
  }
  const tree = plainTree(draft.root);
  for (const relocation of relocations) renameRelocation(tree, ...relocation);
}
