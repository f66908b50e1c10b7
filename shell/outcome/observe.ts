/** What happens just before a change: the safeguards see its plan, and the log of results opens. */

import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { PreviewClient } from '../../lib/clients/cib/preview.js';
import { errorOf, type Reviewer } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { ResultLog } from '../../lib/outcome/result-log.js';
import { whyNoTrial } from '../../lib/outcome/trial.js';
import { reasonOfExit } from '../answer/reason.js';
import { connect } from '../connection.js';
import { redirected, SILENT } from '../console.js';
import { planOfCopy } from '../dry-run/report.js';
import { statusChanges } from '../dry-run/status-changes.js';
import { onCancel, throwIfInterrupted } from '../interruption.js';
import { describeEdits } from '../levels/plans.js';
import type { Preview } from '../plan/preview.js';
import type { Session } from '../session.js';
import { confirmBeyond } from './beyond.js';
import { asksFirst, isGuarded, type LineChange, reportingOf } from './change.js';
import { admitPlan } from './safeguards.js';

/** @throws CibError if the user has asked to follow the change, and that is not possible */
export async function openLog(session: Session): Promise<void> {
  const [{ change }, reporting] = [session, reportingOf(session)];
  if (change.log || reporting === undefined) return;
  const open = async (): Promise<ResultLog> => {
    const client = await connect(session, { ...session.env, CIB_shadow: undefined }, { warnsOfTrials: false });
    return ResultLog.open(client).catch(async (error: unknown) => {
      await client.close();
      throw error;
    });
  };
  change.log = await (reporting === 'follow' ? open() : open().catch(ignoreCibError));
  onCancel(() => closeLog(change));
  throwIfInterrupted();
}

export async function closeLog({ log }: LineChange): Promise<void> {
  log?.close();
  await log?.client.close();
}

/** The part of a commit's reviewer that serves the safeguards and the verdict. */
export function observer(session: Session, { backend }: CibClient): Reviewer {
  const { change } = session;
  const admits: Reviewer['admits'] = async (edits, impact) =>
    admitChange(session, edits, impact, async () => change.diff ?? describeEdits(session, edits));
  return {
    admits: isGuarded(session, backend === 'shadow') && !change.written?.rehearsal ? admits : undefined,
    async approved(edits, impact) {
      if (backend === 'live') await openLog(session);
      change.written = { ...change.written, edits, impact: change.written?.impact ?? impact };
    },
    written(version) {
      change.written = { ...change.written, version };
    },
  };
}

/** A tool may send several requests, also to other daemons. So its plan comes from a dry run of the command. */
export async function observeTool(session: Session, { backend }: Pick<CibClient, 'backend'>): Promise<void> {
  const { change } = session;
  const { rerun } = change;
  change.rerun = undefined;
  if (rerun && isGuarded(session, backend === 'shadow')) await rehearse(session, rerun, admitCopy);
  else if (rerun)
    await rehearse(session, rerun, asksFirst(session, { backend }) ? predict : undefined).catch(ignoreCibError);
  if (rerun && asksFirst(session, { backend })) await confirmWritten(session);
  if (backend === 'live') await openLog(session);
}

/** Asks as if the line made another change, which is only rehearsed. @throws Declined */
export async function confirmRehearsed(session: Session, rerun: NonNullable<LineChange['rerun']>): Promise<void> {
  await rehearse(session, rerun, predict).catch(ignoreCibError);
  await confirmWritten(session);
  session.change.written = {};
}

async function confirmWritten(session: Session): Promise<void> {
  const { rehearsal, impact } = session.change.written ?? {};
  if (rehearsal) await confirmBeyond(session, rehearsal.base, impact);
}

async function rehearse(
  session: Session,
  rerun: NonNullable<LineChange['rerun']>,
  admit?: (session: Session, copy: PreviewClient) => Promise<void>,
): Promise<void> {
  const other = session.fork({ dryRun: true, format: 'text', rollbackOnFailure: false });
  other.prompter = undefined;
  other.effect = 'edits';
  try {
    const result = await redirected(SILENT, async () => rerun(other));
    const copy = other.previews?.copies.get(session.env['CIB_shadow'] ?? '');
    if (result?.failed || !copy) {
      const errors = [...other.messages.errors, ...(result?.messages ?? []).map(({ text }) => text)].join('\n');
      if (admit === admitCopy) session.answer?.failWith(result?.reason ?? reasonOfExit(other.change.toolStatus));
      throw new CibError('error', errors.trim() || 'the command has no plan; nothing was changed');
    }
    const { base, cib, stops } = copy;
    session.change.written = { rehearsal: { base, cib, stops } };
    await admit?.(session, copy);
  } finally {
    await other.close();
  }
}

async function predict(session: Session, copy: PreviewClient): Promise<void> {
  const { impact } = await planOfCopy(session, copy, '');
  session.change.written = { ...session.change.written, impact };
}

async function admitCopy(session: Session, copy: PreviewClient): Promise<void> {
  const { options, change, env } = session;
  if (options.rollbackOnFailure && (copy.writes > 1 || statusChanges(copy.base, copy.cib).length > 0))
    throw noTrial('it is not a single change of the configuration');
  const { diff, impact, refusal } = await planOfCopy(session, copy, env['CIB_shadow'] ?? '');
  // A concurrent edit can conflict with the plan, although the command itself would overwrite it.
  if (refusal && !impact) throw errorOf(refusal);
  await admitChange(session, copy, impact, async () => diff ?? { changes: [] });
  change.written = { ...change.written, impact };
}

async function admitChange(
  session: Session,
  edits: Edits,
  impact: Preview['impact'],
  diff: () => Promise<Preview>,
): Promise<void> {
  const { rollbackOnFailure, ifPlan, noInterrupt } = session.options;
  const reason = rollbackOnFailure && whyNoTrial(edits, impact);
  if (reason) throw noTrial(reason);
  if (ifPlan !== undefined || noInterrupt) await admitPlan(session, { ...(await diff()), impact });
}

const noTrial = (reason: string): CibError =>
  new CibError(
    'ENOTSUP',
    `--rollback-on-failure cannot cover this change: ${reason}; nothing was changed (use --follow)`,
  );
