import { QUOTED_LINES, type Quote } from '../live/quote.js';
import { actionName, failureText } from './causes/trace.js';
import { type Fact, ofKind } from './evidence.js';
import type { FailureOutput, Interruption } from './incident.js';

const MAX_OUTPUTS = 3;

/** The distinct outputs of the failures that an interruption names, oldest first. */
export function outputsOf(
  { cause, otherCauses, chain, end }: Interruption,
  facts: readonly Fact[],
  quote: Quote,
): FailureOutput[] {
  const named = new Set([cause.text, ...otherCauses.map(({ text }) => text), ...chain]);
  const from = Date.parse(cause.time);
  const until = end === undefined ? Infinity : Date.parse(end);
  const found = new Map<string, FailureOutput>();
  for (const failure of ofKind(facts, 'action')) {
    const { resource, target: node, output, at } = failure;
    if (!output || at < from || at > until || !named.has(failureText(failure))) continue;
    const lines = quote(output, QUOTED_LINES);
    const key = [resource, ...lines].join('\n');
    if (lines.some((line) => line !== failure.reason) && !found.has(key))
      found.set(key, { resource, operation: actionName(failure), node, lines });
    if (found.size === MAX_OUTPUTS) break;
  }
  return [...found.values()];
}
