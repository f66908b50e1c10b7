/** Whether two sides edited the same objects, judged by what their commands did. */
import { edits, type Fact, type Facts } from './facts.js';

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
  const mySettings = settingsEdited(base, mine);
  const theirSettings = settingsEdited(base, theirs);
  if (mySettings && theirSettings) return !mySettings.some((key) => theirSettings.includes(key));
  const all = [base, mine, theirs];
  const theirObjects = footprint(base, theirs, all);
  return ![...footprint(base, mine, all)].some((object) => theirObjects.has(object));
}
