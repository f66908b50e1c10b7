import type { ErrorCode } from '../result/error.js';
import type { Element } from '../xml/element.js';
import type { RuleContext } from './context.js';
import { evaluateDate } from './date.js';
import { statusCode } from './status.js';

export interface LifetimeResult {
  readonly code: ErrorCode;
  /** The explanation, if `code` is an error. */
  readonly reason?: string;
}

/** Whether a rule is in effect, not yet in effect or expired. It must have exactly one supported date expression. */
export function evaluateLifetime(rule: Element, context: RuleContext): LifetimeResult {
  const [expression, ...more] = [...rule.walk()].filter(({ name }) => name === 'date_expression');
  if (!expression) return { code: 'ENOTSUP', reason: 'Rule does not have a date expression' };
  if (more.length > 0) return { code: 'ENOTSUP', reason: 'Rule has more than one date expression' };
  if (!isSupported(expression)) {
    return { code: 'ENOTSUP', reason: 'Rule must either not use date_spec, or use date_spec with years=' };
  }
  return { code: statusCode(evaluateDate(expression, context).status), reason: 'Error parsing rule' };
}

function isSupported(expression: Element): boolean {
  const operation = expression.get('operation');
  if (operation !== 'date_spec') return operation !== undefined;
  return [...expression.elements('date_spec')].some((spec) => spec.has('years'));
}
