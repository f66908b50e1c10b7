/** The commands that listed constraints before `config`. */
import type { PcsCommand } from '../cli/command.js';
import { deprecatedAlias } from '../cli/older.js';

/** Salt searches their output for `(id:NAME)`. */
const withOlderId = (line: string): string =>
  line.replace(/ \(id: (\S+)\)$/, ' (id:$1)').replace(/^( *Set Constraint: (\S+))$/, '$1 (id:$2)');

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
