import { ATTRIBUTE_SETS } from '../../../cib/document/elements.js';
import { isTemporary } from '../../../cib/merge/holds.js';
import { booleanValue } from '../../../cib/options/boolean.js';
import { assign, plainPairs, resourceView, settingsOf, type Writer } from '../../../cib/view/view.js';
import { Element, rootOf } from '../../../cib/xml/element.js';
import { enclosingObject } from '../objects/configured.js';
import { makeId, type TakenIds, withIds, withoutIds } from '../objects/identity.js';
import type { Configuration, ConfigurationEditor } from './configuration.js';

/** Sets a meta-attribute for a whole resource, and clears conflicting values in its members. */

const MEMBERS = new Set(['primitive', 'group', 'clone', 'master']);

/** Mutually exclusive attributes. */
const OPPOSITES: Readonly<Record<string, string>> = { maintenance: 'is-managed', 'is-managed': 'maintenance' };
export const oppositeOf = (name: string): string | undefined => OPPOSITES[name];

/** The values with which the cluster manages a resource. */
const MANAGED: Readonly<Record<string, string>> = { maintenance: 'false', 'is-managed': 'true' };

/**
 * Whether a command should remove a group member's attribute instead of setting this value. The member is managed
 * without it too, and with it would be exempt from the group's next maintenance. Other resources keep it, as in crmsh.
 */
export function isImplied(configuration: Configuration, resource: Element, name: string, value: string): boolean {
  if (MANAGED[name] !== value || resource.parent?.name !== 'group') return false;
  const own = plainPairs(resource, 'meta_attributes', name);
  const isShared = (part: Element | null): boolean => configuration.referrersOf(part?.id ?? '').length > 0;
  if (own.some((pair) => isShared(pair) || isShared(pair.parent))) return false;
  return resourceView(resource)
    .meta.definitions(name)
    .every((each) => own.includes(each.entry) || booleanValue(each.value) === booleanValue(value));
}

/** Primitives of a group, or of a cloned group, that have an attribute of their own. */
export function membersWith(holder: Element, name: string): Element[] {
  const group = holder.name === 'group' ? holder : holder.child('group');
  return (group?.elements('primitive') ?? []).filter(
    (member) => settingsOf(member, 'meta_attributes').usual(name) !== undefined,
  );
}

/** The settings by which an operator stops a resource, or keeps the cluster away from it. */
const SUSPENSIONS: Readonly<Record<string, (value: string) => boolean>> = {
  'target-role': (value) => value.toLowerCase() === 'stopped',
  'is-managed': (value) => booleanValue(value) === false,
  maintenance: (value) => booleanValue(value) === true,
};

/**
 * Before a member leaves its containers, gives it the stop or maintenance mode that it has from them.
 * @param last the outermost container that it leaves
 * @returns a remark for each setting
 */
export function keepSuspensions(editor: ConfigurationEditor, member: Element, last: Element): string[] {
  const chain: Element[] = [member];
  while (chain.at(-1) !== last) chain.push(chain.at(-1)?.parent as Element);
  const remarks: string[] = [];
  for (const [name, suspends] of Object.entries(SUSPENSIONS)) {
    const owner = chain.find((each) => resourceView(each).local('meta_attributes').usual(name) !== undefined);
    if (!owner || owner === member) continue;
    const value = resourceView(owner).local('meta_attributes').usual(name) ?? '';
    // Another command's temporary stop would never end.
    if (!suspends(value) || plainPairs(owner, 'meta_attributes', name).some(isTemporary)) continue;
    const pair = new Element('nvpair', { name, value });
    const isPlain = (set: Element): boolean =>
      !set.has('id-ref') && !set.child('rule') && editor.referrersOf(set.id ?? '').length === 0;
    const set = member.elements('meta_attributes').find(isPlain);
    if (set) editor.insert(set, withIds(editor, pair, set.id ?? ''));
    else editor.insert(member, withIds(editor, new Element('meta_attributes', {}, [pair]), member.id ?? ''), 0);
    editor.changed.add(member.id ?? '');
    remarks.push(`${member.id} keeps ${name}=${value} of ${owner.id}`);
  }
  return remarks;
}

/** The child of a clone or bundle, which inherits its meta-attributes. */
export const clonedIn = (holder: Element): Element[] =>
  holder.name === 'group' ? [] : holder.elements().filter(({ name }) => MEMBERS.has(name));

/** Removes an attribute, except from sets with a rule. */
export function removePairs(editor: ConfigurationEditor, owner: Element, name: string, set = 'meta_attributes'): void {
  for (const pair of plainPairs(owner, set, name)) editor.discard(pair);
}

/**
 * Before an attribute is removed from a resource, give the unrelated objects that share it by `id-ref` their own copy.
 * @returns a remark for each copy
 */
export function unshareMeta(editor: ConfigurationEditor, resource: Element, name: string): string[] {
  const parts = plainPairs(resource, 'meta_attributes', name).flatMap((pair) => [pair, pair.parent as Element]);
  return parts.flatMap((shared) =>
    editor.referrersOf(shared.id ?? '').flatMap((referrer) => {
      const user = referrer.has('id-ref') && enclosingObject(referrer);
      if (!user || resourceView(user.element).top.element === resourceView(resource).top.element) return [];
      const copy = withoutIds(shared);
      if (referrer.has('name')) copy.set('name', referrer.get('name') as string);
      editor.swap(referrer, withIds(editor, copy, referrer.parent?.id ?? user.kind.name));
      return `${user.id} now has its own copy of the shared meta attributes ${shared.id}`;
    }),
  );
}

/** Remove the empty sets of a resource and its members, unless they are referenced. */
export function dropEmptySets(editor: ConfigurationEditor, resource: Element, kept?: Element): void {
  for (const element of [...resource.walk()]) {
    if (element === kept) continue;
    const isEmpty = ATTRIBUTE_SETS.has(element.name) && element.children.length === 0 && !element.has('id-ref');
    if (isEmpty && editor.referrersOf(element.id ?? '').length === 0) editor.discard(element);
  }
}

/**
 * Set or remove an attribute, with crm's ids for new elements.
 * @param setId id of a new set, if it is free
 * @param used ids that are taken; the new ones are added
 */
export function setAttribute(
  owner: Element,
  kind: string,
  [setting, wanted]: readonly [name: string, value: string | undefined],
  used: TakenIds = new Set([...rootOf(owner).walk()].flatMap(({ id }) => id ?? [])),
  setId = `${owner.id}-${kind}`,
  writer?: Writer,
): void {
  // Members come last in their container.
  const firstMember = owner.children.findIndex((child) => child.kind === 'element' && MEMBERS.has(child.name));
  assign(owner, kind, setting, wanted, {
    writer,
    position: firstMember < 0 ? owner.children.length : firstMember,
    set: () => new Element(kind, { id: freeId(setId, used) }),
    pair(set, name, value) {
      const pair = new Element('nvpair', { id: '', name, value });
      return pair.set('id', freeId(makeId(pair, set.id ?? '', used), used));
    },
  });
}

/** Reserve an unused id, with a numeric suffix if needed. */
export function freeId(wanted: string, used: TakenIds): string {
  let id = wanted;
  for (let count = 0; used.has(id); count++) id = `${wanted}-${count}`;
  used.add(id);
  return id;
}
