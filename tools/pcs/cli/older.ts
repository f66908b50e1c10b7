import type { PcsCommand } from './command.js';

/** A command by a name that older guides have for it: it works, and says what it is called today. */
export const formerly = (today: string, command: PcsCommand): PcsCommand => ({
  ...command,
  hidden: true,
  run(words, context) {
    context.reports.deprecation(`This command has been replaced by 'pcs ${today}'.`);
    return command.run(words, context);
  },
});
