/** Derives the ids of a copy from those of the original. */
import { RESOURCES } from '../../../../cib/document/elements.js';
import { namesOf, targetsOf } from '../../../../cib/references/names.js';
import { resourceView } from '../../../../cib/view/view.js';
import type { Element } from '../../../../cib/xml/element.js';
import type { Configuration } from '../../../../lib/editing/workspace.js';

/**
 * Replaces names where no letter adjoins them, longest first. An id without any of them gets the prefix.
 * @param kept names that stay, even if one of `names` is a part of them
 */
export function idReplacer(
  names: ReadonlyMap<string, string>,
  prefix: string,
  kept: readonly string[] = [],
): (id: string) => string {
  const sources = [...names.keys(), ...kept]
    .sort((a, b) => b.length - a.length)
    .map((name) => name.replace(/\W/g, '\\$&'));
  const pattern = new RegExp(`(?<![a-zA-Z])(?:${sources.join('|')})(?![a-zA-Z])`, 'g');
  return (id) => {
    const replaced = id.replace(pattern, (name) => (kept.includes(name) ? name : (names.get(name) ?? name)));
    return replaced === id ? `${prefix}-${id}` : replaced;
  };
}

/** The names that a constraint's id may stand for: its nodes, its ticket, and its resources with their relatives. */
export function namesIn(configuration: Configuration, constraint: Element): string[] {
  const withRelatives = (id: string): string[] => {
    const element = configuration.findResource(id)?.element;
    if (!element || !RESOURCES.has(element.name)) return [id];
    return resourceView(element)
      .top.within()
      .map((each) => each.id);
  };
  return [...constraint.walk()].flatMap((part) => [
    ...(part.has('id-ref') ? [] : targetsOf(part).flatMap(withRelatives)),
    ...namesOf(part, 'node'),
    ...(part.has('ticket') ? [part.get('ticket') as string] : []),
  ]);
}

/** The words in which two ids differ: `shop` and `blog` for `g-shop` and `g-blog`. */
export function stemsOf(from: string, to: string): [from: string, to: string] {
  let old = from.split(/([-_.])/);
  let fresh = to.split(/([-_.])/);
  const share = (at: number): boolean => old.length > 1 && fresh.length > 1 && old.at(at) === fresh.at(at);
  while (share(0)) {
    old = old.slice(1);
    fresh = fresh.slice(1);
  }
  while (share(-1)) {
    old = old.slice(0, -1);
    fresh = fresh.slice(0, -1);
  }
  const stems: [string, string] = [old.join(''), fresh.join('')];
  return stems.every((stem) => /^[a-z]/i.test(stem)) ? stems : [from, to];
}
