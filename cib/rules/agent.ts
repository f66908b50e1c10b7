import { tryInterval } from '../time/interval.js';
import type { Element } from '../xml/element.js';
import type { AgentName, RuleContext } from './context.js';
import { fault, type RuleStatus } from './status.js';

/** Standard, provider and type of an agent, as rules compare them. */
export function agentOf(xml: Element): AgentName {
  const agent: { class?: string; provider?: string; type?: string } = {};
  for (const part of ['class', 'provider', 'type'] as const) {
    const value = xml.get(part);
    if (value !== undefined) agent[part] = value;
  }
  return agent;
}

/** An `<rsc_expression>`: compares the agent's class, provider and type. An omitted attribute matches any value. */
export function evaluateResource(expression: Element, context: RuleContext): RuleStatus {
  if (!expression.id) {
    return fault(context, 'pcmk__evaluate_rsc_expression', 'Treating rsc_expression without id as not passing');
  }
  for (const part of ['class', 'provider', 'type'] as const) {
    const wanted = expression.get(part);
    if (wanted !== undefined && wanted !== context.agent?.[part]) return 'unsatisfied';
  }
  return 'satisfied';
}

/** An `<op_expression>`: name of the operation and, if given, its interval. */
export function evaluateOperation(expression: Element, context: RuleContext): RuleStatus {
  const source = 'pcmk__evaluate_op_expression';
  const { id } = expression;
  if (!id) return fault(context, source, 'Treating op_expression without id as not passing');
  const name = expression.get('name');
  if (name === undefined) {
    return fault(context, source, `Treating op_expression ${id} as not passing because it has no name`);
  }
  const interval = expression.get('interval');
  const milliseconds = interval === undefined ? 0 : tryInterval(interval, context.report);
  if (milliseconds === undefined) {
    const message = `Treating op_expression ${id} as not passing because '${interval}' is not a valid interval`;
    return fault(context, source, message);
  }
  if (name !== context.operation?.name) return 'unsatisfied';
  return interval === undefined || milliseconds === context.operation.intervalMs ? 'satisfied' : 'unsatisfied';
}
