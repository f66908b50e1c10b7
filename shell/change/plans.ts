/** The plans of staged edits and of shadow copies. All of crm's previews show one of these. */

import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { momentText } from '../../cib/time/moment.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { EXIT_CHANGES } from '../../lib/editing/impact.js';
import { Branch, type Shadow } from '../../lib/editing/shadow.js';
import { type Change, errorOf, type Plan, Transaction } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';
import type { CommandResult } from '../level.js';
import { branchToMerge, changeOfCopy } from '../levels/cib/commit.js';
import { withStaged } from '../levels/cib/present.js';
import { openCluster, readShadow, withCluster } from '../levels/cib/shadow.js';
import { hasInjectedEvents } from '../levels/cibstatus/draft.js';
import type { CommitWords } from '../levels/commit-words.js';
import { type Preview, previewOf } from '../plan/preview.js';
import { report } from '../report.js';
import type { Session } from '../session.js';
import { isOnlyRunning, showVerdict } from './findings.js';
import { type ReviewOptions, transactionSettings } from './settings.js';

/** @param line as for `transactionSettings` */
async function planFor(
  session: Session,
  client: CibClient,
  source: Edits | Change,
  options: ReviewOptions,
  line?: string,
): Promise<Plan> {
  const { ifPlan, noInterrupt } = session.options;
  const settings = await transactionSettings(session, options, line);
  return new Transaction(client, source, { ...settings, ifPlan, noInterrupt }).plan();
}

async function planOn(session: Session, shadow: Shadow, client: CibClient, words: CommitWords): Promise<Plan> {
  const change = await changeOfCopy(
    session,
    shadow,
    await branchToMerge(session, shadow, client, words),
    client,
    words,
  );
  return planFor(session, client, change, words, `cib commit ${shadow.store.name}`);
}

export const planOfCopy = (session: Session, shadow: Shadow, words: CommitWords): Promise<Plan> =>
  withCluster(session, (client) => planOn(session, shadow, client, words));

/** The plan of `commit` alone, also in a shadow copy. */
export const planOfCommit = async (session: Session, staged: Edits, options: ReviewOptions): Promise<Plan> =>
  planFor(session, await session.cib(), staged, options);

/** In a shadow copy, this is the plan of `cib commit`, if the copy's cluster is within reach. */
export async function planOfStaged(session: Session, staged: Edits, words: CommitWords): Promise<Plan> {
  if (session.env['CIB_shadow']) {
    const shadow = withStaged(await readShadow(session), staged);
    const client = await openCluster(session).catch(ignoreCibError);
    try {
      if (client && (await Branch.open(shadow, client).catch(ignoreCibError)))
        return await planOn(session, shadow, client, words);
    } finally {
      await client?.close();
    }
    session.say('warning', 'this covers only the staged edits, with the status in the shadow copy; see `cib plan`');
  }
  return planFor(session, await session.cib(), staged, words, 'commit');
}

/**
 * Shows the findings and the refusal. The exit status is 0 without changes, 2 with changes, and 1 for a refusal.
 * @param known the changes, if the caller has listed them already
 */
export async function planResult(
  session: Session,
  plan: Plan,
  at?: number,
  known?: Preview['changes'],
): Promise<CommandResult<Preview>> {
  if (at !== undefined && session.options.ifPlan !== undefined)
    throw new CibError('EINVAL', '--if-plan cannot be combined with --at, since such a plan has no id');
  const { diff, verdict, warnings, impact, refusal } = plan;
  session.messages.holdWarnings();
  for (const text of warnings) session.say('warning', text);
  showVerdict(session, verdict);
  if (hasInjectedEvents(session))
    session.say('warning', 'a plan ignores the events of `cibstatus`; `configure simulate` shows their effect');
  if (at !== undefined) session.say('info', `the rules are evaluated at ${momentText(at)}; such a plan has no id`);
  const value = await previewOf(plan, known);
  const hasChanges = value.changes.length > 0 || value.schema !== undefined || (impact?.effects.length ?? 0) > 0;
  const objection = !refusal && plan.objection ? errorOf(plan.objection) : undefined;
  session.answer?.failWith(objection);
  if (objection) return { value, failed: true, messages: [{ level: 'error', text: objection.message }] };
  if (!refusal) return { value, status: hasChanges ? EXIT_CHANGES : 0 };
  if (refusal.isByFindings && isOnlyRunning(verdict)) session.answer?.failWith('refused');
  report(session, errorOf(refusal));
  return { ...(diff && { value }), failed: true };
}

/** The command `plan` for the staged edits. The end of a script then no longer commits them. */
export async function planStaged(session: Session, words: CommitWords): Promise<CommandResult<Preview>> {
  const staged = await session.workspace({ showsConflicts: false });
  if (staged.isChanged) session.commitWithheld ??= 'did not follow `plan`';
  return planResult(session, await planOfStaged(session, staged, words), words.at);
}
