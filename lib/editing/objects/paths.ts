/**
 * Names each value of an object by a path, such as `vip.params.ip` or `vip.monitor.timeout`. An object consists of
 * scopes; a path is the object's name, a scope's prefix and a name in that scope.
 */

import { CONTAINERS, MEMBERS, RESOURCES_AND_TEMPLATES } from '../../../cib/document/elements.js';
import { fieldName } from '../../../cib/options/secrets.js';
import { REFERENCE_ELEMENTS } from '../../../cib/references/table.js';
import { isPlainSet, resourceView, type Settings, settingsOf } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { isOptions } from './competing-sets.js';
import type { ConfiguredObject } from './configured.js';
import { sameInterval } from './interval.js';

export type Scope = {
  /** The text between the object's name and the name of a value: `params.`, `monitor.10s.`, `@` or nothing. */
  readonly prefix: string;
  readonly element: Element;
  /** The operation that the scope belongs to. It may be inherited, or not configured yet. */
  readonly operation?: Element | undefined;
} & (
  | { readonly type: 'attributes' }
  /** The values that the sets of one kind give the element while no rule applies. */
  | { readonly type: 'settings'; readonly kind: string }
  /** The pairs of one set. */
  | { readonly type: 'pairs' }
);

/** A value that is set or could be. */
export interface ValuePlace {
  readonly object: ConfiguredObject;
  readonly scope: Scope;
  readonly name: string;
}

export const nameToMask = ({ scope, name }: ValuePlace): string =>
  scope.type === 'attributes' ? fieldName(scope.element, name) : name;

export interface StoredValue extends ValuePlace {
  readonly value: string;
}

type Keywords = Readonly<Record<string, string>>;

const RESOURCE_SETS: Keywords = { instance_attributes: 'params', meta_attributes: 'meta' };
const PRIMITIVE_SETS: Keywords = { ...RESOURCE_SETS, utilization: 'utilization' };
const ALERT_SETS: Keywords = { instance_attributes: 'attributes', meta_attributes: 'meta' };

/** The keywords of crm syntax for each kind of set, by the name of its owner. */
const SETS: Readonly<Record<string, Keywords>> = {
  ...Object.fromEntries([...CONTAINERS].map((name) => [name, RESOURCE_SETS])),
  primitive: PRIMITIVE_SETS,
  template: PRIMITIVE_SETS,
  op: RESOURCE_SETS,
  node: { instance_attributes: 'attributes', utilization: 'utilization' },
  alert: ALERT_SETS,
  recipient: ALERT_SETS,
};

/** XML attributes that identify an element. They are not values. */
export const isIdentifier = ({ name: element }: Element, name: string): boolean =>
  name === 'id' || name === 'id-ref' || name === 'uname' || (element === 'op' && name === 'name');

/** An element's own attributes, and its settings. */
function scopesAt(element: Element, prefix: string, operation?: Element): Scope[] {
  const sets = Object.entries(SETS[element.name] ?? {});
  // `vip.type` is short for a parameter of that name, so the attributes of such objects are marked.
  const mark = prefix === '' && sets.length > 0 ? '@' : '';
  return [
    { type: 'attributes', prefix: prefix + mark, element, operation },
    ...sets.map(([kind, word]): Scope => ({ type: 'settings', prefix: `${prefix}${word}.`, element, operation, kind })),
  ];
}

/** The pairs of a set, and its score. */
const setScopes = (element: Element, prefix: string, operation?: Element): Scope[] => [
  { type: 'pairs', prefix, element, operation },
  { type: 'attributes', prefix: `${prefix}@`, element, operation },
];

/** The scopes of the parts inside an element, such as rules and sets with a rule. Each is named by its id. */
function innerScopes(parent: Element, operation?: Element): Scope[] {
  return parent.elements().flatMap((element): Scope[] => {
    const { name, id = name } = element;
    const isReference = REFERENCE_ELEMENTS.has(name) || element.has('id-ref');
    if (isReference || MEMBERS.has(name) || name === 'operations' || name === 'nvpair') return [];
    const inner = innerScopes(element, operation);
    if (!SETS[parent.name]?.[name]) return [...scopesAt(element, `${id}.`, operation), ...inner];
    return isPlainSet(element) ? [] : [...setScopes(element, `${id}.`, operation), ...inner];
  });
}

const intervalOf = (op: Element): string => op.get('interval') ?? '0';

/** The shortest name that tells an operation from the others of its resource. */
export function operationName(op: Element, all: readonly Element[]): string {
  const name = op.get('name') ?? '';
  const others = all.filter((each) => each !== op && each.get('name') === name);
  if (others.length === 0) return name;
  const isUnique = !others.some((each) => sameInterval(intervalOf(each), intervalOf(op)));
  return isUnique ? `${name}.${intervalOf(op)}` : (op.id ?? name);
}

/** The operations of a resource, with those of its template and those that it shares by `id-ref`. */
export const operationsIn = ({ element }: ConfiguredObject): Element[] =>
  RESOURCES_AND_TEMPLATES.has(element.name) ? resourceView(element).operations.map((each) => each.element) : [];

export const operationScopes = (op: Element, name: string): Scope[] => scopesAt(op, `${name}.`, op);

/** The scope of all properties or defaults, whichever set holds them. */
export const sectionScope = (section: Element, kind: string): Scope => ({
  type: 'settings',
  prefix: '',
  element: section,
  kind,
});

export function scopesOf(object: ConfiguredObject): Scope[] {
  const { kind, element } = object;
  if (element.has('id-ref')) return [];
  if (isOptions(kind)) {
    const shared = isPlainSet(element) ? [sectionScope(element.parent as Element, element.name)] : [];
    return [...shared, ...setScopes(element, ''), ...innerScopes(element)];
  }
  const operations = operationsIn(object);
  return [
    ...scopesAt(element, ''),
    ...innerScopes(element),
    ...operations.flatMap((op) => [...operationScopes(op, operationName(op, operations)), ...innerScopes(op, op)]),
  ];
}

/** The settings that a scope stands for, or that its set is a part of. */
export const settingsIn = (scope: Scope): Settings =>
  scope.type === 'settings'
    ? settingsOf(scope.element, scope.kind)
    : settingsOf(scope.element.parent as Element, scope.element.name);

/** Whether the object stores the scope, and does not take it from a template or by reference. */
export const isStoredIn = ({ operation }: Scope, { element }: ConfiguredObject): boolean =>
  operation === undefined || operation.parent?.parent === element;

interface Entry {
  readonly name: string;
  readonly value: string;
  readonly set?: Element;
}

/** The values that a scope stores, without those that another set or a template always overrides. */
export function entriesIn(scope: Scope): Entry[] {
  const { element } = scope;
  if (scope.type === 'attributes')
    return element.attributes().flatMap(([name, value]) => (isIdentifier(element, name) ? [] : { name, value }));
  const settings = settingsIn(scope);
  const isInScope = (set: Element): boolean => (scope.type === 'pairs' ? set === element : isPlainSet(set));
  return settings
    .names()
    .flatMap((name) => settings.definitions(name).find(({ set }) => isInScope(set)) ?? [])
    .filter(({ isOwn }) => isOwn);
}

/** The values that an object stores, each once. */
export function valuesOf(object: ConfiguredObject, scopes: readonly Scope[] = scopesOf(object)): StoredValue[] {
  // A plain option set is a part of the scope of its section.
  const isRepeated = ({ type, element }: Scope): boolean => type === 'pairs' && isPlainSet(element);
  return scopes
    .filter((scope) => isStoredIn(scope, object) && !isRepeated(scope))
    .flatMap((scope) =>
      entriesIn(scope)
        .filter(({ set = object.element }) => !isOptions(object.kind) || set === object.element)
        .map(({ name, value }) => ({ object, scope, name, value })),
    );
}
