/** What happens just before a change: the safeguards see its plan, and the log of results opens. */

import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { HiddenRoot } from '../../lib/clients/cib/find.js';
import { ownerName } from '../../lib/clients/cib/trial.js';
import type { Impact } from '../../lib/editing/impact.js';
import type { Reviewer } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { ResultLog } from '../../lib/outcome/result-log.js';
import { whyNoTrial } from '../../lib/outcome/trial.js';
import { onCancel, throwIfInterrupted } from '../interruption.js';
import type { Session } from '../session.js';
import { isGuarded, type LineChange, reportingOf } from './change.js';

/** @throws CibError if the user has asked to follow the change or to wait for it, and that is not possible */
export async function openLog(session: Session): Promise<void> {
  const { change } = session;
  const reporting = reportingOf(session);
  if (change.log || reporting === undefined) return;
  if (session.options.probe !== undefined && session.env['CIB_user'])
    throw new CibError('EACCES', '--probe runs a program, so CIB_user cannot limit it');
  const open = async (): Promise<ResultLog> => {
    const client = await session.openCib({ ...session.env, CIB_shadow: undefined }, { warnsOfTrials: false });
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
  const isTrial = options.rollbackOnFailure && isGuarded(session, backend === 'shadow');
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
      change.written = { ...change.written, edits, impact: change.written?.version ? change.written.impact : impact };
    },
    written(version) {
      change.written = { ...change.written, version };
    },
  };
}

function admitTrial(edits: Edits, impact: Impact | undefined): void {
  const reason = whyNoTrial(edits, impact);
  const refusal = `--rollback-on-failure cannot cover this change: ${reason}; nothing was changed (use --follow)`;
  if (reason) throw new CibError('ENOTSUP', refusal);
}
