/** Mistyped values that the schema allows, and that the cluster ignores or replaces by a default. */

import { parseRange } from '../../../cib/number/range.js';
import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import { tryOrUndefined } from '../../../cib/result/error.js';
import { fromEpoch } from '../../../cib/time/arithmetic.js';
import { parseDate } from '../../../cib/time/parse.js';
import type { Element } from '../../../cib/xml/element.js';
import { correction, INTEGER, nearestValue, nearlyKnown, optionsIn } from '../../command/option-values.js';
import { nearest } from '../../command/suggest.js';
import { type ConfiguredObject, objectAt } from '../objects/configured.js';
import { unknownName } from './attributes.js';
import type { FindingCode } from './codes.js';
import { asWarning, type CheckFinding, didYouMean, findingOn, type Hint } from './finding.js';
import { isRefused } from './retired.js';
import type { Scope } from './scope.js';

export interface Typo extends CheckFinding {
  /** The mistyped word. */
  readonly word: string;
}

/** A mistyped keyword of crm syntax is read as an attribute without a value. */
const KEYWORDS = ['attributes', 'utilization', 'params', 'meta'];

/** @param name the option whose value the word is */
function typo(found: CheckFinding, word: string, advice: Hint | string | undefined, name?: string): Typo[] {
  const hint = typeof advice === 'string' ? { hint: advice } : advice;
  return hint?.hint === undefined ? [] : [{ ...found, word, after: [name], ...hint }];
}

export function checkTypos({ id, element }: ConfiguredObject): Typo[] {
  const subject = element.get('uname') ?? id;
  const visit = (part: Element): Typo[] => [
    ...(part.name === 'nvpair' ? checkPair(subject, part) : checkRulePart(subject, part)),
    ...part.elements().flatMap((child) => (objectAt(child) ? [] : visit(child))),
  ];
  return visit(element).map((found) => ({ ...found, object: id }));
}

const SCHEDULER_CODES: readonly FindingCode[] = ['setting-ignored', 'rule-invalid', 'deprecated'];

const isRejection = ({ code, level }: CheckFinding): boolean => level === 'error' && SCHEDULER_CODES.includes(code);

/** The scheduler rejects some typos itself. */
export function unreportedTypos({ objects, reported }: Scope): Typo[] {
  const words = new Set(reported.filter(isRejection).map(({ word }) => word));
  return objects.flatMap(checkTypos).filter(({ word }) => !words.has(word));
}

/** Rewords the scheduler's errors that stand for a typo in the value of a cluster option. */
export const withOptionTypos = (findings: readonly CheckFinding[]): CheckFinding[] =>
  findings.map((each) => (isRejection(each) && ofClusterOption(each)) || each);

/** The scheduler says that it uses the default, which is not true of a refused change. */
function ofClusterOption(found: CheckFinding): CheckFinding | undefined {
  const { code, word, after } = found;
  const option = CLUSTER_OPTIONS.options.find(({ name }) => name === after?.[0]);
  if (code !== 'setting-ignored' || !option || word === undefined) return undefined;
  const hint = correction(option, word) ?? (option.values && `expected one of ${option.values.join(', ')}`);
  const text = `invalid value '${word}' for cluster option ${option.name}`;
  // Scripts write an empty value to get the default.
  return word === '' ? { ...asWarning(found), text, hint, serious: false } : { ...found, text, hint };
}

/** Leaves out the scheduler's findings that repeat a typo. */
export function withoutEchoes(findings: readonly CheckFinding[]): CheckFinding[] {
  const words = new Set(findings.flatMap(({ code, word }) => (code === 'value-invalid' && word) || []));
  const isEcho = ({ code, level, word = '' }: CheckFinding): boolean =>
    level === 'warning' && SCHEDULER_CODES.includes(code) && words.has(word);
  return findings.filter((each) => !isEcho(each));
}

function checkPair(subject: string, pair: Element): Typo[] {
  const name = pair.get('name');
  const value = pair.get('value');
  const set = pair.parent as Element;
  if (name === undefined || isRefused(pair)) return [];
  if (value === undefined) {
    // The agent's metadata decides for a parameter.
    const near = set.parent?.name === 'node' ? nearest(name, KEYWORDS) : undefined;
    return typo(findingOn(subject, 'value-invalid', `'${name}' has no value`), name, didYouMean(near));
  }
  const options = optionsIn({ set: set.name, owner: set.parent?.name }, name);
  const option = options.find((each) => each.name === name || each.alias === name);
  if (option) {
    const hint = correction(option, value);
    const advice = hint && { hint, replacement: nearestValue(option, value) };
    const found = findingOn(subject, 'value-invalid', `invalid value '${value}' for ${name}`);
    // The cluster reads the integer part of a score.
    const isRead = option.type === 'score' && /^\s*[+-]?\d+\.\d*$/.test(value);
    return typo(isRead ? asWarning(found) : found, value, advice || undefined, name);
  }
  const meant = set.parent?.name === 'node' && nearlyKnown({ set: set.name, owner: 'node' }, name);
  if (meant) {
    const found = findingOn(subject, 'attribute-unknown', `the cluster does not read '${name}'`);
    return typo(found, name, didYouMean(meant));
  }
  // Defaults may have any name, so only a near miss is reported.
  const names = set.parent?.name === 'rsc_defaults' ? options.map((each) => each.name) : [];
  const near = /^master-/.test(name) ? undefined : nearest(name, names);
  return near
    ? [{ ...unknownName(subject, `unknown attribute '${name}'`, name, didYouMean(near)), after: [undefined] }]
    : [];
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
    return typo(asWarning(findingOn(subject, 'value-invalid', `invalid score '${score}'`)), score, hint).map(
      (each) => ({
        ...each,
        isIncomplete: true,
      }),
    );
  }
  if (!['date_expression', 'date_spec', 'duration'].includes(part.name)) return [];
  return part
    .attributes()
    .filter(([name]) => name !== 'id')
    .flatMap(([name, value]) =>
      typo(
        findingOn(subject, 'value-invalid', `invalid value '${value}' for ${name}`),
        value,
        hintFor(name, value),
        name,
      ),
    );
}
