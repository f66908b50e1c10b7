/** The result of a dry run: what its commands did to the copies, and what the cluster would do about it. */

import { isSameConfiguration } from '../../cib/merge/configuration.js';
import type { PreviewClient } from '../../lib/clients/cib/preview.js';
import { emptyPlan, errorOf, type Plan, planOfPreview, statusChanges } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { impactOfCopy } from '../levels/cib/present.js';
import { secretNames } from '../levels/secrets.js';
import { PREVIEW, previewOf } from '../plan/preview.js';
import { type LineResult, show } from '../run.js';
import type { Session } from '../session.js';

/** The epoch can change alone, and a change of the schema alone keeps it. */
const isChanged = ({ base, cib, erased, restarted }: PreviewClient): boolean =>
  erased.length + restarted.length > 0 ||
  base.get('epoch') !== cib.get('epoch') ||
  !isSameConfiguration(base, cib) ||
  statusChanges(base, cib).length > 0;

/**
 * @param result of the commands
 * @returns the same, or a failure if the original CIB would refuse the change
 */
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
  if (isScript) await previews.endStep('the end of the script', session.options, session.now);
  const { commits } = previews;
  const ifPlan = session.options.ifPlan ?? commits?.ifPlan;
  const unchecked = session.change.has('admitted') ? {} : { ifPlan };
  const plan = await (copy ? planOfCopy(session, copy, shadow, ifPlan) : emptyPlan(unchecked));
  const steps = await commits?.judge(plan.impact, session.options, session.env);
  for (const text of [...plan.warnings, ...(steps?.warnings ?? [])]) session.say('warning', text);
  const isSum = commits !== undefined && commits.count > 1;
  // --if-plan admits one commit.
  const preview = await previewOf(isSum ? { ...plan, id: undefined } : plan);
  await show(session, PREVIEW, { value: { ...preview, ...(plan.diff && shadow !== '' && { shadow }) } });
  const refusal = plan.refusal ?? steps?.objection ?? plan.objection;
  const problem = refusal && errorOf(refusal);
  session.answer?.failWith(problem);
  if (problem) session.say('error', `the change would be refused: ${problem.message}`);
  session.narrate('Dry run: nothing was changed.\n');
  return problem ? { ...result, ok: false, status: 1 } : result;
}

async function planOfCopy(
  session: Session,
  copy: PreviewClient,
  shadow: string,
  ifPlan: string | undefined,
): Promise<Plan> {
  const { now, env, options } = session;
  return planOfPreview(copy, {
    now,
    env,
    secret: await secretNames(session),
    ifPlan,
    noInterrupt: options.noInterrupt,
    impactOf: shadow === '' ? undefined : (edits: Edits) => impactOfCopy(session, edits, shadow),
  });
}
