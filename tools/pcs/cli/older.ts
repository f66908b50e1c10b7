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
