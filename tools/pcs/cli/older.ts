import { CibError } from '../../../cib/result/error.js';
import { isGeneratedCloneId } from '../../../cib/view/view.js';
import type { Reports } from '../output/reports.js';
import type { PcsCommand } from './command.js';
import type { PcsContext } from './context.js';

/** A hidden, deprecated alias that prints the command's current name. */
export const deprecatedAlias = (currentName: string, command: PcsCommand): PcsCommand => ({
  ...command,
  hidden: true,
  run(words, context) {
    context.reports.deprecation(`This command has been replaced by 'pcs ${currentName}'.`);
    return command.run(words, context);
  },
});

/** Salt searches their output for `(id:NAME)`. */
const withOlderId = (line: string): string =>
  line.replace(/ \(id: (\S+)\)$/, ' (id:$1)').replace(/^( *Set Constraint: (\S+))$/, '$1 (id:$2)');

/** The commands that listed constraints before `config`. */
export function olderListings(currentName: string, command: PcsCommand): Record<'show' | 'list', PcsCommand> {
  const alias = deprecatedAlias(currentName, {
    ...command,
    async run(words, context) {
      const answer = await command.run(words, context);
      return answer ? { ...answer, text: () => answer.text().map(withOlderId) } : undefined;
    },
  });
  return { show: alias, list: alias };
}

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

const REFERS_TO_IDS = /^(?:resource|constraint|tag|acl|status resources|status query)\b/;
/** Commands in which any argument may be a new id. */
const CREATES_IDS = /^resource (?:create|clone|promotable|bundle|group)\b/;
/** Commands whose first argument is a new id. */
const STARTS_WITH_NEW_ID = /^(?:tag create|constraint location add)$/;

/** Replace `ID-master` or `ID-clone` in the arguments with the clone's actual id. */
export async function withActualIds(
  path: readonly string[],
  words: readonly string[],
  context: PcsContext,
): Promise<readonly string[]> {
  const command = path.join(' ');
  if (!REFERS_TO_IDS.test(command) || CREATES_IDS.test(command) || !words.some(isGeneratedCloneId)) return words;
  if (context.isFileMissing) return words;
  try {
    const configuration = await context.workspace();
    return words.map((word, at) => {
      if ((at === 0 && STARTS_WITH_NEW_ID.test(command)) || (path[0] === 'acl' && words[at - 1] !== 'id')) return word;
      const name = word.replace(/^resource%/, '');
      const id = configuration.actualId(name);
      if (id !== name) context.reports.warning(`There is no '${name}'; using the promotable clone '${id}'`);
      return word.slice(0, word.length - name.length) + id;
    });
  } catch (error) {
    // The command reports an unreadable CIB itself.
    if (error instanceof CibError) return words;
    throw error;
  }
}
