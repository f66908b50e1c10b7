import { CibError } from '../../cib/result/error.js';
import type { Word } from '../grammar/words.js';
import type { Command, Level } from '../level.js';
import { COMMON, UP } from '../levels/common.js';
import { isReadOnly } from '../target.js';
import type { Previews } from './previews.js';

export const isNavigation = (command: Command): boolean => [...COMMON, UP].some(({ run }) => run === command.run);

/** Whether all that a command changes is a CIB, and it does so through the session. */
export const canPreview = (command: Command, level: Level): boolean =>
  !isNavigation(command) && (command.previews ?? level.previews === true);

/**
 * Let a command start in a dry run.
 * @param words its name and arguments
 * @throws CibError unless it can be previewed, or changes nothing
 */
export function admit(previews: Previews, command: Command, level: Level, words: readonly Word[]): void {
  previews.isReading = isReadOnly({ levels: [], command, words });
  if (previews.isReading || isNavigation(command)) return;
  if (canPreview(command, level)) {
    previews.hasRun ||= command.name !== 'use';
    return;
  }
  const hint = hasOwnDryRun(command) ? `; \`crm ${level.name} ${command.name} --dry-run\` shows its steps` : '';
  throw new CibError(
    'ENOTSUP',
    `cannot be previewed, because it does more than change the CIB${hint}; nothing was run`,
  );
}

const hasOwnDryRun = ({ grammar: { usage, options = {} } }: Command): boolean =>
  usage.includes('--dry-run') || Object.values(options).some(({ flags }) => flags.includes('--dry-run'));
