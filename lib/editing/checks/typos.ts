/** Mistyped values that the schema allows, and that the cluster ignores or replaces by a default. */

import { RESOURCES_AND_TEMPLATES } from '../../../cib/document/elements.js';
import { parseRange } from '../../../cib/number/range.js';
import { booleanValue } from '../../../cib/options/boolean.js';
import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import type { Option } from '../../../cib/options/option.js';
import { PRIMITIVE_META } from '../../../cib/options/primitive.js';
import { tryOrUndefined } from '../../../cib/result/error.js';
import { fromEpoch } from '../../../cib/time/arithmetic.js';
import { parseDate } from '../../../cib/time/parse.js';
import type { Element } from '../../../cib/xml/element.js';
import { nearest } from '../../command/suggest.js';
import { type ConfiguredObject, objectAt } from '../objects/configured.js';
import { isInterval } from '../objects/interval.js';
import { type CheckFinding, didYouMean, error } from './finding.js';
import { isRefused } from './retired.js';
import { ON_FAIL } from './values.js';

export interface Typo extends CheckFinding {
  /** The mistyped word. */
  readonly word: string;
}

type Typed = Pick<Option, 'name' | 'alias' | 'type' | 'values'>;

const typed = (type: Option['type'], ...names: string[]): Typed[] => names.map((name) => ({ name, type }));

const RESOURCE_OPTIONS: readonly Typed[] = [
  ...PRIMITIVE_META.options,
  ...typed('integer', 'clone-max', 'clone-node-max', 'clone-min', 'promoted-max', 'promoted-node-max'),
  ...typed('boolean', 'notify', 'globally-unique', 'ordered', 'interleave', 'promotable'),
];
const OPERATION_OPTIONS: readonly Typed[] = [
  ...typed('duration', 'timeout', 'interval', 'start-delay'),
  ...typed('boolean', 'enabled', 'record-pending'),
  { name: 'on-fail', type: 'select', values: ON_FAIL },
];

/** Values that the cluster accepts although the option metadata omits them. */
const LEGACY_VALUES = ['', '#default', 'default', 'master', 'slave', 'poweroff', 'suicide', 'nothing'];

/** A mistyped keyword of crm syntax is read as an attribute without a value. */
const KEYWORDS = ['attributes', 'utilization', 'params', 'meta'];

const typo = (text: string, word: string, hint: string | undefined): Typo[] =>
  hint === undefined ? [] : [{ ...error(text), word, hint }];

export function checkTypos({ id, element }: ConfiguredObject): Typo[] {
  const subject = element.get('uname') ?? id;
  const visit = (part: Element): Typo[] => [
    ...(part.name === 'nvpair' ? checkPair(subject, part) : checkRulePart(subject, part)),
    ...part.elements().flatMap((child) => (objectAt(child) ? [] : visit(child))),
  ];
  return visit(element);
}

function checkPair(subject: string, pair: Element): Typo[] {
  const [name, value, set] = [pair.get('name'), pair.get('value'), pair.parent as Element];
  if (name === undefined || isRefused(pair)) return [];
  if (value === undefined) {
    // The agent's metadata decides for a parameter.
    const near = set.parent?.name === 'node' ? nearest(name, KEYWORDS) : undefined;
    return typo(`${subject}: '${name}' has no value`, name, didYouMean(near));
  }
  const options = optionsIn(set, name);
  const option = options.find((each) => each.name === name || each.alias === name);
  if (option) return typo(`${subject}: invalid value '${value}' for ${name}`, value, correction(option, value));
  // Defaults may have any name, so only a near miss is reported.
  const names = set.parent?.name === 'rsc_defaults' ? options.map((each) => each.name) : [];
  const near = /^master-/.test(name) ? undefined : nearest(name, names);
  return typo(`${subject}: unknown attribute '${name}'`, name, didYouMean(near));
}

function optionsIn(set: Element, name: string): readonly Typed[] {
  if (set.name === 'cluster_property_set') return CLUSTER_OPTIONS.options;
  if (set.name === 'utilization') return typed('integer', name);
  const owner = (set.name === 'meta_attributes' && set.parent?.name) || '';
  if (['op', 'op_defaults', 'alert', 'recipient'].includes(owner)) return OPERATION_OPTIONS;
  return owner === 'rsc_defaults' || RESOURCES_AND_TEMPLATES.has(owner) ? RESOURCE_OPTIONS : [];
}

const INTEGER = /^\s*[+-]?\d+\s*$/;
/** The cluster reads only the start of a unit, and so takes `3months` for three minutes. */
const TIME = /^\s*[+-]?[\d.]+\s*([mu]?s|[mu]?sec(ond)?s?|m|min(ute)?s?|h|h(ou)?rs?)?\s*$/i;

/** @returns undefined if the value is valid */
function correction({ type, values = ['true', 'false'] }: Typed, value: string): string | undefined {
  const lower = value.toLowerCase();
  if (LEGACY_VALUES.includes(lower)) return undefined;
  const oneOf = (): string => didYouMean(nearest(value, values)) ?? `expected one of ${values.join(', ')}`;
  switch (type) {
    case 'duration':
    case 'timeout':
      return TIME.test(value) || (value.startsWith('P') && isInterval(value))
        ? undefined
        : 'expected a time such as 30s, 5min or 1h';
    case 'score':
      return INTEGER.test(value) || /^[+-]?INFINITY$/.test(value) || ['red', 'yellow', 'green'].includes(lower)
        ? undefined
        : 'expected an integer, INFINITY or -INFINITY';
    case 'integer':
    case 'nonnegative_integer':
    case 'port':
      return INTEGER.test(value) || /^[+-]?INFINITY$/.test(value) ? undefined : 'expected an integer';
    case 'boolean':
      return booleanValue(value) === undefined ? oneOf() : undefined;
    case 'select':
      return values.some((each) => each.toLowerCase() === lower) ? undefined : oneOf();
    default:
      return undefined;
  }
}

const isDate = (text: string): boolean => tryOrUndefined(() => parseDate(text, fromEpoch(0, 0))) !== undefined;

/** The parser ignores what follows a complete date. */
const hasStrayLetter = (text: string): boolean => text !== 'epoch' && /[^\dTWZ\s:+./-]/.test(text);

function checkRulePart(subject: string, part: Element): Typo[] {
  const hintFor = (name: string, value: string): string | undefined => {
    if (part.name === 'date_spec') return parseRange(value) ? undefined : 'expected a number, or a range such as 1-5';
    if (part.name === 'duration') return INTEGER.test(value) ? undefined : 'expected an integer';
    if (name !== 'start' && name !== 'end') return undefined;
    return isDate(value) && !hasStrayLetter(value)
      ? undefined
      : 'expected a date such as 2030-12-31 or "2030-12-31 18:00"';
  };
  if (part.name === 'rule') {
    const score = part.get('score-attribute') ?? '';
    const isLikeScore = /^\d/.test(score) || nearest(score, ['inf', 'infinity']) !== undefined;
    const hint = isLikeScore ? 'expected an integer, inf or -inf; any other word names a node attribute' : undefined;
    // Nodes may get an attribute of that name.
    return typo(`${subject}: invalid score '${score}'`, score, hint).map((each) => ({ ...each, isIncomplete: true }));
  }
  if (!['date_expression', 'date_spec', 'duration'].includes(part.name)) return [];
  return part
    .attributes()
    .filter(([name]) => name !== 'id')
    .flatMap(([name, value]) => typo(`${subject}: invalid value '${value}' for ${name}`, value, hintFor(name, value)));
}
