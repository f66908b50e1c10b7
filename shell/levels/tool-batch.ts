/** Commits the edits of several runs of a tool as one change. */
import type { Session } from '../session.js';
import { type HeldTool, heldTool } from '../tool.js';
import { changeByTool, commitNow } from './edits.js';

/**
 * The runs edit a copy of the configuration, so nothing changes if one of them fails.
 * @returns whether all succeeded @throws CibError if the commit is refused
 */
export async function changeAllByTool(
  session: Session,
  name: string,
  lines: readonly (readonly string[])[],
): Promise<boolean> {
  const [only] = lines;
  if (only && lines.length === 1) return changeByTool(session, name, only);
  const { PreviewClient } = await import('../../lib/clients/cib/preview.js');
  const { replacing } = await import('../../lib/editing/workspace.js');
  const copy = await PreviewClient.of(await session.cib(), session.now);
  const runs: HeldTool[] = [];
  for (const args of lines) {
    const run = await heldTool(session, name, args, { cib: async () => copy });
    if (!run.ok) {
      run.show();
      return false;
    }
    runs.push(run);
  }
  await commitNow(session, replacing(copy.base, copy.cib));
  for (const run of runs) run.show();
  return true;
}
