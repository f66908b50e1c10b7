import { entriesIn, type ValuePlace } from '../../lib/editing/objects.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import { resolvePath } from '../levels/configure/paths/resolve.js';
import { masked, pathOf } from '../levels/configure/paths/text.js';
import { secretNames } from '../levels/secrets.js';
import type { Session } from '../session.js';

/**
 * The value that `set` would replace.
 * @throws CibError if `set` would not accept the path
 */
export async function valueAt(session: Session, workspace: Workspace, path: string): Promise<string | undefined> {
  const commandFor = (place: ValuePlace): string => pathOf(workspace, place);
  const place = await resolvePath({ session, workspace, commandFor }, path);
  const stored = entriesIn(place.scope).find(({ name }) => name === place.name);
  return stored && masked(place, stored.value, await secretNames(session));
}
