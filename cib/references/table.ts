/** Every place in a configuration that can name a resource, a node or another element. */
import { type Element, rootOf } from '../xml/element.js';
import { liveFinder } from './finder.js';
import { MOVE_PREFIX } from './relocation.js';

/**
 * - `reference`: the id of an element that must exist. Deleting that element deletes the reference.
 * - `id`: an id in free text, which no schema checks. Like the following kinds, it may outlive its element.
 * - `promotable`: the id of a resource in a promotable clone.
 * - `node`: the name of a node, in any case.
 */
export type NameKind = 'reference' | 'id' | 'promotable' | 'node';

export interface Place {
  readonly element: string;
  readonly attribute: string;
  readonly kind: NameKind;
  /** Each match in the value is a name, and is replaced to rewrite it. By default the whole value is the name. */
  readonly names?: RegExp;
  readonly when?: (element: Element) => boolean;
  /** A further condition. It depends on other objects, so an index must not rely on it. */
  readonly whenUsed?: (element: Element) => boolean;
  /** The place gives a node its name, instead of referring to one. */
  readonly defines?: true;
}

/** Elements whose `id` attribute is a reference to another element. */
export const REFERENCE_ELEMENTS: ReadonlySet<string> = new Set(['resource_ref', 'obj_ref', 'role', 'role_ref']);

const references = (elements: Iterable<string>, ...attributes: string[]): Place[] =>
  [...elements].flatMap((element) => attributes.map((attribute): Place => ({ element, attribute, kind: 'reference' })));

const has =
  (attribute: string, value: string) =>
  (element: Element): boolean =>
    element.get(attribute) === value;

const setting = (set: string, name: string): Omit<Place, 'kind'> => ({
  element: 'nvpair',
  attribute: 'value',
  when: (pair) => pair.get('name') === name && pair.parent?.name === set,
});

/** The node attribute that holds a promotion score: `master-db`, or `master-db:0` in a unique clone. */
const promotionScore = (element: string, attribute: string): Place => ({
  element,
  attribute,
  kind: 'promotable',
  names: /(?<=^master-)[^:]+/g,
  when: (each) => each.get(attribute)?.startsWith('master-') === true,
});

/** A node can also take a pair, or its set, from another object by `id-ref`. That set may refer to the pair in turn. */
function isNodeAttribute(pair: Element): boolean {
  if (pair.parent?.parent?.name === 'node') return true;
  const root = rootOf(pair);
  const find = liveFinder(root);
  const reaches = (part: Element): boolean => {
    const id = part.get('id-ref');
    const target = id === undefined ? undefined : find(part.name, id);
    if (part.name === 'nvpair') return target === pair;
    return target?.elements('nvpair').some((each) => each === pair || reaches(each)) ?? false;
  };
  return root.child('configuration')?.child('nodes')?.some(reaches) ?? false;
}

/** `n1:3,4;n2:5` maps nodes to ports or delays. Spaces also separate entries. */
const MAP_KEYS = /(?<=^|[;\s])[^;\s:=]+(?=[:=])/g;

/** The strings that an XPath compares these attributes with. ACL users and groups have ids of another namespace. */
const xpathTests = (kind: NameKind, attributes: string, prefix = ''): Place[] => {
  const names = new RegExp(`(?<=(?<!acl_(?:target|group)\\[)@(?:${attributes})\\s*!?=\\s*['"]${prefix})[^'"]+`, 'g');
  return ['acl_permission', 'read', 'write', 'deny'].map((element) => ({ element, attribute: 'xpath', kind, names }));
};

/** Regular expressions, which can match a name without containing it. */
export const PATTERNS: readonly Place[] = [
  { element: 'rsc_location', attribute: 'rsc-pattern', kind: 'id' },
  { element: 'fencing-level', attribute: 'target-pattern', kind: 'node' },
];

/** Only a pattern that lists whole names, as `^a$` or `^(a|b)$` does, can be rewritten. */
const listedNames = (pattern: Place): Place => ({
  ...pattern,
  names: /[\w.-]+/g,
  when: (element) => /^!?\^(?:[\w.-]+|\([\w.|-]+\))\$$/.test(element.get(pattern.attribute) ?? ''),
});

const REFERENCES: readonly Place[] = [
  ...references(['rsc_location', 'rsc_ticket'], 'rsc'),
  ...references(['rsc_colocation'], 'rsc', 'with-rsc'),
  ...references(['rsc_order'], 'first', 'then'),
  ...references(['primitive'], 'template'),
  ...references(['acl_permission'], 'reference'),
  ...references(['read', 'write', 'deny'], 'ref'),
  ...references(REFERENCE_ELEMENTS, 'id'),
  ...references(['cluster_property_set', 'instance_attributes', 'meta_attributes', 'utilization'], 'id-ref'),
  ...references(['nvpair', 'operations', 'resource_set', 'rule'], 'id-ref'),
  { element: 'fencing-level', attribute: 'devices', kind: 'reference', names: /[^,]+/g },
];

export const PLACES: readonly Place[] = [
  ...REFERENCES,
  { ...setting('meta_attributes', 'container'), kind: 'id' },
  { ...promotionScore('nvpair', 'name'), whenUsed: isNodeAttribute },
  promotionScore('expression', 'attribute'),
  promotionScore('rule', 'score-attribute'),

  { element: 'rsc_location', attribute: 'node', kind: 'node' },
  {
    element: 'expression',
    attribute: 'value',
    kind: 'node',
    when: (test) => test.get('attribute') === '#uname' && (test.get('value-source') ?? 'literal') === 'literal',
  },
  { element: 'fencing-level', attribute: 'target', kind: 'node' },
  { element: 'fencing-level', attribute: 'target-value', kind: 'node', when: has('target-attribute', '#uname') },
  { ...setting('instance_attributes', 'pcmk_host_list'), kind: 'node', names: /[^\s,;]+/g },
  { ...setting('instance_attributes', 'pcmk_host_map'), kind: 'node', names: MAP_KEYS },
  { ...setting('instance_attributes', 'pcmk_delay_base'), kind: 'node', names: MAP_KEYS },
  { ...setting('meta_attributes', 'remote-node'), kind: 'node', defines: true },
  { element: 'node', attribute: 'id', kind: 'node', when: has('type', 'remote'), defines: true },
  { element: 'node', attribute: 'uname', kind: 'node', when: has('type', 'remote'), defines: true },

  ...PATTERNS.map(listedNames),
  ...xpathTests('id', [...new Set(REFERENCES.map(({ attribute }) => attribute))].join('|')),
  // A permission to move a resource names a constraint that exists only while the resource is moved.
  ...xpathTests('id', 'id', MOVE_PREFIX),
  ...xpathTests('node', 'uname|node|target'),
];
