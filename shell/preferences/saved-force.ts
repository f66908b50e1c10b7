import type { Word } from '../grammar/words.js';
import type { Command } from '../level.js';
import type { Session } from '../session.js';
import { isReadOnly } from '../target.js';
import type { Preferences } from './preferences.js';

const warned = new WeakSet<Preferences>();
const UNAFFECTED_COMMANDS = ['help', 'ls', 'cd'];

/**
 * Warn once, before the first command that `force` in crm.conf can affect. crmsh up to 5.0 saves it there when a
 * command with `-F` saves any option, so the user may not know of it.
 */
export async function warnOfSavedForce(session: Session, command: Command, words: readonly Word[]): Promise<void> {
  const preferences = await session.preferences();
  if (warned.has(preferences) || !preferences.isSaved('core.force') || !preferences.isOn('core.force')) return;
  const isUnaffected = session.level.name === 'options' || UNAFFECTED_COMMANDS.includes(command.name);
  if (isUnaffected || isReadOnly({ levels: [], command, words })) return;
  warned.add(preferences);
  session.say(
    'warning',
    'core.force is set in crm.conf, so safety checks are overridden; turn it off with `crm options set core.force no`',
  );
}
