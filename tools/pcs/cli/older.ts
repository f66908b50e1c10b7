import type { Reports } from '../output/reports.js';
import type { PcsCommand } from './command.js';

/** A hidden, deprecated alias that prints the command's current name. */
export const deprecatedAlias = (currentName: string, command: PcsCommand): PcsCommand => ({
  ...command,
  hidden: true,
  run(words, context) {
    context.reports.deprecation(`This command has been replaced by 'pcs ${currentName}'.`);
    return command.run(words, context);
  },
});

/**
 * The notice for a fence device in a resource command, or the reverse.
 * @param instead the command to suggest
 */
export function warnOfKind(reports: Reports, kind: 'resources' | 'stonith resources', instead?: string): void {
  const hint = instead === undefined ? '' : ` Use '${instead}' instead.`;
  reports.deprecation(`Using this command for ${kind} is deprecated.${hint}`);
}

/** The notice for translated arguments. It names only the words that differ, because others may hold passwords. */
export function warnOfOlderWords(
  reports: Pick<Reports, 'deprecation'>,
  typed: readonly string[],
  current: readonly string[],
): void {
  const removed = without(typed, current).join(' ');
  const added = without(current, typed).join(' ');
  const change =
    removed === ''
      ? `adding '${added}'`
      : added === ''
        ? `ignoring '${removed}'`
        : `replacing '${removed}' with '${added}'`;
  reports.deprecation(`Older syntax: ${change}`);
}

/** Remove one occurrence for each of `others`. */
function without(words: readonly string[], others: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const word of others) counts.set(word, (counts.get(word) ?? 0) + 1);
  return words.filter((word) => {
    const count = counts.get(word) ?? 0;
    counts.set(word, count - 1);
    return count <= 0;
  });
}
