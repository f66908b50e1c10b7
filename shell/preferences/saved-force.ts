import type { Session } from '../session.js';
import type { Preferences } from './preferences.js';

const warned = new WeakSet<Preferences>();

/**
 * Warn once, before the first command that `force` in crm.conf can affect. crmsh up to 5.0 saves it there when a
 * command with `-F` saves any option, so the user may not know of it.
 */
export async function warnOfSavedForce(session: Session): Promise<void> {
  const preferences = await session.preferences();
  if (warned.has(preferences) || !preferences.isSaved('core.force') || !preferences.isOn('core.force')) return;
  if (session.level.name === 'options') return;
  warned.add(preferences);
  session.say(
    'warning',
    'core.force is set in crm.conf, so safety checks are overridden; turn it off with `crm options set core.force no`',
  );
}
