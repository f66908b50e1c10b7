/** Lists what a copy still refers to outside itself, and what refers only to the original. */
import { RESOURCES } from '../../../../cib/document/elements.js';
import { addTo } from '../../../../cib/order/lists.js';
import { namesOf, ownId, targetsOf } from '../../../../cib/references/names.js';
import { resourceView, sectionEntries } from '../../../../cib/view/view.js';
import type { Element } from '../../../../cib/xml/element.js';
import { guardId, matchesPattern } from '../../../../lib/editing/edits.js';
import { enclosingObject } from '../../../../lib/editing/objects.js';
import type { Configuration } from '../../../../lib/editing/workspace.js';
import type { Copying, Pair } from './constraints.js';

/**
 * @param ids those of the new objects.
 * @returns each shared object, node or ticket, with the objects that name it
 */
export function sharedLinks(configuration: Configuration, pairs: readonly Pair[], ids: readonly string[]): string[] {
  const guards = pairs.map(({ to }) => guardId(to));
  const objects = ids.flatMap((id) => (guards.includes(id) ? [] : (configuration.findResource(id)?.element ?? [])));
  const parts = new Set(objects.flatMap((each) => [...each.walk()]));
  const guests = objects.flatMap((each) => (RESOURCES.has(each.name) ? (resourceView(each).guestNode ?? []) : []));
  const own = new Set([...[...parts].map(ownId), ...guests]);
  const users = new Map<string, string[]>();
  for (const part of parts)
    for (const link of linksOf(part, (name) => !own.has(name))) addTo(users, link, enclosingObject(part)?.id ?? '');
  const patterns = sectionEntries(configuration.cib, 'constraints').filter((location) =>
    pairs.some(({ from, to }) => matchesPattern(location, from) && matchesPattern(location, to)),
  );
  return [
    ...[...users].map(([link, names]) => `${link} (in ${[...new Set(names)].join(', ')})`),
    ...patterns.map(({ id }) => `${id} (by its pattern)`),
  ];
}

function linksOf(part: Element, isShared: (name: string) => boolean): string[] {
  const labelled = (label: string, names: readonly (string | undefined)[]): string[] =>
    names.flatMap((name) => (name !== undefined && isShared(name) ? label + name : []));
  const attribute = part.name === 'expression' ? part.get('attribute') : part.get('score-attribute');
  return [
    ...labelled('', targetsOf(part)),
    ...labelled('node ', namesOf(part, 'node')),
    ...labelled('ticket ', [part.get('ticket')]),
    ...labelled('node attribute ', attribute?.startsWith('#') ? [] : [attribute]),
  ];
}

/** The copy of a remote or guest node is a new node, which the bans and fencing levels of the original's do not name. */
export function reportNodes({ configuration, say }: Copying, original: Element): void {
  const { cib } = configuration;
  const entries = [...sectionEntries(cib, 'constraints'), ...sectionEntries(cib, 'fencing-topology')];
  const devices = sectionEntries(cib, 'resources');
  for (const { nodeName } of resourceView(original).within()) {
    if (nodeName === undefined) continue;
    const users = [...entries, ...devices.filter((each) => each !== resourceView(original).top.element)]
      .flatMap((entry) => [...entry.walk()])
      .filter((part) => namesOf(part, 'node').includes(nodeName))
      .flatMap((part) => enclosingObject(part)?.id ?? []);
    if (users.length > 0)
      say('warning', `these name the node ${nodeName}, but not its copy: ${[...new Set(users)].join(', ')}`);
  }
}
