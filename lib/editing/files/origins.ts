/** The origins of a change say what has written it: a command, a file or an undo. See docs/design/merge.md. */

import type { ChangeOrigin, Note } from '../../../cib/operations/request.js';
import type { JournalEntry } from '../../clients/cib/client.js';
import { rolledBackBy } from '../../clients/cib/trial.js';
import { noteFor, originInNote } from './origin-note.js';

export const COMMAND: ChangeOrigin = { kind: 'command' };

/** A request's note becomes part of its entry in the journal. */
export const withOrigins = (note: Note | undefined, origins: readonly ChangeOrigin[]): Note => ({
  ...note,
  origins,
  shadow: note?.shadow ?? noteFor(origins),
});

export const noteOf = (origin: ChangeOrigin): Note => withOrigins(undefined, [origin]);

/** An entry lacks them if a plain command, a rollback or release 0.10.0 has written it. */
export function originsOf(entry: JournalEntry): readonly ChangeOrigin[] {
  if (entry.origins) return entry.origins;
  const revision = rolledBackBy(entry);
  if (revision !== undefined) return [{ kind: 'undo', revision }];
  return [originInNote(entry.shadow ?? '') ?? COMMAND];
}
