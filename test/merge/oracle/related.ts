/** Whether two sides edited the same objects, judged by what their commands did. */
import { edits, type Fact, type Facts, objectsOf } from './facts.js';
import { isChosen, REFERRING } from './names.js';
import type { State } from './state.js';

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
  return [
    ...own.map(([key, { value, definitions }]) => `${key.slice(object.length)}=${value} ${definitions}`),
    ...members,
  ]
    .sort()
    .join();
}

/**
 * A side renamed an object and changed it, and it kept neither an inner id nor all its members. Nothing in the CIB
 * then tells it from a new object, so no merge can be required to.
 */
export function hidesRename(base: State, side: State): boolean {
  const idsIn = ({ cib }: State, name: string | undefined): string[] => {
    const object = [...cib.walk()].find((element) => element.id === name && !REFERRING.has(element.name));
    const parts = object?.elements().flatMap((part) => (isChosen(part.id) ? [] : [...part.walk()])) ?? [];
    return parts.flatMap(({ name, id }) => (REFERRING.has(name) ? [] : (id ?? [])));
  };
  const membersIn = ({ facts }: State, object: string): string[] =>
    [...objectsOf(facts)].filter((id) => facts.get(`${id} parent`)?.value === object);
  return [...objectsOf(base.facts)].some((object) => {
    const [before, after] = [base, side].map(({ facts }) => facts.get(`${object} name`)?.value);
    if (after === undefined || before === after) return false;
    if (likenessOf(object, base.facts) === likenessOf(object, side.facts)) return false;
    const members = membersIn(base, object);
    const keepsMembers = members.length > 0 && members.every((id) => membersIn(side, object).includes(id));
    return !keepsMembers && !idsIn(base, before).some((id) => idsIn(side, after).includes(id));
  });
}

/** A side deleted an object and created the same under another name, which no merge can tell from a rename. */
export function mimicsRename(base: Facts, side: Facts): boolean {
  const onlyIn = (one: Facts, other: Facts): string[] =>
    [...objectsOf(one)].filter((id) => !other.has(id)).map((id) => likenessOf(id, one));
  const deleted = onlyIn(base, side);
  return onlyIn(side, base).some((likeness) => deleted.includes(likeness));
}
