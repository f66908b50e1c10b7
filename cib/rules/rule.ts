import { CibError } from '../result/error.js';
import { earliest } from '../time/arithmetic.js';
import type { DateTime } from '../time/date.js';
import type { Element } from '../xml/element.js';
import { evaluateOperation, evaluateResource } from './agent.js';
import { evaluateAttribute } from './attribute.js';
import type { RuleContext } from './context.js';
import { evaluateDate } from './date.js';
import { resolveReference } from './reference.js';
import { type Evaluation, fault, passes } from './status.js';

/** The recursion state of a rule evaluation. */
interface Recursion {
  /** The enclosing rules. */
  readonly within: readonly Element[];
  /** Shared by the whole evaluation. */
  readonly count: { rules: number };
}

const initialState = (): Recursion => ({ within: [], count: { rules: 0 } });

/** The limit for one evaluation. Forty rules that each refer twice to the next would take the scheduler days. */
const MAX_RULES = 1000;

/**
 * Evaluates a `<rule>` or a reference to one. Conditions short-circuit in order, and `nextChange` is the earliest among
 * those evaluated. An invalid condition counts as not satisfied; an invalid rule gives an error status.
 */
export function evaluateRule(element: Element, context: RuleContext, { within, count } = initialState()): Evaluation {
  const rule = resolveReference(element, context);
  if (!rule) return { status: new CibError('unpack_error') };
  const { id } = rule;
  if (!id) return invalid(context, 'Treating rule without id as not passing');
  const given = rule.get('boolean-op');
  const operator = given?.toLowerCase() ?? 'and';
  if (operator !== 'and' && operator !== 'or') {
    return invalid(context, `Treating rule ${id} as not passing because '${given}' is not a valid boolean-op`);
  }

  if (within.includes(rule)) return invalid(context, `Treating rule ${id} as not passing because it refers to itself`);
  if (++count.rules > MAX_RULES) {
    return invalid(context, `Treating rule ${id} as not passing because it is one of more than ${MAX_RULES}`);
  }
  const recursion = { within: [...within, rule], count };
  let nextChange: DateTime | undefined;
  let empty = true;
  for (const condition of rule.elements()) {
    empty = false;
    const result = evaluateCondition(condition, context, recursion);
    nextChange = earliest(nextChange, result.nextChange);
    const passed = passes(result.status);
    if (passed && operator === 'or') return { status: 'satisfied', nextChange };
    if (!passed && operator === 'and') return { status: 'unsatisfied', nextChange };
  }
  if (empty) {
    const message = `Ignoring rule ${id} because it contains no conditions`;
    context.report?.({ level: 'warning', source: 'pcmk_evaluate_rule', message });
  }
  return { status: empty || operator === 'and' ? 'satisfied' : 'unsatisfied', nextChange };
}

/** Evaluates one condition of a rule: an expression or a nested rule. */
export function evaluateCondition(condition: Element, context: RuleContext, recursion = initialState()): Evaluation {
  switch (condition.name) {
    case 'rule':
      return evaluateRule(condition, context, recursion);
    case 'expression':
      return { status: evaluateAttribute(condition, context) };
    case 'date_expression': {
      const { status, nextChange } = evaluateDate(condition, context);
      return { status: status === 'in effect' ? 'satisfied' : status, nextChange };
    }
    case 'rsc_expression':
      return { status: evaluateResource(condition, context) };
    case 'op_expression':
      return { status: evaluateOperation(condition, context) };
    default: {
      const id = condition.id ?? 'without ID';
      const message = `Treating rule condition ${id} as not passing because ${condition.name} is not a valid condition type`;
      return { status: fault(context, 'pcmk__evaluate_condition', message) };
    }
  }
}

function invalid(context: RuleContext, message: string): Evaluation {
  return { status: fault(context, 'pcmk_evaluate_rule', message) };
}
