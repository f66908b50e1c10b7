/** Keeps the ban of an unfinished copy on exactly the resources of that copy. */
import { posixPattern } from '../../../cib/posix/pattern.js';
import { resourcesOf } from '../../../cib/references/constraints.js';
import { UNFINISHED_SUFFIX } from '../../../cib/references/relocation.js';
import { CibError } from '../../../cib/result/error.js';
import { type ResourceView, resourceView, sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Configuration, ConfigurationEditor } from './configuration.js';

export const guardId = (resource: string): string => resource + UNFINISHED_SUFFIX;
export const isGuardId = (id = ''): boolean => id.endsWith(UNFINISHED_SUFFIX);

export function matchesPattern(location: Element, id: string): boolean {
  const pattern = location.get('rsc-pattern');
  return (
    pattern !== undefined && Boolean(posixPattern(pattern.replace(/^!/, ''))?.exec(id)) !== pattern.startsWith('!')
  );
}

/** The locations that have a part of a resource probed despite its guard, because `exclusive` overrides `never`. */
export function probingLocations(configuration: Configuration, resource: ResourceView): Element[] {
  const { top } = resource;
  const ids = new Set(
    [top, resource.parent ?? top, ...resource.within()].flatMap(({ id, template }) => [id, template?.id]),
  );
  const expanded = (name: string): string[] => {
    const element = configuration.findResource(name)?.element;
    const list = element?.name === 'tag' ? element.elements() : [];
    return [name, ...list.flatMap(({ id }) => id ?? [])];
  };
  const sets = sectionEntries(configuration.cib, 'constraints').flatMap((each) => each.elements('resource_set'));
  const sharedSets = (location: Element): Element[] =>
    sets.filter(({ id }) => id && location.elements('resource_set').some((set) => set.get('id-ref') === id));
  const namedBy = (location: Element): string[] =>
    [
      ...resourcesOf(location),
      ...sharedSets(location).flatMap((set) => set.elements().flatMap(({ id }) => id ?? [])),
    ].flatMap(expanded);
  return sectionEntries(configuration.cib, 'constraints', 'rsc_location').filter(
    (location) =>
      location.get('resource-discovery')?.toLowerCase() === 'exclusive' &&
      (matchesPattern(location, top.id) || namedBy(location).some((id) => ids.has(id))),
  );
}

/** The state before an edit. It has only ids, because the edit may change the elements. */
export interface Unfinished {
  readonly copies: readonly { readonly id: string; readonly guard: string; readonly members: readonly string[] }[];
  /** All primitives of the configuration. */
  readonly primitives: ReadonlySet<string>;
}

/** The primitives of the top-level resource that a guard names. */
function bannedBy(configuration: Configuration, guard: Element): string[] {
  const resource = configuration.findResource(guard.get('rsc') ?? '')?.element;
  if (resource?.parent?.name !== 'resources') return [];
  return resourceView(resource)
    .within()
    .flatMap(({ id, isPrimitive }) => (isPrimitive ? id : []));
}

export function unfinishedIn(configuration: Configuration): Unfinished | undefined {
  const { cib } = configuration;
  const copies = sectionEntries(cib, 'constraints')
    .filter((each) => isGuardId(each.id) && each.get('resource-discovery') === 'never')
    .map((each) => ({ id: each.get('rsc') ?? '', guard: each.id ?? '', members: bannedBy(configuration, each) }));
  if (copies.length === 0) return undefined;
  return { copies, primitives: new Set(configuration.unorderedOfKind('primitive').map(({ id }) => id)) };
}

/**
 * A member that left an unfinished copy would start, and an existing resource that joined it would stop.
 * @throws CibError if an edit has done either
 */
export function requireFinished(
  { copies, primitives }: Unfinished,
  after: Configuration,
  renamed: ConfigurationEditor['renamed'],
): void {
  const newIds = new Map(renamed);
  const find = (id: string): Element | undefined => after.findResource(newIds.get(id) ?? id)?.element;
  for (const { id, guard, members } of copies) {
    const ban = find(guard);
    const isReleased = !ban && find(id) !== undefined;
    if (isReleased || members.length === 0) continue;
    const kept = members.flatMap((each) => find(each)?.id ?? []);
    const banned = ban ? bannedBy(after, ban) : [];
    const hasJoined = banned.some((each) => primitives.has(each) && !kept.includes(each));
    if (!hasJoined && kept.every((each) => banned.includes(each))) continue;
    const advice = `give it its own values and delete ${guard} first, or discard it with \`crm configure delete --recursive ${id}\``;
    throw new CibError('EINVAL', `${id} is an unfinished copy: ${advice}`);
  }
}
