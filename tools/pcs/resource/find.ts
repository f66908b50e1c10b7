import type { Element } from '../../../cib/xml/element.js';
import { CONTAINERS, RESOURCES } from '../../../lib/editing/elements.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { type Finder, finderIn, notOfType, notThere } from '../editing/elements.js';

/** Resources that commands name, by their ids or by those of tags. */

const KINDS = [...RESOURCES];

/** Resources of these ids, and those in tags of these ids; others are left out. */
export const findResources = (cib: Element, ids: readonly string[]): Element[] => resourcesBy(finderIn(cib), ids);

export function resourcesBy(find: Finder, ids: readonly string[]): Element[] {
  const found = new Set<Element>();
  for (const element of ids.flatMap((id) => find(id) ?? [])) {
    if (RESOURCES.has(element.name)) found.add(element);
    if (element.name !== 'tag') continue;
    for (const { id = '' } of element.elements('obj_ref')) for (const each of resourcesBy(find, [id])) found.add(each);
  }
  return [...found];
}

/** The same; those that are not there are reported. */
export function namedResources({ reports }: PcsContext, cib: Element, ids: readonly string[]): Element[] {
  const find = finderIn(cib);
  for (const id of ids) {
    const element = find(id);
    if (!element) reports.error(notThere(id, ...KINDS, 'tag'));
    else if (!RESOURCES.has(element.name) && element.name !== 'tag') reports.error(notOfType(id, ...KINDS, 'tag'));
  }
  return resourcesBy(find, ids);
}

/** Primitives that a resource is made of; itself if it is one. */
export const primitivesIn = (resource: Element): Element[] =>
  [...resource.walk()].filter(({ name }) => name === 'primitive');

/** The resource that one is a part of. */
export const containerOf = ({ parent }: Element): Element | undefined =>
  parent && CONTAINERS.has(parent.name) ? parent : undefined;

export const isClone = ({ name }: Element): boolean => name === 'clone' || name === 'master';

/**
 * Fence devices have commands of their own.
 * @param instead the one to use
 * @throws Refused if one is named
 */
export function refuseFencing(cib: Element, ids: readonly string[], instead?: string): void {
  if (!findResources(cib, ids).some((resource) => resource.get('class') === 'stonith')) return;
  const hint = instead === undefined ? '' : ` Please use '${instead}' instead.`;
  throw new Refused(`This command does not accept stonith resources.${hint}`);
}
