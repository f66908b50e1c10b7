/** A single command as a dry run, because its line has `--dry-run`. */
import { goUp } from '../navigate.js';
import type { LineResult } from '../run.js';
import type { Session } from '../session.js';
import { reportDryRun } from './report.js';

/** Run a command in a session of its own, with a copy of the staged edits. */
export async function dryRunOf(session: Session, run: (other: Session) => Promise<LineResult>): Promise<LineResult> {
  const other = session.fork({ dryRun: true });
  const { stack, answer, line, openWorkspace: staged } = session;
  Object.assign(other.messages, { answer, line });
  other.stack.push(...stack.slice(1));
  try {
    if (staged?.isChanged) {
      const { base, cib, changed, renames } = staged;
      await other.resume({ base, cib: cib.clone(), changed: [...changed], renames });
    }
    const result = await run(other);
    let { ok } = result;
    if (other.command === 'configure.commit' && staged?.isChanged) session.commitWithheld = 'was a dry run';
    // Leaving `configure` commits the edits to the copy.
    while (ok && other.stack.length > 1) ok = await goUp(other, true);
    return await reportDryRun(other, { ok, status: result.ok ? Number(!ok) : result.status });
  } finally {
    await other.close();
  }
}
