/** Commits the edits of several runs of a tool as one change. */
import { EXIT } from '../../cib/result/codes.js';
import type { Session } from '../session.js';
import { type HeldTool, heldTool } from '../tool.js';
import { changeByTool, commitNow } from './edits.js';

/**
 * The runs edit a copy of the configuration, so nothing changes if one of them fails.
 * @param deletes a run that finds nothing to delete fails only if all do
 * @returns whether all succeeded
 * @throws CibError if the commit is refused
 */
export async function changeAllByTool(
  session: Session,
  name: string,
  lines: readonly (readonly string[])[],
  deletes = false,
): Promise<boolean> {
  const [only] = lines;
  if (only && lines.length === 1) return changeByTool(session, name, only);
  const { PreviewClient } = await import('../../lib/clients/cib/preview.js');
  const { replacing } = await import('../../lib/editing/workspace.js');
  const copy = await PreviewClient.of(await session.cib(), session.now);
  const runs: HeldTool[] = [];
  for (const args of lines) {
    const run = await heldTool(session, name, args, { cib: async () => copy });
    const isAbsent = deletes && !run.ok && session.change.toolStatus === EXIT.NOSUCH.number;
    if (isAbsent && (runs.length > 0 || args !== lines.at(-1))) continue;
    if (!run.ok) {
      run.show();
      return false;
    }
    runs.push(run);
  }
  await commitNow(session, replacing(copy.base, copy.cib));
  // A document would repeat each new value, which may be a password.
  const elements = session.answer?.elements;
  for (const run of runs) run.show();
  if (session.answer && elements) session.answer.elements = elements;
  return true;
}
