import { groupBy } from '../../../cib/order/lists.js';
import { nameOfPair, resolved } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { byCharacters, indented, pairText, sortedPairs } from '../output/text.js';
import { effectLabel, type RuleData, type RuleEvaluator, ruleData, ruleLines, skipEvaluation } from '../rules/data.js';

interface PairData {
  readonly id: string;
  readonly name: string;
  readonly value: string;
}

/** An attribute set as in the JSON output. */
export interface SetData {
  readonly id: string;
  readonly options: Readonly<Record<string, string>>;
  readonly rule: RuleData | null;
  readonly nvpairs: readonly PairData[];
}

/** A set as it is stored, but with the targets of references in their place. */
export function setData(given: Element, evaluate: RuleEvaluator): SetData {
  const set = resolved(given);
  const rule = set.child('rule');
  const pairs = set.elements('nvpair').map((entry) => ({
    id: resolved(entry).id ?? '',
    name: nameOfPair(entry) ?? '',
    value: resolved(entry).get('value') ?? '',
  }));
  return {
    id: set.id ?? '',
    options: Object.fromEntries(set.attributes().filter(([name]) => name !== 'id')),
    rule: rule ? ruleData(rule, evaluate) : null,
    // Sorted by id, but pairs with the same name keep their order, which decides the value in effect.
    nvpairs: [...groupBy(pairs, ({ name }) => name).values()]
      .sort(([a], [b]) => byCharacters(a?.id ?? '', b?.id ?? ''))
      .flat(),
  };
}

/** Secret values by name; undefined for a hidden value. */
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
    ...sortedPairs(Object.entries(options)).map(pairText),
  ].join(' ');
  const sorted = [...nvpairs].sort((a, b) => byCharacters(a.name, b.name) || byCharacters(a.value, b.value));
  const plain = sorted.filter(({ name }) => !secrets.has(name));
  const secret = sorted.filter(({ name }) => secrets.has(name));
  const secretLine = (pair: PairData): string => {
    const value = secrets.get(pair.name);
    return `${value === undefined ? pair.name : pairText([pair.name, value])}${idOf(pair)}`;
  };
  return [
    heading,
    ...indented(plain.map((pair) => `${pairText([pair.name, pair.value])}${idOf(pair)}`)),
    ...indented(secret.length === 0 ? [] : [`Secret ${label}:`, ...indented(secret.map(secretLine))]),
    ...indented(rule ? ruleLines(rule, ids) : []),
  ];
}

/** An element's sets of one kind, without evaluating their rules. */
export const setsOf = (owner: Element, kind: string): SetData[] =>
  owner.elements(kind).map((set) => setData(set, skipEvaluation));

/** Resources and alerts show only their first set, and only if it has values. */
export const firstSetLines = ([first]: readonly SetData[], label: string, secrets?: Secrets): string[] =>
  first?.nvpairs.length ? setLines(first, label, false, secrets) : [];
