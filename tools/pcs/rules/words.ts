import type { PcsContext } from '../cli/context.js';

/** Join a rule that was given as several arguments. */
export function ruleIn(words: readonly string[], context: PcsContext): string {
  if (words.length > 1) {
    context.reports.deprecation(
      'Specifying a rule as multiple arguments is deprecated and might be removed in a future release, specify the rule as a single string instead',
    );
  }
  return words.join(' ');
}
