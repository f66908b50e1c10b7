import type { Word } from './grammar/words.js';
import type { Command } from './level.js';
import type { Session } from './session.js';

const EDITING_WORDS = new Set(['set', 'delete', 'edit']);

/**
 * Mark the active shadow copy as edited if the command is an edit, even one that fails.
 * @param command undefined for a mistyped one
 * @param words its name and arguments
 */
export async function noteEditAttempt(
  { env, level, previews }: Session,
  command?: Command,
  words: readonly Word[] = [],
): Promise<void> {
  if (!env['CIB_shadow'] || !level.edits || previews) return;
  const args = words.slice(1).map(({ text }) => text);
  if (isEditAttempt(command, args)) (await import('../lib/clients/cib/shadow.js')).markEditAttempt(env);
}

/** Whether a command attempts an edit. Applies only to levels with `edits` set. */
export const isEditAttempt = (command: Command | undefined, args: readonly string[]): boolean =>
  command?.edits?.(args) ?? (!command?.output || args.some((word) => EDITING_WORDS.has(word)));
