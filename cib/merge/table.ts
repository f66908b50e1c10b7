/** The merge rules for each configuration element: how it is identified, and at what granularity it is merged. */

import { ATTRIBUTE_SETS } from '../document/elements.js';
import { nodeOfLocation } from '../references/names.js';
import { isRelocation } from '../references/relocation.js';
import type { Element, Node } from '../xml/element.js';
import { canonicalValue } from './equivalence.js';

/** Reads one version of a configuration as keys that can be compared between versions. */
export interface Reader {
  /** The object that an id refers to, whatever this version calls it. */
  target(id: string): string;
  /** A node's content, without generated ids. */
  meaning(node: Node): string;
  /** An attribute's value, with references resolved, and with the base's names for renamed objects in free text. */
  value(element: Element, attribute: string): string | undefined;
}

type Read = (element: Element, reader: Reader) => string;
type Claim = (element: Element, reader: Reader) => string | undefined;

export interface ElementRule {
  /**
   * The unit of change.
   * - `whole`: the element with everything in it. Different changes on both sides conflict.
   * - `parts`: each attribute and each child. Deleting the element conflicts with changing any of them.
   * - `holder`: as `parts`, but the element is only a wrapper. Tools create it with its first child and may
   *   delete it with its last child, so neither counts as a change.
   */
  readonly unit: 'whole' | 'parts' | 'holder';
  /** The namespace of its name. Set for objects, which are identified by name regardless of their position. */
  readonly namespace?: 'id' | 'node' | 'user';
  /** The attribute that holds an object's name; `id` by default. */
  readonly name?: string;
  /** Its type in messages; the element's name by default. Objects with different labels never match. */
  readonly label?: string;
  /**
   * Distinguishes an entry from siblings with the same element name; absent if there can be only one. An object whose
   * identity changes may have been replaced by another of the same name.
   */
  readonly identity?: Read;
  /** Among siblings of one family, an added entry may be the new version of a removed one. */
  readonly family?: Read;
  /**
   * Tools do not derive its id from its position. So an entry that keeps its id and this part of its identity was
   * edited in place.
   */
  readonly sameWithId?: Read;
  /** Two entries or objects with the same claim contradict each other, even with different ids. */
  readonly claim?: Claim;
  /** Attributes that are merged as one value. */
  readonly together?: readonly (readonly string[])[];
  /** The element names of its ordered members, and the allowed number of members. */
  readonly members?: { readonly names: readonly string[]; readonly min: number; readonly max: number };
  /** Both sides can create it independently, and their parts then merge. */
  readonly blends?: true;
}

const attributes =
  (...names: string[]): Read =>
  (element) =>
    names.map((name) => element.get(name) ?? '').join('\0');

const reference =
  (name: string): Read =>
  (element, reader) =>
    reader.target(element.get(name) ?? '');

const elementName: Read = ({ name }) => name;

const AGENT = ['class', 'provider', 'type', 'template'];
const agent: Read = (element, reader) =>
  element.has('template') ? reference('template')(element, reader) : attributes(...AGENT)(element, reader);

/** The condition under which an nvpair set applies; empty if it is unconditional. */
const condition: Read = (set, reader) => {
  if (isUnconditional(set)) return '';
  const rules = set.elements('rule').map((rule) => reader.meaning(rule));
  return [set.get('id-ref'), set.get('score'), ...rules].join('\0');
};

export const isUnconditional = (set: Element): boolean => !set.has('id-ref') && !set.has('score') && !set.child('rule');

/** A resource can have only one operation per name and interval, whatever its role. */
const schedule = (op: Element): string => `${op.get('name')} ${canonicalValue(op, 'interval', '0')}`;

/**
 * pcs and the move and ban commands derive a constraint's id from its content, and find the constraint to replace by
 * its content.
 */
export const hasDerivedId = ({ id = '' }: Element): boolean => /^(?:cli|location|colocation|order|ticket)-/.test(id);

/** Identifies a constraint with a derived id by its resources and options. */
const subject =
  (resources: readonly string[], others: (constraint: Element) => (string | undefined)[]): Claim =>
  (constraint, reader) => {
    const ids = resources.map((name) => constraint.get(name));
    const rest = others(constraint);
    if (!hasDerivedId(constraint) || [...ids, ...rest].includes(undefined)) return undefined;
    return [constraint.name, ...ids.map((id) => reader.target(id as string)), ...rest].join('\0');
  };

const orDefault =
  (fallback: string, ...names: string[]) =>
  (constraint: Element): string[] =>
    names.map((name) => constraint.get(name) ?? fallback);

/** The user or group of the host that an ACL entry stands for. */
export const account = (subject: Element): string => subject.get('name') ?? subject.id ?? '';

const SECTION: ElementRule = { unit: 'holder' };
const RESOURCE: ElementRule = { unit: 'parts', namespace: 'id', identity: agent, together: [AGENT] };
const CLONE: ElementRule = {
  unit: 'parts',
  namespace: 'id',
  label: 'clone',
  members: { names: ['primitive', 'group'], min: 1, max: 1 },
};
const CONSTRAINT: ElementRule = { unit: 'whole', namespace: 'id' };
const NVSET: ElementRule = { unit: 'holder', identity: condition, family: elementName };
const NAMED_NVSET: ElementRule = { unit: 'holder', namespace: 'id', identity: condition };
const CONTAINER: ElementRule = { unit: 'parts', family: () => 'container', together: [['masters', 'promoted-max']] };
const REFERENCE: ElementRule = { unit: 'whole', identity: reference('id') };
const PERMISSION: ElementRule = {
  unit: 'whole',
  label: 'permission',
  identity: (element, reader) =>
    ['xpath', 'object-type', 'tag', 'attribute', 'reference', 'ref']
      .map((name) => reader.value(element, name))
      .join('\0'),
  family: () => 'permission',
};
const LEVEL_MATCH = ['target-pattern', 'target-attribute', 'target-value'];
const LEVEL_TARGET = ['target', ...LEVEL_MATCH];

/** An element that is not listed is part of a `whole` one. `parent/name` overrides `name`. */
export const ELEMENT_RULES: Readonly<Record<string, ElementRule>> = {
  cib: SECTION,
  configuration: SECTION,

  crm_config: SECTION,
  cluster_property_set: { ...NAMED_NVSET, label: 'property' },
  rsc_defaults: SECTION,
  'rsc_defaults/meta_attributes': { ...NAMED_NVSET, label: 'rsc_defaults' },
  op_defaults: SECTION,
  'op_defaults/meta_attributes': { ...NAMED_NVSET, label: 'op_defaults' },

  instance_attributes: NVSET,
  meta_attributes: NVSET,
  utilization: NVSET,
  nvpair: { unit: 'whole', identity: (pair) => `${canonicalValue(pair, 'name')}\0${pair.get('id-ref')}` },
  rule: { unit: 'whole' },

  nodes: SECTION,
  node: { unit: 'parts', namespace: 'node', name: 'uname', blends: true, claim: attributes('id') },

  resources: SECTION,
  primitive: RESOURCE,
  template: { ...RESOURCE, label: 'rsc_template' },
  operations: { unit: 'holder', identity: condition, family: elementName, claim: elementName },
  op: {
    unit: 'parts',
    identity: (op) => `${schedule(op)} ${canonicalValue(op, 'role') ?? ''}`,
    claim: schedule,
    family: attributes('name'),
    sameWithId: (op) => `${op.get('name')} ${canonicalValue(op, 'role') ?? ''}`,
    together: [['start-delay', 'interval-origin']],
  },
  group: { unit: 'parts', namespace: 'id', members: { names: ['primitive'], min: 1, max: Infinity } },
  clone: CLONE,
  master: CLONE,
  bundle: { unit: 'parts', namespace: 'id', members: { names: ['primitive'], min: 0, max: 1 } },
  docker: CONTAINER,
  podman: CONTAINER,
  rkt: CONTAINER,
  network: { unit: 'holder' },
  'port-mapping': { unit: 'whole', identity: attributes('port', 'range'), family: elementName },
  storage: { unit: 'holder' },
  'storage-mapping': { unit: 'whole', identity: attributes('target-dir'), family: elementName },

  constraints: SECTION,
  rsc_location: {
    ...CONSTRAINT,
    label: 'location',
    claim: subject(['rsc'], (location) => [isRelocation(location) ? nodeOfLocation(location) : location.get('node')]),
  },
  rsc_colocation: {
    ...CONSTRAINT,
    label: 'colocation',
    claim: subject(['rsc', 'with-rsc'], orDefault('Started', 'rsc-role', 'with-rsc-role')),
  },
  rsc_order: {
    ...CONSTRAINT,
    label: 'order',
    claim: subject(['first', 'then'], orDefault('start', 'first-action', 'then-action')),
  },
  rsc_ticket: { ...CONSTRAINT, claim: subject(['rsc'], orDefault('', 'ticket', 'rsc-role')) },

  'fencing-topology': SECTION,
  'fencing-level': {
    unit: 'whole',
    identity: attributes(...LEVEL_TARGET, 'index'),
    // A remote node is renamed with its connection.
    claim: (level, reader) =>
      `${reference('target')(level, reader)}\0${attributes(...LEVEL_MATCH, 'index')(level, reader)}`,
    family: attributes(...LEVEL_TARGET),
  },

  acls: SECTION,
  acl_role: { unit: 'parts', namespace: 'id', label: 'role' },
  acl_permission: PERMISSION,
  acl_target: { unit: 'parts', namespace: 'user', identity: account },
  acl_group: { unit: 'parts', namespace: 'id', identity: account },
  role: REFERENCE,
  acl_user: { unit: 'whole', namespace: 'id', label: 'user' },
  read: PERMISSION,
  write: PERMISSION,
  deny: PERMISSION,

  tags: SECTION,
  tag: { unit: 'parts', namespace: 'id', members: { names: ['obj_ref'], min: 1, max: Infinity } },
  obj_ref: { ...REFERENCE, label: 'member' },

  alerts: SECTION,
  alert: { unit: 'parts', namespace: 'id' },
  select: { unit: 'whole' },
  recipient: { unit: 'parts', identity: attributes('value'), family: elementName },
};

/** Comments, text, and elements of a schema that this release does not know. */
const OTHER: ElementRule = { unit: 'whole', identity: attributes('id') };

const RULES = new Map(Object.entries(ELEMENT_RULES));

export function ruleOf(node: Node): ElementRule {
  if (node.kind !== 'element') return OTHER;
  const special = node.name === 'meta_attributes' ? RULES.get(`${node.parent?.name}/${node.name}`) : undefined;
  return special ?? RULES.get(node.name) ?? OTHER;
}

export const labelOf = (node: Node): string =>
  node.kind === 'element' ? (ruleOf(node).label ?? node.name) : node.kind;

/** An object's name. */
export const nameOf = (object: Element): string => object.get(ruleOf(object).name ?? 'id') ?? '';

/** Whether an element only groups its children. A set with a rule, score or reference has a meaning of its own. */
export const isWrapper = (node: Node): boolean =>
  node.kind === 'element' && ruleOf(node).unit === 'holder' && isUnconditional(node);

/** Sets of name-value pairs. Among sets with the same element name, document order determines precedence. */
export const NVSETS: ReadonlySet<string> = new Set(['cluster_property_set', ...ATTRIBUTE_SETS]);
