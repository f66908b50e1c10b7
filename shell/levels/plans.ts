/** The plans of staged edits and of shadow copies. All of crm's previews show one of these. */

import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { EXIT_CHANGES } from '../../lib/editing/impact.js';
import { Branch, type Shadow } from '../../lib/editing/shadow.js';
import { errorOf, type Plan, Transaction, type TransactionSettings } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { momentText } from '../../lib/history/moment.js';
import type { CommandResult } from '../level.js';
import { objectionTo } from '../outcome/safeguards.js';
import { identified } from '../plan/identity.js';
import { planOf } from '../plan/plan.js';
import type { Preview } from '../plan/preview.js';
import { report } from '../report.js';
import type { Session } from '../session.js';
import { branchToMerge, transactionOn } from './cib/commit.js';
import { withStaged } from './cib/present.js';
import { openCluster, readShadow, withCluster } from './cib/shadow.js';
import type { CommitWords } from './commit-words.js';
import { impactInShadow, isOnlyRunning, type ReviewOptions, showVerdict, transactionSettings } from './review.js';
import { exposureFinder, warnIfRestricted } from './schedule.js';
import { secretNames } from './secrets.js';

/** @param known the changes, if the caller has listed them already */
export async function describeEdits(
  session: Session,
  { base, cib, renames }: Edits,
  known?: Preview['changes'],
): Promise<Preview> {
  const schema = cib.get('validate-with');
  const isUpgrade = schema !== undefined && schema !== base.get('validate-with');
  return {
    changes: known ?? (await planOf(base, cib, await secretNames(session), renames)),
    ...(isUpgrade && { schema }),
  };
}

/** Unlike a script's commit, a plan always takes the time to look for new single points of failure. */
const planSettings = async (session: Session, options: ReviewOptions, line?: string): Promise<TransactionSettings> => ({
  ...(await transactionSettings(session, options, line)),
  findExposures: exposureFinder(session),
  rulesAt: options.at,
  ...(options.at !== undefined && options.isShadow && { impactOf: impactInShadow(session, options.at) }),
});

type Describe<Diff> = (session: Session, edits: Edits) => Promise<Diff> | Diff;

async function planFor<Diff>(
  session: Session,
  transaction: Transaction,
  describe: Describe<Diff>,
): Promise<Plan<Diff>> {
  await warnIfRestricted(session, transaction.client);
  return transaction.plan((edits) => describe(session, edits));
}

async function commitOfCopy(
  session: Session,
  shadow: Shadow,
  client: CibClient,
  words: CommitWords,
): Promise<Transaction> {
  const settings = await planSettings(session, words, `cib commit ${shadow.store.name}`);
  return transactionOn(shadow, await branchToMerge(session, shadow, client, words), client, settings);
}

export const planOfCopy = (session: Session, shadow: Shadow, words: CommitWords): Promise<Plan<Preview>> =>
  withCluster(session, async (client) =>
    planFor(session, await commitOfCopy(session, shadow, client, words), describeEdits),
  );

/** The plan of `commit` alone, also in a shadow copy. @param known as for `describeEdits` */
export async function planOfCommit(
  session: Session,
  staged: Edits,
  options: ReviewOptions,
  known?: Preview['changes'],
): Promise<Plan<Preview>> {
  const transaction = Transaction.of(await session.cib(), staged, await planSettings(session, options));
  return planFor(session, transaction, (_, edits) => describeEdits(session, edits, known));
}

/** In a shadow copy, this is the plan of `cib commit` after `commit`, if the copy's cluster is within reach. */
export async function planOfStaged<Diff>(
  session: Session,
  staged: Edits,
  words: CommitWords,
  describe: Describe<Diff>,
): Promise<Plan<Diff>> {
  if (session.env['CIB_shadow']) {
    const shadow = withStaged(await readShadow(session), staged);
    const client = await openCluster(session).catch(ignoreCibError);
    try {
      if (client && (await Branch.open(shadow, client).catch(ignoreCibError)))
        return await planFor(session, await commitOfCopy(session, shadow, client, words), describe);
    } finally {
      await client?.close();
    }
    session.say('warning', 'this covers only the staged edits, with the status in the shadow copy; see `cib plan`');
  }
  const transaction = Transaction.of(await session.cib(), staged, await planSettings(session, words, 'commit'));
  return planFor(session, transaction, describe);
}

/** Shows the findings and the refusal. The exit status is 0 without changes, 2 with changes, and 1 for a refusal. */
export async function planResult(session: Session, plan: Plan<Preview>, at?: number): Promise<CommandResult<Preview>> {
  if (at !== undefined && session.options.ifPlan !== undefined)
    throw new CibError('EINVAL', '--if-plan cannot be combined with --at, since such a plan has no id');
  const { diff, verdict, warnings, impact, refusal } = plan;
  session.messages.holdWarnings();
  for (const text of warnings) session.say('warning', text);
  showVerdict(session, verdict);
  if (at !== undefined) session.say('info', `the rules are evaluated at ${momentText(at)}; such a plan has no id`);
  const preview = { changes: [], ...diff, ...(impact && { impact }) };
  const value = at === undefined ? identified(preview) : preview;
  const hasChanges = value.changes.length > 0 || value.schema !== undefined || (impact?.effects.length ?? 0) > 0;
  const objection = refusal ? undefined : await objectionTo(session, value);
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
  return planResult(session, await planOfStaged(session, staged, words, describeEdits), words.at);
}
