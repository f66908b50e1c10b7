import { INFINITY_SCORE, parseScore } from '../../cib/number/score.js';
import { posixPattern } from '../../cib/posix/pattern.js';
import {
  ATTRIBUTE_SET_TYPE,
  type AttributeSetType,
  type AttributeUpdate,
  type FailureFilter,
} from '../../lib/clients/attributes/attributes.js';
import { failurePattern } from '../../lib/clients/attributes/failures.js';
import { isSameName } from '../../lib/clients/membership/registry.js';
import { flag, listOf, maybe, number, object, text, tuple, type ValueOf } from '../../lib/shape/shape.js';

/** One node's value of an attribute; undefined once it has been unset. */
const NODE_VALUE = object({
  value: maybe(text()),
  /** The node is a remote or guest node. */
  remote: flag(),
});
export type NodeValue = ValueOf<typeof NODE_VALUE>;

/** An attribute and its values by node. */
export interface Attribute {
  readonly name: string;
  readonly setType: AttributeSetType;
  /** Id of its attribute set, if a client has named one. */
  readonly setId?: string | undefined;
  readonly isPrivate: boolean;
  /** Milliseconds for which a write waits for further changes. */
  dampening: number;
  readonly values: Map<string, NodeValue>;
}

/** An update as it is multicast to all managers. Without a node, it is for all nodes that have a value. */
export type SentUpdate = AttributeUpdate;

export type AttributeChange =
  | {
      readonly kind: 'value';
      readonly attribute: Attribute;
      readonly node: string;
      readonly before: string | undefined;
      readonly after: string | undefined;
    }
  | { readonly kind: 'dampening'; readonly attribute: Attribute };

/** All attributes by name. Every manager applies the same changes in the same order. */
export type AttributeTable = Map<string, Attribute>;

/** The names of the attributes that an update affects. */
export function namesOf(table: AttributeTable, { name, pattern }: SentUpdate): string[] {
  if (!pattern) return [name];
  const expression = posixPattern(name);
  return [...table.keys()].filter((known) => expression?.test(known));
}

const byName = (names: readonly string[], update: SentUpdate): SentUpdate[] =>
  names.map((name) => ({ ...update, name, pattern: false }));

/** Attributes without a value on any node. They are kept so that a new writer deletes them from the CIB. */
export const unsetNames = (table: AttributeTable): string[] =>
  [...table.values()]
    .filter(({ values }) => [...values.values()].every(({ value }) => value === undefined))
    .map(({ name }) => name);

/** A node's key in an attribute's values. Reuses an existing key that differs only in case. */
export const keyOf = ({ values }: Attribute, node: string): string =>
  values.has(node) ? node : ([...values.keys()].find((known) => isSameName(known, node)) ?? node);

/** The attributes that have a value on this node. */
export const namesSetOn = (table: AttributeTable, node: string): string[] =>
  [...table.values()].filter((each) => each.values.get(keyOf(each, node))?.value !== undefined).map(({ name }) => name);

/**
 * Applies an update.
 * @returns the resulting changes
 */
export function applyUpdate(table: AttributeTable, update: SentUpdate): AttributeChange[] {
  if (update.pattern) {
    return byName(namesOf(table, update), update).flatMap((each) => applyUpdate(table, each));
  }
  const { changes = 'value' } = update;
  const known = table.get(update.name);
  if (!known && (changes === 'dampening' || (update.value === undefined && update.node === undefined))) return [];
  const attribute = known ?? create(table, update);
  const changed: AttributeChange[] = [];
  if (known && changes !== 'value' && update.dampening !== undefined && update.dampening !== known.dampening) {
    known.dampening = update.dampening;
    changed.push({ kind: 'dampening', attribute });
  }
  if (changes === 'dampening') return changed;
  for (const node of update.node === undefined ? [...attribute.values.keys()] : [keyOf(attribute, update.node)]) {
    const before = attribute.values.get(node);
    const after = expandIncrement(update, before?.value);
    attribute.values.set(node, { value: after, remote: update.remote ?? before?.remote ?? false });
    if (after !== before?.value) changed.push({ kind: 'value', attribute, node, before: before?.value, after });
  }
  return changed;
}

function create(table: AttributeTable, update: SentUpdate): Attribute {
  const attribute: Attribute = {
    name: update.name,
    setType: update.set?.type ?? 'instance_attributes',
    setId: update.set?.id,
    isPrivate: update.private ?? false,
    dampening: update.dampening ?? 0,
    values: new Map(),
  };
  table.set(attribute.name, attribute);
  return attribute;
}

/**
 * `value++` and `value+=N` increment the current value. Pacemaker accepts any five characters instead of `value`. The
 * only other prefix accepted here is the attribute's own name, so that a value such as `clang++` stays literal.
 */
const INCREMENT = /^(.{5})\+(?:\+|=(.*))/s;

function expandIncrement({ name, value }: SentUpdate, before: string | undefined): string | undefined {
  const increment = value === undefined ? undefined : INCREMENT.exec(value);
  if (!increment || (increment[1] !== 'value' && increment[1] !== name)) return value;
  const sum = before === undefined ? 0 : parseScore(before);
  if (sum === undefined) return '0';
  const step = increment[2] === undefined ? 1 : (parseScore(increment[2]) ?? 0);
  return String(Math.max(-INFINITY_SCORE, Math.min(INFINITY_SCORE, sum + step)));
}

/** The updates that delete the matching `fail-count-RSC#OP_INTERVAL` and `last-failure-…` attributes. */
export function clearedFailures(table: AttributeTable, filter: FailureFilter): SentUpdate[] {
  const { node } = filter;
  const pattern = failurePattern(filter);
  const hasValue = (attribute: Attribute) => node === undefined || attribute.values.has(keyOf(attribute, node));
  return [...table.values()]
    .filter((attribute) => pattern.test(attribute.name) && hasValue(attribute))
    .map(({ name }) => ({ name, node }));
}

/** An attribute's wire format. */
export const SENT_ATTRIBUTE = object({
  name: text(),
  setType: ATTRIBUTE_SET_TYPE,
  setId: maybe(text()),
  isPrivate: flag(),
  dampening: number(),
  values: listOf(tuple(text(), NODE_VALUE)),
});
export type SentAttribute = ValueOf<typeof SENT_ATTRIBUTE>;

export const toSent = (attribute: Attribute): SentAttribute => ({ ...attribute, values: [...attribute.values] });
export const fromSent = (attribute: SentAttribute): Attribute => ({
  ...attribute,
  values: new Map(attribute.values),
});
