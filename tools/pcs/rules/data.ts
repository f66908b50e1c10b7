import type { RuleContext } from '../../../cib/rules/context.js';
import { evaluateLifetime } from '../../../cib/rules/lifetime.js';
import { localTime } from '../../../cib/time/local.js';
import type { Element } from '../../../cib/xml/element.js';
import type { PcsContext } from '../cli/context.js';
import { indented, pairText, sortedPairs } from '../output/text.js';
import { setting } from '../system/settings.js';
import { optionsOf, partsOf, ruleText } from './text.js';

export type InEffect = 'IN_EFFECT' | 'NOT_YET_IN_EFFECT' | 'EXPIRED' | 'UNKNOWN';

/** Evaluates whether a rule is in effect. */
export type RuleEvaluator = (rule: Element) => InEffect;

/** For output that does not show expiry. */
export const skipEvaluation: RuleEvaluator = () => 'UNKNOWN';

const LIFETIMES: Readonly<Record<string, InEffect>> = {
  ok: 'IN_EFFECT',
  within_range: 'IN_EFFECT',
  after_range: 'EXPIRED',
  before_range: 'NOT_YET_IN_EFFECT',
};

/** Evaluates rules at the current time. Warns if the settings disable crm_rule. */
export function ruleEvaluator({ world, env, reports }: PcsContext): RuleEvaluator {
  if (setting(env, 'crm_rule_exec') === '') {
    reports.warning(
      'crm_rule is not available, therefore expired parts of configuration may not be detected. Consider upgrading pacemaker.',
    );
    return skipEvaluation;
  }
  const context: RuleContext = { now: localTime(world.now()) };
  return (rule) => LIFETIMES[evaluateLifetime(rule, context).code] ?? 'UNKNOWN';
}

interface DateData {
  readonly id: string;
  readonly options: Readonly<Record<string, string>>;
}

/** A rule or expression as in the JSON output. */
export interface RuleData {
  readonly id: string;
  readonly type: string;
  readonly in_effect: InEffect;
  readonly options: Readonly<Record<string, string>>;
  readonly date_spec: DateData | null;
  readonly duration: DateData | null;
  readonly expressions: readonly RuleData[];
  readonly as_string: string;
}

const dateData = (element: Element | undefined): DateData | null =>
  element ? { id: element.id ?? '', options: Object.fromEntries(optionsOf(element)) } : null;

export function ruleData(part: Element, evaluate: RuleEvaluator): RuleData {
  const isRule = part.name === 'rule';
  return {
    id: part.id ?? '',
    type: part.name.toUpperCase(),
    in_effect: isRule ? evaluate(part) : 'UNKNOWN',
    options: Object.fromEntries(optionsOf(part)),
    date_spec: dateData(part.child('date_spec')),
    duration: dateData(part.child('duration')),
    expressions: isRule ? partsOf(part).map((inner) => ruleData(inner, evaluate)) : [],
    as_string: ruleText(part),
  };
}

const LABELS: Readonly<Record<InEffect, string>> = {
  IN_EFFECT: '',
  UNKNOWN: '',
  EXPIRED: ' (expired)',
  NOT_YET_IN_EFFECT: ' (not yet in effect)',
};

/** The heading suffix for a rule that is expired or not yet in effect. */
export const effectLabel = (rule: RuleData | null | undefined): string => (rule ? LABELS[rule.in_effect] : '');

/** @param ids whether ids are shown */
export function ruleLines(rule: RuleData, ids: boolean): string[] {
  const { type, options, date_spec, duration } = rule;
  const idOf = (item: DateData | RuleData): string[] => (ids ? [`(id: ${item.id})`] : []);
  const optionTexts = (item: DateData | RuleData): string[] => sortedPairs(Object.entries(item.options)).map(pairText);
  const nestedLine = (title: string, item: DateData): string[] =>
    indented([[title, ...optionTexts(item), ...idOf(item)].join(' ')]);
  if (type === 'RULE') {
    const heading = [`Rule${effectLabel(rule)}:`, ...optionTexts(rule), ...idOf(rule)].join(' ');
    return [heading, ...indented(rule.expressions.flatMap((part) => ruleLines(part, ids)))];
  }
  if (type === 'DATE_EXPRESSION' && options.operation === 'date_spec') {
    const spec = date_spec ? nestedLine('Date Spec:', date_spec) : indented(['Date Spec:']);
    return [['Expression:', ...idOf(rule)].join(' '), ...spec];
  }
  if (type === 'DATE_EXPRESSION' && options.operation === 'in_range' && duration) {
    const start = options.start === undefined ? [] : [options.start];
    const heading = ['Expression:', 'date', 'in_range', ...start, 'to', 'duration', ...idOf(rule)].join(' ');
    return [heading, ...nestedLine('Duration:', duration)];
  }
  return [['Expression:', rule.as_string, ...idOf(rule)].join(' ')];
}
