/** The result of a dry run: what its commands did to the copies, and what the cluster would do about it. */

import { isSameConfiguration } from '../../cib/merge/configuration.js';
import { liveSource } from '../../lib/clients/cib/client.js';
import type { PreviewClient } from '../../lib/clients/cib/preview.js';
import { errorOf, type Plan, Transaction } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { impactOfCopy } from '../levels/cib/present.js';
import { describeEdits } from '../levels/plans.js';
import { exposureFinder, warnIfRestricted } from '../levels/schedule.js';
import { secretNames } from '../levels/secrets.js';
import { objectionTo } from '../outcome/safeguards.js';
import { identified } from '../plan/identity.js';
import { PREVIEW, type Preview } from '../plan/preview.js';
import { type LineResult, show } from '../run.js';
import type { Session } from '../session.js';
import { statusChanges } from './status-changes.js';

/** The epoch can change alone, and a change of the schema alone keeps it. */
const isChanged = ({ base, cib, erased }: PreviewClient): boolean =>
  erased.length > 0 ||
  base.get('epoch') !== cib.get('epoch') ||
  !isSameConfiguration(base, cib) ||
  statusChanges(base, cib).length > 0;

/** @param result of the commands @returns the same, or a failure if the original CIB would refuse the change */
export async function reportDryRun(session: Session, result: LineResult): Promise<LineResult> {
  const { previews } = session;
  if (!previews?.hasRun) return result;
  previews.hasRun = false;
  const isScript = session.line > 0;
  session.messages.line = 0;
  if (session.answer) session.answer.ran = true;
  const changed = [...previews.copies].filter(([, copy]) => isChanged(copy));
  if (changed.length === 0 && !result.ok) {
    session.messages.releaseWarnings();
    return result;
  }
  // If a copy was edited and then committed, the cluster's changes say it all.
  const [shadow = '', copy] = changed.find(([name]) => name === '') ?? changed[0] ?? [];
  const plan = copy && (await planOfCopy(session, copy, shadow));
  const { diff, impact, warnings = [], refusal } = plan ?? {};
  for (const text of warnings) session.say('warning', text);
  const isSum = isScript && copy !== undefined && copy.writes > 1;
  if (isSum && liveSource(copy)) {
    const risk = 'the cluster acts on each, and may interrupt more';
    session.say('warning', `the script commits ${copy.writes} times, but the plan is for their sum: ${risk}`);
  }
  const preview = { changes: [], ...diff, ...(impact && { impact }) };
  // --if-plan admits one commit.
  await show(session, PREVIEW, { value: isSum ? preview : identified(preview) });
  const problem = refusal ? errorOf(refusal) : await objectionTo(session, preview);
  session.answer?.failWith(problem);
  if (problem) session.say('error', `the change would be refused: ${problem.message}`);
  session.narrate('Dry run: nothing was changed.\n');
  return problem ? { ...result, ok: false, status: 1 } : result;
}

export async function planOfCopy(session: Session, copy: PreviewClient, shadow: string): Promise<Plan<Preview>> {
  await warnIfRestricted(session, copy);
  const impactOf = shadow === '' ? undefined : (edits: Edits) => impactOfCopy(session, edits, shadow);
  const settings = { now: session.now, findExposures: exposureFinder(session), impactOf };
  return Transaction.planPreview(copy, settings, async (edits) => {
    const status = statusChanges(edits.base, edits.cib, await secretNames(session));
    return {
      ...(await describeEdits(session, edits)),
      ...(status.length > 0 && { status }),
      ...(shadow !== '' && { shadow }),
    };
  });
}
