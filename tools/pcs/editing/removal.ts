import type { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../configuration/workspace/configuration.js';
import { isConstraint, resourcesOf } from '../../configuration/workspace/constraints.js';
import type { Reports } from '../output/reports.js';
import { byCharacters, indented, listed, plural } from '../output/text.js';
import { findElement, notOfType, notThere, RESOURCES, typeName } from './elements.js';

/** Elements that stand for another one, whose id they have. */
const REFERENCES = ['obj_ref', 'resource_ref', 'role'];

/** What goes when elements are removed. */
export interface Removal {
  /** Names of the elements that were asked for, and of those that cannot be without them, by id. */
  readonly removed: ReadonlyMap<string, Element>;
  readonly asked: readonly string[];
  /** Elements that no longer name a removed one: by its id, their names by their ids. */
  readonly references: ReadonlyMap<string, ReadonlyMap<string, string>>;
}

const isRemovable = (element: Element): boolean =>
  isConstraint(element) ||
  RESOURCES.includes(element.name) ||
  (element.name === 'rule' && element.parent?.name === 'rsc_location');

/**
 * Remove resources, constraints and rules of locations, with all that makes no sense without them. What is
 * not there, or is something else, is reported.
 */
export function removeElements(editor: ConfigurationEditor, ids: readonly string[], reports: Reports): Removal {
  const found = [...new Set(ids)].sort(byCharacters).map((id) => ({ id, element: findElement(editor.cib, id) }));
  for (const { id, element } of found) if (!element) reports.error(notThere(id));
  for (const { id, element } of found) {
    if (element && !isRemovable(element)) {
      reports.error(notOfType(id, 'constraint', 'location rule', 'primitive'));
    }
  }
  const start = found.flatMap(({ element }) => (element && isRemovable(element) ? [element] : []));
  return { ...cascade(editor, start), asked: ids };
}

/** Remove elements, and all that names them or would be empty without them. */
function cascade(editor: ConfigurationEditor, start: readonly Element[]): Omit<Removal, 'asked'> {
  const removed = new Map<string, Element>();
  const references = new Map<string, Map<string, string>>();
  const left = [...start];
  const note = (id: string, holder: Element): void => {
    if (holder.id === undefined) return;
    references.set(id, (references.get(id) ?? new Map()).set(holder.id, holder.name));
  };
  for (let element = left.shift(); element; element = left.shift()) {
    const { id = '', parent } = element;
    if (!REFERENCES.includes(element.name)) {
      if (removed.has(id)) continue;
      removed.set(id, element);
      left.push(...usersOf(editor.cib, id));
      if (RESOURCES.includes(element.name)) left.push(...membersOf(element));
      for (const level of levelsWith(editor.cib, id)) {
        note(id, level);
        const devices = devicesOf(level).filter((device) => device !== id);
        level.set('devices', devices.join(','));
        if (devices.length === 0) left.push(level);
      }
    }
    if (!parent) continue;
    if (isEmptyWithout(parent, element)) left.push(parent);
    element.remove();
    note(id, parent);
  }
  editor.forget();
  return { removed, references: outside(references, removed) };
}

/**
 * Take an id out of all that names it, as its element is gone, or goes on under another id.
 * @param say is told of constraints that go with it
 */
export function forgetId(editor: ConfigurationEditor, id: string, say: (line: string) => void = () => {}): void {
  const users = usersOf(editor.cib, id);
  // A tag goes with the last that is in it, and so does what names the tag
  for (const { name, parent } of users) {
    if (name === 'obj_ref' && parent?.elements(name).length === 1) forgetId(editor, parent.id ?? '', say);
  }
  const constraints = users.filter(isConstraint).map((constraint) => constraint.id ?? '');
  for (const constraint of constraints.sort(byCharacters)) say(`Removing Constraint - ${constraint}`);
  for (const { name, parent: set } of users) {
    if (name !== 'resource_ref' || !set) continue;
    say(`Removing ${id} from set ${set.id}`);
    if (set.elements(name).length > 1) continue;
    say(`Removing set ${set.id}`);
    if (set.parent?.elements('resource_set').length === 1) say(`Removing constraint ${set.parent.id}`);
  }
  for (const level of levelsWith(editor.cib, id)) {
    const devices = devicesOf(level).filter((device) => device !== id);
    if (devices.length > 0) level.set('devices', devices.join(','));
    else users.push(level);
  }
  cascade(editor, users);
}

/** Without holders that are removed themselves. */
function outside(
  references: ReadonlyMap<string, ReadonlyMap<string, string>>,
  removed: ReadonlyMap<string, Element>,
): Map<string, ReadonlyMap<string, string>> {
  const entries = [...references].map(
    ([id, holders]) => [id, new Map([...holders].filter(([holder]) => !removed.has(holder)))] as const,
  );
  return new Map(entries.filter(([, holders]) => holders.size > 0));
}

const membersOf = (resource: Element): Element[] => resource.elements().filter(({ name }) => RESOURCES.includes(name));

const devicesOf = (level: Element): string[] => (level.get('devices') ?? '').split(',').filter(Boolean);

const levelsWith = (cib: Element, device: string): Element[] =>
  cib
    .child('configuration')
    ?.child('fencing-topology')
    ?.elements('fencing-level')
    .filter((level) => devicesOf(level).includes(device)) ?? [];

/** Elements that name another one. */
function usersOf(cib: Element, id: string): Element[] {
  const configuration = cib.child('configuration');
  const constraints = configuration?.child('constraints')?.elements().filter(isConstraint) ?? [];
  const inside = (holder: Element, ...names: readonly string[]): Element[] =>
    [...holder.walk()].filter((element) => names.includes(element.name) && element.id === id);
  return [
    ...constraints.flatMap((constraint) => {
      if (constraint.child('resource_set')) return inside(constraint, 'resource_ref');
      return resourcesOf(constraint).includes(id) ? [constraint] : [];
    }),
    ...(configuration?.child('tags')?.elements('tag') ?? []).flatMap((tag) => inside(tag, 'obj_ref')),
    ...(configuration?.child('acls')?.elements() ?? []).flatMap((holder) => [
      ...holder.elements('acl_permission').filter((permission) => permission.get('reference') === id),
      ...inside(holder, 'role'),
    ]),
  ];
}

/** Is this the last of what an element cannot be without? */
function isEmptyWithout(parent: Element, element: Element): boolean {
  if (['clone', 'master'].includes(parent.name)) return RESOURCES.includes(element.name);
  const needed = ['group', 'tag', 'resource_set'].includes(parent.name) || isConstraint(parent);
  return needed && parent.elements(element.name).length === 1;
}

/** Tell what else goes. */
export function reportRemoval(reports: Reports, { removed, asked, references }: Removal): void {
  const dependants = [...removed].filter(([id]) => !asked.includes(id)).map(([id, { name }]) => [id, name] as const);
  if (dependants.length > 0) {
    reports.info([`Removing dependant ${plural(dependants, 'element')}:`, ...indented(byType(dependants))].join('\n'));
  }
  if (references.size === 0) return;
  const lines = [...references.keys()].sort(byCharacters).flatMap((id) => {
    const name = removed.get(id)?.name ?? 'element';
    return [`${capital(typeName(name))} '${id}' from:`, ...indented(byType(references.get(id) ?? []))];
  });
  reports.info(['Removing references:', ...indented(lines)].join('\n'));
}

/** `Location constraints: 'a', 'b'` */
function byType(elements: Iterable<readonly [id: string, name: string]>): string[] {
  const ids = new Map<string, string[]>();
  for (const [id, name] of elements) ids.set(name, [...(ids.get(name) ?? []), id]);
  return [...ids].map(([name, those]) => `${capital(plural(those, typeName(name)))}: ${listed(those)}`).sort();
}

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1).toLowerCase();
