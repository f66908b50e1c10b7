/** Finds the same objects in two versions of a configuration, by name or across a rename. */
import { groupBy } from '../order/lists.js';
import { mentionsOf } from '../references/names.js';
import { type Element, equal } from '../xml/element.js';
import {
  contentOf,
  featuresOf,
  identityOf,
  innerIds,
  isDistinctive,
  isSimilar,
  membersOf,
  referencesIn,
  referrersOf,
} from './likeness.js';
import { readerOf } from './meaning.js';
import { isContainer, isObject, objectKeyOf } from './objects.js';
import { type DoubtOf, type Match, Pairing } from './pairing.js';
import type { Renames } from './recorded.js';
import { hasDerivedId, labelOf, NVSETS, nameOf, type Reader, ruleOf } from './table.js';

/** How the objects of two versions correspond. */
export interface MatchedObjects {
  /** The objects of the later version. */
  readonly objects: readonly Element[];
  /** The earlier version of each object that has one. */
  readonly matches: Map<Element, Match<Element>>;
  /** Objects that are recorded as deleted or new, and so cannot be part of a rename. */
  readonly settled: ReadonlySet<Element>;
}

export function matchObjects(before: readonly Element[], after: readonly Element[], recorded: Renames): MatchedObjects {
  const pairing = new Pairing(before, after);
  const settled = applyRecordedRenames(pairing, recorded);
  if (pairing.matches.size === 0) {
    pairing.atBothEnds((a, b) => a.name === b.name && ruleOf(a) === ruleOf(b) && nameOf(a) === nameOf(b));
  }
  pairing.by(objectKeyOf, objectKeyOf);
  for (const [later, { earlier }] of settled.size > 0 ? pairing.matches : []) {
    const isReplaced = settled.has(earlier) || settled.has(later);
    if (isReplaced && !equal(earlier, later)) pairing.pair(earlier, later, 'likely');
  }
  pairing.exclude(settled);
  if (pairing.added.some(canBeRenamed)) new RenameInference(pairing, before, after, settled).find();
  return { objects: after, matches: pairing.matches, settled };
}

/** Pair the objects of recorded renames. A record that does not fit the versions is ignored. */
function applyRecordedRenames(pairing: Pairing<Element>, recorded: Renames): Set<Element> {
  const settled = new Set<Element>();
  if (recorded.length === 0) return settled;
  const byName = (objects: readonly Element[]): Map<string | undefined, Element> =>
    new Map(objects.filter(canBeRenamed).map((object) => [nameOf(object), object]));
  const before = byName(pairing.removed);
  const after = byName(pairing.added);
  for (const [from, to] of recorded) {
    const earlier = before.get(from);
    const later = after.get(to);
    before.delete(from);
    after.delete(to);
    if (earlier && later && labelOf(earlier) === labelOf(later)) pairing.pair(earlier, later);
    else if (earlier && to === undefined) settled.add(earlier);
    else if (later && from === undefined) settled.add(later);
  }
  return settled;
}

/**
 * A rename combined with an edit can be undetectable. If the other side has touched the object or a reference to it,
 * the merge would restore or duplicate it. In that case, any new object of the same kind is a possible match.
 */
export function suspectRenames(base: readonly Element[], own: MatchedObjects, other: MatchedObjects): void {
  const { objects, matches, settled } = own;
  const kept = new Set([...matches.values()].map(({ earlier }) => earlier));
  if (kept.size === base.length || matches.size === objects.length) return;
  const isUnchanged = (later: Element): boolean => {
    const earlier = other.matches.get(later)?.earlier;
    return earlier !== undefined && equal(earlier, later);
  };
  const changed = other.objects.filter((object) => !isUnchanged(object));
  const newlyUsed = new Set(
    changed.flatMap((each) => [...referencesIn(each), ...[...each.walk()].flatMap(mentionsOf)]),
  );
  for (const [later, { earlier }] of other.matches) {
    if (isUnchanged(later) && !newlyUsed.has(nameOf(later))) kept.add(earlier);
  }
  const kindOf = (object: Element): string | undefined =>
    canBeRenamed(object) && !settled.has(object) && !hasDerivedId(object) ? labelOf(object) : undefined;
  const pairing = new Pairing(
    base.filter((object) => !kept.has(object)),
    objects.filter((object) => !matches.has(object)),
  );
  pairing.by(kindOf, kindOf, () => 'possible');
  for (const [later, match] of pairing.matches) matches.set(later, match);
}

/** Nodes and users cannot be renamed, because their names are defined outside the configuration. */
const canBeRenamed = (object: Element): boolean => ruleOf(object).namespace === 'id';

/** An object is compared after those that it can contain or refer to. */
const STAGES = ['rsc_template', 'primitive', 'group', 'clone', 'bundle', 'tag', undefined, 'role', 'acl_group'];
const stageOf = (object: Element): string | undefined => STAGES.find((label) => label === labelOf(object));

/**
 * Infers unrecorded renames. A rename preserves an object's inner ids, content, position and incoming references. Only
 * the inner ids are conclusive, because a similar new object can match in all other respects.
 */
class RenameInference {
  private readonly earlierNames = new Map<string, string>();
  private readonly readers = {
    before: readerOf((name) => name),
    after: readerOf((name) => this.earlierNames.get(name) ?? name),
  };

  constructor(
    private readonly pairing: Pairing<Element>,
    private readonly before: readonly Element[],
    private readonly after: readonly Element[],
    private readonly settled: ReadonlySet<Element>,
  ) {}

  find(): void {
    this.byInnerIds();
    if (this.pairing.isDone) return;
    const successors = this.nextSurvivors();
    const referrers = new Map([...referrersOf(this.before), ...referrersOf(this.after)]);
    for (const stage of STAGES) {
      const pairBy = (read: (object: Element, reader: Reader) => unknown[], doubt?: DoubtOf<Element>) => {
        const keyBy = (reader: Reader) => (object: Element) => {
          const parts = canBeRenamed(object) && stageOf(object) === stage ? read(object, reader) : [undefined];
          return parts.includes(undefined) ? undefined : [labelOf(object), ...parts].join('\u0003');
        };
        this.pairing.by(keyBy(this.readers.before), keyBy(this.readers.after), doubt);
      };
      this.noteNames();
      pairBy((object, reader) => [contentOf(object, reader), successors.get(object)], likely);
      pairBy((object, reader) => [contentOf(object, reader), referrers.get(object)], likely);
      pairBy(
        (object, reader) => [contentOf(object, reader)],
        (isUnique) => (isUnique ? 'likely' : 'possible'),
      );
      pairBy((object, reader) => [membersOf(object, reader).join() || undefined], likely);
      this.bySimilarity(stage);
      pairBy(
        (object, reader) => [identityOf(object, reader), successors.get(object)],
        () => 'possible',
      );
    }
  }

  /** Matches objects by their inner ids. Another object, new or also renamed, may have reused the old name. */
  private byInnerIds(): void {
    const { pairing } = this;
    const owners = new Map(this.before.flatMap((object) => innerIds(object).map((id) => [id, object] as const)));
    // A set that was added before the rename has an id made from the old name.
    for (const object of pairing.removed) for (const set of NVSETS) owners.set(`${nameOf(object)}-${set}`, object);
    const currentMatches = new Map([...pairing.matches].map(([later, { earlier }]) => [earlier, later]));
    const renamed = new Set<Element>();
    const added = pairing.added.filter(canBeRenamed);
    for (const object of added) {
      const [earlier, ...others] = new Set(innerIds(object).flatMap((id) => owners.get(id) ?? []));
      if (!earlier || others.length > 0 || renamed.has(earlier) || labelOf(earlier) !== labelOf(object)) continue;
      const currentMatch = currentMatches.get(earlier);
      if (this.settled.has(earlier) || (currentMatch && nameOf(currentMatch) !== nameOf(earlier))) continue;
      if (currentMatch && innerIds(currentMatch).some((id) => owners.get(id) === earlier)) continue;
      if (currentMatch) {
        pairing.unpair(currentMatch);
        added.push(currentMatch);
      }
      renamed.add(earlier);
      // A new object that reuses a renamed object's former name generates the same inner ids that the renamed object
      // kept.
      const isOwnName = innerIds(object).every((id) => id.startsWith(`${nameOf(object)}-`));
      const mayBeNew = isOwnName && contentOf(earlier, this.readers.before) !== contentOf(object, this.readers.before);
      pairing.pair(earlier, object, currentMatch || mayBeNew ? 'likely' : undefined);
    }
  }

  /** Matches objects that were renamed and edited: they must share most features, including a unique feature. */
  private bySimilarity(stage: string | undefined): void {
    const { pairing, readers } = this;
    const featuresByObject = (objects: readonly Element[], reader: Reader): Map<Element, Set<string>> =>
      new Map(
        objects
          .filter((each) => canBeRenamed(each) && stageOf(each) === stage)
          .map((each) => [each, featuresOf(each, reader)]),
      );
    if (pairing.isDone) return;
    const removed = featuresByObject(pairing.removed, readers.before);
    const uses = [...removed].flatMap(([object, features]) => [...features].map((feature) => ({ object, feature })));
    const owners = groupBy(uses, ({ feature }) => feature);
    for (const [object, features] of featuresByObject(pairing.added, readers.after)) {
      const candidates = [...features]
        .filter(isDistinctive)
        .flatMap((feature) => (owners.get(feature)?.length === 1 ? (owners.get(feature) ?? []) : []));
      const earlier = candidates.find((each) => isSimilar(removed.get(each.object), features))?.object;
      if (!earlier) continue;
      removed.delete(earlier);
      pairing.pair(earlier, object, isContainer(object) ? 'likely' : 'possible');
    }
  }

  private noteNames(): void {
    for (const [later, { earlier }] of this.pairing.matches) {
      if (canBeRenamed(later)) this.earlierNames.set(nameOf(later), nameOf(earlier));
    }
  }

  /** For each object, the next sibling that both versions have in the same parent. New objects are appended. */
  private nextSurvivors(): Map<Element, string> {
    const { matches } = this.pairing;
    const survivors = new Map<Element, string>();
    const parentOf = ({ parent }: Element): Element | undefined =>
      parent && isObject(parent) ? (matches.get(parent)?.earlier ?? parent) : undefined;
    for (const [later, { earlier }] of matches) {
      if (parentOf(later) !== parentOf(earlier)) continue;
      for (const object of [earlier, later]) survivors.set(object, objectKeyOf(earlier));
    }
    const successors = new Map<Element, string>();
    for (const siblings of groupBy([...this.before, ...this.after], ({ parent }) => parent).values()) {
      let next: string | undefined;
      for (const object of siblings.toReversed()) {
        if (next !== undefined) successors.set(object, next);
        next = survivors.get(object) ?? next;
      }
    }
    return successors;
  }
}

const likely = (): 'likely' => 'likely';
