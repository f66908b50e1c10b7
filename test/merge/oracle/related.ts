/** Whether two sides edited the same objects, judged by what their commands did. */
import { edits, type Fact, type Facts, objectsOf } from './facts.js';

const changedFacts = (base: Facts, side: Facts): [string, Fact][] =>
  edits(base, side).flatMap((key) =>
    [base.get(key), side.get(key)].flatMap((fact): [string, Fact][] => (fact ? [[key, fact]] : [])),
  );

export const kindsEdited = (base: Facts, side: Facts): Set<string> =>
  new Set(changedFacts(base, side).map(([, { kind }]) => kind));

/** The objects that a side changed or referred to, their containers, and the holders of the roles among them. */
function footprint(base: Facts, side: Facts, all: readonly Facts[]): Set<string> {
  const objects = new Set(changedFacts(base, side).flatMap(([, { owner, mentions }]) => [owner, ...mentions]));
  for (const object of objects) {
    for (const facts of all) {
      const parent = facts.get(`${object} parent`);
      if (parent) objects.add(parent.value);
      if (facts.get(object)?.value !== 'acl_role') continue;
      for (const { owner, mentions } of facts.values()) if (mentions.includes(object)) objects.add(owner);
    }
  }
  return objects;
}

/** The names of the settings that a side changed; undefined if it changed anything else. */
function settingsEdited(base: Facts, side: Facts): string[] | undefined {
  const changed = changedFacts(base, side);
  if (changed.some(([, { form }]) => form !== 'setting')) return undefined;
  return changed.map(([key]) => key.replace(/#\w+/, ''));
}

/** The sides touched different objects, or nothing but different unconditional settings. */
export function areUnrelated(base: Facts, mine: Facts, theirs: Facts): boolean {
  const [mySettings, theirSettings] = [settingsEdited(base, mine), settingsEdited(base, theirs)];
  if (mySettings && theirSettings) return !mySettings.some((key) => theirSettings.includes(key));
  const all = [base, mine, theirs];
  const theirObjects = footprint(base, theirs, all);
  return ![...footprint(base, mine, all)].some((object) => theirObjects.has(object));
}

/** All that is known of an object, apart from its name and its place. */
function likenessOf(object: string, facts: Facts): string {
  const own = [...facts].filter(([key, { owner }]) => owner === object && !/ (?:name|parent)$/.test(key));
  const members = [...objectsOf(facts)].filter((id) => facts.get(`${id} parent`)?.value === object);
  return [...own.map(([key, { value }]) => `${key.slice(object.length)}=${value}`), ...members].sort().join();
}

/** A side renamed a constraint and rewrote at least half of it, which no merge can tell from a new constraint. */
export function hidesRename(base: Facts, side: Facts): boolean {
  const wordsOf = (facts: Facts, object: string): Set<string> =>
    new Set(
      facts
        .get(`${object} says`)
        ?.value.match(/[\w-]+=[^ ()]+|\b[a-z]{2}\b/g)
        ?.map((word) => word.replace(/^(?:rsc|with-rsc|first|then)=/, '')),
    );
  return [...objectsOf(base)].some((object) => {
    if (!side.has(`${object} says`) || base.get(`${object} name`)?.value === side.get(`${object} name`)?.value)
      return false;
    const [before, after] = [wordsOf(base, object), wordsOf(side, object)];
    return [...before].filter((word) => after.has(word)).length * 2 <= Math.max(before.size, after.size);
  });
}

/** A side deleted an object and created the same under another name, which no merge can tell from a rename. */
export function mimicsRename(base: Facts, side: Facts): boolean {
  const onlyIn = (one: Facts, other: Facts): string[] =>
    [...objectsOf(one)].filter((id) => !other.has(id)).map((id) => likenessOf(id, one));
  const deleted = onlyIn(base, side);
  return onlyIn(side, base).some((likeness) => deleted.includes(likeness));
}
