/** Gives the errors in files the finding codes that `check` has for them. */
import { CibError, errorsIn } from '../../cib/result/error.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import type { Session } from '../session.js';
import { diagnosticOf } from './diagnostic.js';
import { Entries, type Source } from './entries.js';

/** Adds them to the line's JSON document, if it has one. */
export async function recordFindings(
  session: Session,
  workspace: Workspace,
  sources: readonly Source[],
  error: unknown,
): Promise<void> {
  if (!session.answer || !(error instanceof CibError)) return;
  const entries = new Entries(sources, await session.parseContextOf(workspace));
  session.answer.errorFindings = errorsIn(error)
    .filter(({ place }) => place.file !== undefined)
    .map((each) => ({
      level: 'error',
      text: each.located,
      code: diagnosticOf(each, entries).code,
      object: each.place.object,
    }));
}
