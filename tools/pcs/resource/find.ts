import { CONTAINERS, RESOURCES } from '../../../cib/document/elements.js';
import { resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { PcsContext } from '../cli/context.js';
import { warnOfKind } from '../cli/older.js';
import { type Finder, finderIn, notFound, notOfType } from '../editing/elements.js';

/** Finds resources by their ids or tags. */

/** Resolve resource and tag ids to resources, ignoring other ids. */
export const findResources = (cib: Element, ids: readonly string[]): Element[] => resourcesBy(finderIn(cib), ids);

export function resourcesBy(find: Finder, ids: readonly string[]): Element[] {
  const seen = new Set<Element>();
  const visit = (id: string): void => {
    const element = find(id);
    if (!element || seen.has(element)) return;
    seen.add(element);
    for (const member of element.elements('obj_ref')) visit(member.id ?? '');
  };
  ids.forEach(visit);
  return [...seen].filter(({ name }) => RESOURCES.has(name));
}

/** Like `findResources`, but reports an error for each id that is not a resource or tag. */
export function namedResources({ reports }: PcsContext, cib: Element, ids: readonly string[]): Element[] {
  const find = finderIn(cib);
  for (const id of ids) {
    const element = find(id);
    if (!element) reports.error(notFound(id, ...RESOURCES, 'tag'));
    else if (!RESOURCES.has(element.name) && element.name !== 'tag') reports.error(notOfType(id, ...RESOURCES, 'tag'));
  }
  return resourcesBy(find, ids);
}

/** The primitives in a subtree, including its root. */
export const primitivesIn = (resource: Element): Element[] =>
  [...resource.walk()].filter(({ name }) => name === 'primitive');

/** The parent group, clone or bundle. */
export const containerOf = ({ parent }: Element): Element | undefined =>
  parent && CONTAINERS.has(parent.name) ? parent : undefined;

/** The clone or bundle that a resource is in, directly or through its group. */
export function cloneOrBundleOf(resource: Element): Element | undefined {
  const { element } = resourceView(resource).top;
  return element === resource || element.name === 'group' ? undefined : element;
}

export const isClone = ({ name }: Element): boolean => name === 'clone' || name === 'master';

/**
 * Resource commands accept fence devices, as in pcs 0.11, although those have their own commands.
 * @param instead the command to suggest
 */
export function warnOfFenceDevices(
  { reports }: PcsContext,
  cib: Element,
  ids: readonly string[],
  instead?: string,
): void {
  if (findResources(cib, ids).some((resource) => resourceView(resource).isFenceDevice))
    warnOfKind(reports, 'stonith resources', instead);
}

/** Whether an id has the form of a container, address or connection that Pacemaker creates for a bundle. */
export const isImplicitIn = (bundle: string, id: string): boolean =>
  id.startsWith(bundle) && /^-(?:(?:docker-|podman-|rkt-)?\d+|ip-\d[\d.]*)$/.test(id.slice(bundle.length));
