import type { Element } from '../../../cib/xml/element.js';
import { assigned, byCharacters, indented, sortedPairs } from '../output/text.js';
import { effectLabel, type Judge, type RuleData, ruleData, ruleLines } from '../rules/data.js';

interface PairData {
  readonly id: string;
  readonly name: string;
  readonly value: string;
}

/** A set of names and values, in the form that JSON output has. */
export interface SetData {
  readonly id: string;
  readonly options: Readonly<Record<string, string>>;
  readonly rule: RuleData | null;
  readonly nvpairs: readonly PairData[];
}

export function setData(set: Element, judge: Judge): SetData {
  const rule = set.child('rule');
  const pairs = set.elements('nvpair').map((pair) => ({
    id: pair.id ?? '',
    name: pair.get('name') ?? '',
    value: pair.get('value') ?? '',
  }));
  return {
    id: set.id ?? '',
    options: Object.fromEntries(set.attributes().filter(([name]) => name !== 'id')),
    rule: rule ? ruleData(rule, judge) : null,
    nvpairs: pairs.sort((a, b) => byCharacters(a.id, b.id)),
  };
}

/** Values that are kept out of the CIB: by name, undefined if the value is not to be shown. */
export type Secrets = ReadonlyMap<string, string | undefined>;

/** @param ids whether ids are shown */
export function setLines(
  { id, options, rule, nvpairs }: SetData,
  label: string,
  ids = false,
  secrets: Secrets = new Map(),
): string[] {
  const idOf = (pair: PairData): string => (ids ? ` (id: ${pair.id})` : '');
  const heading = [
    `${label}${effectLabel(rule)}:${id === '' ? '' : ` ${id}`}`,
    ...sortedPairs(Object.entries(options)).map(assigned),
  ].join(' ');
  const sorted = [...nvpairs].sort((a, b) => byCharacters(a.name, b.name) || byCharacters(a.value, b.value));
  const plain = sorted.filter(({ name }) => !secrets.has(name));
  const secret = sorted.filter(({ name }) => secrets.has(name));
  const secretLine = (pair: PairData): string => {
    const value = secrets.get(pair.name);
    return `${value === undefined ? pair.name : assigned([pair.name, value])}${idOf(pair)}`;
  };
  return [
    heading,
    ...indented(plain.map((pair) => `${assigned([pair.name, pair.value])}${idOf(pair)}`)),
    ...indented(secret.length === 0 ? [] : [`Secret ${label}:`, ...indented(secret.map(secretLine))]),
    ...indented(rule ? ruleLines(rule, ids) : []),
  ];
}
