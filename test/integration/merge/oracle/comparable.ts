/**
 * Makes the facts of the four versions comparable key by key. Where the manual promises that two different edits
 * merge, this works out what they amount to together, and states that as the edit of both sides.
 */
import type { Element } from '../../../../cib/xml/element.js';
import { type Fact, type Facts, factsOf, objectsOf } from './facts.js';
import { identityOf, isChosen } from './names.js';
import { allFacts, type Compared, familyOf, valuesOf } from './settings.js';
import type { State, Versions } from './state.js';

type Draft = Record<keyof Versions, Map<string, Fact>>;

const SIDES = [
  ['mine', 'theirs'],
  ['theirs', 'mine'],
] as const;

export function comparable(states: Versions): Compared {
  const draft = withoutDeletedMembers(states);
  forgetEmptiedConstraints(draft, states);
  followEntries(draft);
  for (const [key, fact] of allFacts(draft)) {
    const [base, mine, theirs] = valuesOf(key, draft);
    if (mine === base || theirs === base || mine === theirs) continue;
    const together = key.endsWith(' says') ? constraintOf(key, draft, states) : settingOf(key, draft);
    if (together === undefined) continue;
    for (const side of [draft.mine, draft.theirs]) {
      if (together.value === undefined) side.delete(key);
      else side.set(key, { ...fact, value: together.value });
    }
  }
  forgetStopsOfDeleted(draft);
  return draft;
}

/** The facts of all versions, without the members of resource sets and fencing levels that a side deleted. */
function withoutDeletedMembers({ base, mine, theirs, result }: Versions): Draft {
  const gone = new Set(
    [...objectsOf(base.facts)].filter((id) => !result.facts.has(id) && !(mine.facts.has(id) && theirs.facts.has(id))),
  );
  const read = ({ cib, facts }: State) => new Map(gone.size === 0 ? facts : factsOf(cib, gone));
  return { base: read(base), mine: read(mine), theirs: read(theirs), result: read(result) };
}

/** A constraint goes if the sides only deleted its resources, and together left it fewer than it needs. */
function forgetEmptiedConstraints(draft: Draft, { base, mine, theirs, result }: Versions): void {
  for (const [key, { owner, mentions, value }] of base.facts) {
    if (!key.endsWith(' says') || result.facts.has(owner) || !value.includes('resource_set')) continue;
    const settingsIn = (text = ''): string =>
      `${text.match(/\b(?:kind|score|symmetrical|node|ticket|loss-policy)=\S+/g)}`;
    const onlyLostMembers = ({ facts }: State): boolean =>
      settingsIn(facts.get(key)?.value.replaceAll(')', ' ')) === settingsIn(value) &&
      facts.get(key)?.mentions.toSorted().join() ===
        mentions
          .filter((id) => facts.has(id))
          .sort()
          .join();
    const left = new Set(mentions.filter((id) => result.facts.has(id)));
    if (left.size >= (/^rsc_(?:order|colocation)/.test(value) ? 2 : 1) || ![mine, theirs].every(onlyLostMembers))
      continue;
    for (const facts of [draft.base, draft.mine, draft.theirs]) {
      for (const [each, fact] of facts) if (fact.owner === owner) facts.delete(each);
    }
  }
}

/**
 * Where a side replaced one entry by another of its family, it may have changed what identifies it: the interval of
 * an operation, the address of a recipient or the rule of a set. Its settings are then compared in the new entry.
 */
function followEntries(draft: Draft): void {
  const entriesOnlyIn = (one: Facts, other: Facts) =>
    [...one].filter(([key, { entry }]) => key === entry && !other.has(key));
  const kindOf = ([key, fact]: [string, Fact]): string => familyOf(fact) + (/ op\[\w+/.exec(key)?.[0] ?? '');
  for (const side of [draft.mine, draft.theirs]) {
    const removed = entriesOnlyIn(draft.base, side);
    const added = entriesOnlyIn(side, draft.base);
    for (const entry of removed) {
      const successors = added.filter((each) => kindOf(each) === kindOf(entry));
      for (const [successor] of successors.length === 1 ? successors : []) moveSettings(draft, successor, entry[0]);
    }
  }
}

function moveSettings({ mine, theirs, result }: Draft, from: string, to: string): void {
  const versions = [mine, theirs, result];
  if (versions.some((facts) => facts.has(from) && facts.has(to))) return;
  for (const facts of versions) {
    for (const [key, fact] of [...facts].filter(([key, { entry }]) => entry === from && key !== from)) {
      facts.delete(key);
      facts.set(to + key.slice(from.length), { ...fact, entry: to });
    }
  }
}

type Together = { readonly value: string | undefined } | undefined;

const DEFAULTS = / (?:target-role=Started|is-managed=true|standby=off)$/;

/** Deleting a setting agrees with giving it its default. The cluster keeps its own way to say so. */
function settingOf(key: string, draft: Draft): Together {
  const [, mine, theirs] = valuesOf(key, draft);
  const isReset = (mine === undefined || theirs === undefined) && DEFAULTS.test(`${key}=${mine ?? theirs}`);
  return isReset ? { value: theirs } : undefined;
}

/** Stopping a resource agrees with deleting it, unless members of it remain. */
function forgetStopsOfDeleted(draft: Draft): void {
  const { base, result } = draft;
  const remains = (object: string): boolean =>
    result.has(object) || [...objectsOf(base)].some((id) => base.get(`${id} parent`)?.value === object && remains(id));
  for (const [keeper, deleter] of SIDES) {
    for (const [key, { owner, value }] of draft[keeper]) {
      const isStop = key.endsWith(' target-role') && value === 'Stopped';
      if (isStop && base.has(owner) && !draft[deleter].has(owner) && !remains(owner)) draft[keeper].delete(key);
    }
  }
}

function constraintOf(key: string, draft: Draft, states: Versions): Together {
  const [base] = valuesOf(key, draft);
  for (const [mover, writer] of SIDES) {
    const parentIn = (facts: Facts, id: string): string | undefined => facts.get(`${id} parent`)?.value;
    const lift = (id: string): string => {
      const parent = parentIn(draft[mover], id);
      return parent === undefined || parent === parentIn(draft.base, id) ? id : lift(parent);
    };
    const lifted = (text: string | undefined) => text?.replace(/\b[a-z]{2}\b/g, lift);
    const value = lifted(draft[writer].get(key)?.value);
    // A conflict about the container may have left the resource where it was.
    const isFollowed = value !== undefined && draft.result.get(key)?.value === value;
    if (isFollowed && lifted(base) === draft[mover].get(key)?.value) return { value };
  }
  for (const [deleter, writer] of SIDES) {
    const deleted = new Set([...objectsOf(states.base.facts)].filter((id) => !states[deleter].facts.has(id)));
    const shrunk = factsOf(states.base.cib, deleted).get(key);
    const written = states[writer].facts.get(key);
    const onlyLostMembers = shrunk !== undefined && shrunk.value === states[deleter].facts.get(key)?.value;
    if (onlyLostMembers && written?.mentions.every((id) => !deleted.has(id))) return draft[writer].get(key);
  }
  return isUnionOfSets(key.slice(0, 2), states) ? { value: draft.result.get(key)?.value } : undefined;
}

/** The sides changed nothing but the members of its sets, and the result has the additions and removals of both. */
function isUnionOfSets(constraint: string, { base, mine, theirs, result }: Versions): boolean {
  const found = [base, mine, theirs, result].map(({ configuration }) =>
    (configuration.child('constraints')?.elements() ?? []).find(
      ({ id }) => isChosen(id) && identityOf(id) === constraint,
    ),
  );
  if (found.includes(undefined)) return false;
  const frameOf = (element: Element): string =>
    [...element.walk()]
      .filter(({ name }) => name !== 'resource_ref')
      .map((part) => [
        part.name,
        ...part
          .attributes()
          .filter(([name]) => name !== 'id')
          .sort(),
      ])
      .join(' ');
  const elements = found as Element[];
  if (new Set(elements.map(frameOf)).size > 1) return false;
  return [...(elements[0] as Element).elements('resource_set').keys()].every((at) => {
    const [before = [], one = [], other = [], merged = []] = elements.map((element) =>
      (element.elements('resource_set')[at]?.elements() ?? []).map(({ id = '' }) => identityOf(id)),
    );
    const stays = (id: string): boolean =>
      result.facts.has(id) && (!before.includes(id) || (one.includes(id) && other.includes(id)));
    const keepsOrder = (side: string[]): boolean =>
      side.filter(stays).join() === merged.filter((id) => side.includes(id)).join();
    return keepsOrder(one) && keepsOrder(other) && merged.every((id) => one.includes(id) || other.includes(id));
  });
}
