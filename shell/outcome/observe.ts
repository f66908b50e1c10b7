/** What happens just before a change: the safeguards see its plan, and the log of results opens. */

import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { HiddenRoot } from '../../lib/clients/cib/find.js';
import type { PreviewClient } from '../../lib/clients/cib/preview.js';
import { ownerName } from '../../lib/clients/cib/trial.js';
import type { Impact } from '../../lib/editing/impact.js';
import { errorOf, exceedsOneCommit, type Reviewer } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { ResultLog } from '../../lib/outcome/result-log.js';
import { whyNoTrial } from '../../lib/outcome/trial.js';
import { type Reason, reasonOfExit } from '../answer/reason.js';
import { connect } from '../connection.js';
import { redirected, SILENT } from '../console.js';
import { planOfCopy } from '../dry-run/report.js';
import { onCancel, throwIfInterrupted } from '../interruption.js';
import type { Session } from '../session.js';
import { confirmBeyond } from './beyond.js';
import { asksFirst, isGuarded, type LineChange, reportingOf } from './change.js';
import { admitPlan } from './safeguards.js';

/** @throws CibError if the user has asked to follow the change or to wait for it, and that is not possible */
export async function openLog(session: Session): Promise<void> {
  const { change } = session;
  const reporting = reportingOf(session);
  if (change.log || reporting === undefined) return;
  if (session.options.probe !== undefined && session.env['CIB_user'])
    throw new CibError('EACCES', '--probe runs a program, so CIB_user cannot limit it');
  const open = async (): Promise<ResultLog> => {
    const client = await connect(session, { ...session.env, CIB_shadow: undefined }, { warnsOfTrials: false });
    return ResultLog.open(client).catch(async (error: unknown) => {
      await client.close();
      throw error;
    });
  };
  change.log = await open().catch((error: unknown) => {
    // A wait needs no log, but it would fail on a hidden root, after the change.
    if (reporting === 'follow' || (reporting === 'wait' && error instanceof HiddenRoot)) throw error;
    return ignoreCibError(error);
  });
  onCancel(() => closeLog(change));
  if (change.log && session.options.rollbackOnFailure) change.owner = await ownerName(change.log.client);
  throwIfInterrupted();
}

export async function closeLog({ log }: LineChange): Promise<void> {
  log?.close();
  await log?.client.close();
}

/** Adds to a commit's reviewer what its trial and its verdict need. */
export function observed(session: Session, { backend }: CibClient, reviewer: Reviewer): Reviewer {
  const { change, options } = session;
  const isTrial = options.rollbackOnFailure && isGuarded(session, backend === 'shadow') && !change.written?.rehearsal;
  const plannedTrial: Reviewer['planned'] = (impact, edits) => {
    admitTrial(edits, impact);
    return reviewer.planned?.(impact, edits);
  };
  return {
    ...reviewer,
    planned: isTrial ? plannedTrial : reviewer.planned,
    async approved(edits, impact) {
      await reviewer.approved?.(edits, impact);
      if (backend === 'live') await openLog(session);
      change.written = { ...change.written, edits, impact: change.written?.impact ?? impact };
    },
    written(version) {
      change.written = { ...change.written, version };
    },
  };
}

type Rerun = NonNullable<LineChange['rerun']>;

/** A tool may send several requests, also to other daemons. So its plan comes from a dry run of the command. */
export async function observeTool(session: Session, { backend }: Pick<CibClient, 'backend'>): Promise<void> {
  const { change } = session;
  const { rerun } = change;
  change.rerun = undefined;
  if (rerun) {
    const isAsking = asksFirst(session, { backend });
    if (isGuarded(session, backend === 'shadow')) await rehearseGuarded(session, rerun);
    else await rehearse(session, rerun, isAsking ? predict : ignore).catch(ignoreCibError);
    if (isAsking) await confirmWritten(session);
  }
  if (backend === 'live') await openLog(session);
}

/**
 * Asks as if the line made another change, which is only rehearsed.
 * @throws Declined
 */
export async function confirmRehearsed(session: Session, rerun: Rerun): Promise<void> {
  await rehearse(session, rerun, predict).catch(ignoreCibError);
  await confirmWritten(session);
  session.change.written = {};
}

async function confirmWritten(session: Session): Promise<void> {
  const { rehearsal, impact } = session.change.written ?? {};
  if (rehearsal) await confirmBeyond(session, rehearsal.base, impact);
}

/** The command of a rehearsal has failed. */
class Unplanned extends CibError {
  constructor(
    errors: string,
    readonly reason: Reason | undefined,
  ) {
    super('error', errors.trim() || 'the command has no plan; nothing was changed');
  }
}

/** @param use gets the copy while its original is still open */
async function rehearse(
  session: Session,
  rerun: Rerun,
  use: (session: Session, copy: PreviewClient) => Promise<void>,
): Promise<void> {
  const other = session.fork({ dryRun: true, format: 'text', rollbackOnFailure: false });
  other.prompter = undefined;
  other.effect = 'edits';
  try {
    const result = await redirected(SILENT, async () => rerun(other));
    const copy = other.previews?.copies.get(session.env['CIB_shadow'] ?? '');
    if (result?.failed || !copy) {
      const errors = [...other.messages.errors, ...(result?.messages ?? []).map(({ text }) => text)].join('\n');
      throw new Unplanned(errors, result?.reason ?? reasonOfExit(other.change.toolStatus));
    }
    const { base, cib, stops } = copy;
    session.change.written = { rehearsal: { base, cib, stops } };
    await use(session, copy);
  } finally {
    await other.close();
  }
}

async function rehearseGuarded(session: Session, rerun: Rerun): Promise<void> {
  await rehearse(session, rerun, admitCopy).catch((error: unknown) => {
    if (error instanceof Unplanned) session.answer?.failWith(error.reason);
    throw error;
  });
}

const ignore = async (): Promise<void> => {};

async function predict(session: Session, copy: PreviewClient): Promise<void> {
  const { impact } = await planOfCopy(session, copy, '');
  session.change.written = { ...session.change.written, impact };
}

async function admitCopy(session: Session, copy: PreviewClient): Promise<void> {
  const { options, change, env } = session;
  const plan = await planOfCopy(session, copy, env['CIB_shadow'] ?? '');
  if (options.rollbackOnFailure && exceedsOneCommit(copy, plan))
    throw noTrial('it is not a single change of the configuration');
  const { impact, refusal } = plan;
  // A concurrent edit can conflict with the plan, although the command itself would overwrite it.
  if (refusal && !impact) throw errorOf(refusal);
  if (options.rollbackOnFailure) admitTrial(copy, impact);
  await admitPlan(session, plan);
  change.written = { ...change.written, impact };
}

function admitTrial(edits: Edits, impact: Impact | undefined): void {
  const reason = whyNoTrial(edits, impact);
  if (reason) throw noTrial(reason);
}

const noTrial = (reason: string): CibError =>
  new CibError(
    'ENOTSUP',
    `--rollback-on-failure cannot cover this change: ${reason}; nothing was changed (use --follow)`,
  );
