/** Attribute sets and rules for `--output-format=cmd`. Unsupported settings are omitted with a warning. */

import { parseScore } from '../../../cib/number/score.js';
import { Reports } from '../output/reports.js';
import { listed, plural } from '../output/text.js';
import { checkRule, type ExpressionKind } from '../rules/check.js';
import type { RuleData } from '../rules/data.js';
import { parseRule } from '../rules/parse.js';
import { isInteger } from '../validation/values.js';
import type { SetData } from './nvset-text.js';

export function warnOmitted(reports: Reports, subject: string): void {
  reports.warning(`Omitting ${subject}: pcs has no command to create it`);
}

/** The pairs of a set, without references to other sets and pairs. */
export function ownPairs({ id, options, nvpairs }: SetData, reports: Reports): [string, string][] {
  if (options['id-ref']) warnOmitted(reports, `the reference to set '${options['id-ref']}'`);
  // References have no id. Neither does the implicit `promotable` pair of a legacy master, but it has a value.
  const own = nvpairs.filter((pair) => pair.id !== '' || pair.value !== '');
  if (own.length < nvpairs.length) warnOmitted(reports, `a reference to another attribute in set '${id}'`);
  const values = new Map<string, string>();
  for (const { name, value } of own) {
    if (value === '') warnOmitted(reports, `the empty value of ${name} in set '${id}'`);
    // The first pair with a name counts.
    else if (!values.has(name)) values.set(name, value);
  }
  return [...values];
}

/**
 * The effective values, merged into one set: the highest score wins, then the last set. Sets with a rule are omitted.
 * @param firstId the id of the set that takes precedence over all others
 */
export function exportedValues(sets: readonly SetData[], reports: Reports, firstId?: string): [string, string][] {
  const rank = ({ id, options }: SetData): number =>
    id === firstId ? Number.MAX_SAFE_INTEGER : (parseScore(options['score'] ?? '0') ?? 0);
  const winners = new Map<string, { readonly set: SetData; readonly value: string }>();
  for (const set of sets.toSorted((a, b) => rank(b) - rank(a))) {
    if (set.rule) warnOmitted(reports, `set '${set.id}', which has a rule`);
    for (const [name, value] of set.rule ? [] : ownPairs(set, reports)) {
      const previous = winners.get(name)?.set;
      if (!previous || (previous !== set && rank(previous) === rank(set))) winners.set(name, { set, value });
    }
  }
  return [...winners].map(([name, { value }]) => [name, value]);
}

/** `exportedValues` for utilization, which pcs accepts only as integers. */
export function exportedUtilization(sets: readonly SetData[], reports: Reports): [string, string][] {
  return withoutRefusedValues(sets, reports, (_, value) =>
    isInteger(value) ? undefined : ', which is not an integer',
  );
}

/**
 * `exportedValues`, without those that pcs refuses even with --force.
 * @param refusal returns the end of the warning's subject, or undefined for a value that pcs accepts
 */
export function withoutRefusedValues(
  sets: readonly SetData[],
  reports: Reports,
  refusal: (name: string, value: string) => string | undefined,
): [string, string][] {
  return exportedValues(sets, reports).filter(([name, value]) => {
    const reason = refusal(name, value);
    if (reason === undefined) return true;
    const holders = sets.filter(({ id, nvpairs }) => id !== '' && nvpairs.some((pair) => pair.name === name));
    const place =
      holders.length === 0 ? '' : ` in ${plural(holders.length, 'set')} ${listed(holders.map(({ id }) => id))}`;
    warnOmitted(reports, `the value of ${name}${place}${reason}`);
    return false;
  });
}

/**
 * Whether pcs accepts the rule's text.
 * @param allowed the expression types that the command takes
 */
export function isExportable(rule: RuleData, allowed: readonly ExpressionKind[]): boolean {
  const reports = new Reports(false, () => {});
  const parsed = hasSyntax(rule) ? parseRule(rule.as_string, reports) : undefined;
  if (parsed) checkRule(reports, parsed, allowed);
  return parsed !== undefined && !reports.failed;
}

/** pcs's rule syntax has no references, no `value-source` and no quoting. */
const hasSyntax = ({ options, expressions }: RuleData): boolean =>
  options['id-ref'] === undefined &&
  (options['value-source'] ?? 'literal') === 'literal' &&
  [options['attribute'], options['value']].every((word) => word === undefined || /^[^\s()]+$/.test(word)) &&
  expressions.every(hasSyntax);
