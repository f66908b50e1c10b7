import type { Element, Node } from '../xml/element.js';
import type { Side } from './conflict.js';
import type { Doubt } from './pairing.js';
import { type ElementRule, isWrapper, labelOf, NVSETS, nameOf } from './table.js';

export type Version = Side | 'base';

export const VERSIONS: readonly Version[] = ['base', 'mine', 'theirs'];
export const SIDES: readonly Side[] = ['mine', 'theirs'];

export const otherSide = (side: Side): Side => (side === 'mine' ? 'theirs' : 'mine');

/** One version of a unit. */
export interface Appearance {
  readonly node: Node;
  parent: Unit | undefined;
  /** Empty if the unit is merged whole. */
  children: readonly Unit[];
}

/** One object or entry of a configuration, in each version that has it. */
export class Unit {
  base: Appearance | undefined = undefined;
  mine: Appearance | undefined = undefined;
  theirs: Appearance | undefined = undefined;
  /** The sides that may have replaced the base's element with a different one. */
  doubts: Partial<Record<Side, Doubt>> | undefined = undefined;
  /** An object that is the same in all versions, in the same place, and refers to the same objects. */
  isUntouched = false;
  /** Whether the whole subtree is merged as one value, because its rule requires that or it is untouched. */
  isWhole: boolean;

  /** @param key differs from every other unit's, and from every id */
  constructor(
    readonly key: string,
    readonly rule: ElementRule,
  ) {
    this.isWhole = rule.unit === 'whole';
  }

  get isObject(): boolean {
    return this.rule.namespace !== undefined;
  }

  get isWrapper(): boolean {
    if (this.isWhole || this.rule.unit !== 'holder') return false;
    return VERSIONS.every((version) => !this[version] || isWrapper(this[version].node));
  }

  /** My version if there is one, else theirs, else the base's. */
  get appearance(): Appearance {
    return (this.mine ?? this.theirs ?? this.base) as Appearance;
  }

  element(version: Version): Element | undefined {
    const node = this[version]?.node;
    return node?.kind === 'element' ? node : undefined;
  }

  /** Its children in any version, other than objects. */
  get entries(): Unit[] {
    return this.childrenIn(VERSIONS).filter((child) => !child.isObject);
  }

  /** Its members in the given versions, in order. */
  members(...versions: Version[]): Unit[] {
    return this.childrenIn(versions).filter((child) => this.isMember(child.appearance.node));
  }

  isMember(node: Node): boolean {
    return node.kind === 'element' && this.rule.members?.names.includes(node.name) === true;
  }

  childrenIn(versions: readonly Version[]): Unit[] {
    return [...new Set(versions.flatMap((version) => this[version]?.children ?? []))];
  }

  /** For messages, without values: `location l`, `primitive a: meta_attributes target-role`. */
  describe(version: Version): string {
    const { node, parent } = this[version] ?? this.appearance;
    if (node.kind !== 'element') return [parent?.describe(version), labelOf(node)].filter(Boolean).join(': ');
    if (this.isObject) return `${labelOf(node)} ${nameOf(node)}`;
    if (!parent || this.isWrapper) return parent?.describe(version) ?? '';
    return [parent.describe(version), entryName(node)].filter(Boolean).join(': ');
  }
}

/** Attributes that identify an entry in messages and hold no secret. */
const IDENTIFYING_ATTRIBUTES = [
  'name',
  'interval',
  'target',
  'index',
  'reference',
  'xpath',
  'object-type',
  'port',
  'range',
  'target-dir',
];

const SETTINGS: Readonly<Record<string, string>> = {
  instance_attributes: 'attribute',
  meta_attributes: 'meta attribute',
  utilization: 'utilization',
  cluster_property_set: 'property',
};

function entryName(entry: Element): string {
  if (NVSETS.has(entry.name) && !entry.has('id-ref')) {
    return `${entry.name} with ${entry.child('rule') ? 'a rule' : `score ${entry.get('score')}`}`;
  }
  const label = entry.name === 'nvpair' ? SETTINGS[entry.parent?.name ?? ''] : undefined;
  const words = IDENTIFYING_ATTRIBUTES.flatMap((name) => entry.get(name) ?? []);
  return [label ?? labelOf(entry), ...(words.length > 0 ? words : [entry.id ?? entry.get('id-ref')])].join(' ').trim();
}
