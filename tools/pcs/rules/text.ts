import type { Element } from '../../../cib/xml/element.js';
import { inQuotes, pairText, sortedPairs } from '../output/text.js';

/** The element names that can occur in a rule. */
export const PARTS = ['rule', 'expression', 'date_expression', 'op_expression', 'rsc_expression'] as const;
export type Part = (typeof PARTS)[number];

const isPart = ({ name }: Element): boolean => (PARTS as readonly string[]).includes(name);
export const partsOf = (rule: Element): Element[] => rule.elements().filter(isPart);

/** The attributes other than `id`. */
export const optionsOf = (element: Element): [name: string, value: string][] =>
  element.attributes().filter(([name]) => name !== 'id');

const listedOptions = (element: Element): string => sortedPairs(optionsOf(element)).map(pairText).join(' ');

/** Remove the whitespace from a date, so that it is a single word. */
const compactDate = (text: string): string => text.replace(/\s*([TZ:.+-])\s*/g, '$1').replace(/\s+/, 'T');

/**
 * A rule or expression in pcs's syntax.
 * @param normalized give equivalent rules the same text
 */
export function ruleText(part: Element, normalized = false): string {
  return TEXTS[part.name as Part](part, normalized);
}

const TEXTS: Readonly<Record<Part, (part: Element, normalized: boolean) => string>> = {
  rule(rule, normalized) {
    const texts = partsOf(rule).map((part) => {
      const text = ruleText(part, normalized);
      return part.name === 'rule' ? `(${text})` : text;
    });
    return (normalized ? texts.sort() : texts).join(` ${rule.get('boolean-op') ?? 'and'} `);
  },
  expression(part, normalized) {
    const attribute = part.get('attribute') ?? '';
    const operation = part.get('operation') ?? '';
    const value = part.get('value');
    if (value === undefined) return `${operation} ${attribute}`;
    const type = part.get('type') ?? (normalized ? 'string' : undefined);
    return [attribute, operation, ...(type === undefined ? [] : [type]), inQuotes(value, / /)].join(' ');
  },
  date_expression(part) {
    const operation = part.get('operation') ?? '';
    const [start, end] = [part.get('start'), part.get('end')].map((text) =>
      text === undefined ? [] : [compactDate(text)],
    );
    const spec = part.child('date_spec');
    if (operation === 'date_spec') return ['date-spec', ...(spec ? [listedOptions(spec)] : [])].join(' ');
    if (operation !== 'in_range') return ['date', operation, ...(start ?? []), ...(end ?? [])].join(' ');
    const duration = part.child('duration');
    const length = duration ? ['duration', listedOptions(duration)] : [];
    return ['date', 'in_range', ...(start ?? []), 'to', ...(end ?? []), ...length].join(' ');
  },
  op_expression(part) {
    const interval = part.get('interval');
    return `op ${part.get('name') ?? ''}${interval === undefined ? '' : ` interval=${interval}`}`;
  },
  rsc_expression: (part) => `resource ${['class', 'provider', 'type'].map((name) => part.get(name) ?? '').join(':')}`,
};
