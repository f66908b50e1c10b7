/** What a command does about another command's pending trial. */

import type { Trial } from '../../cib/document/trial.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { isTrialPending, refuseDuringTrial, relianceWarning } from '../../lib/clients/cib/other-trial.js';
import { pendingTrial } from '../../lib/clients/cib/trial.js';
import { withCluster } from '../levels/cib/shadow.js';
import type { Session } from '../session.js';
import { waiterOf } from '../wait.js';
import { reportingOf } from './options.js';

const POLL_MS = 500;
/** For a command that was just cancelled to begin its rollback. */
const CLAIM_GRACE_MS = 3000;
const DEFAULT_TIMEOUT_MS = 3_600_000;

/**
 * Waits for the end of a pending trial. Without --queue, only for one whose rollback is certain or may be about to
 * begin, so that a cancelled job can be repeated at once.
 * @throws CibError after `core.idle_timeout`
 */
export async function awaitTurn(session: Session): Promise<void> {
  if (session.previews || session.env['CIB_file']) return;
  const start = session.now().getTime();
  const awaited = async (): Promise<Trial | undefined> => {
    // The command itself reports a cluster that cannot be reached.
    const trial = await withCluster(session, pendingTrial).catch(ignoreCibError);
    if (session.options.queue || !trial) return trial;
    const isEarly = session.now().getTime() - start < CLAIM_GRACE_MS;
    return trial.stage !== undefined && (trial.stage !== 'followed' || isEarly) ? trial : undefined;
  };
  const { now, timeoutMs } = await waiterOf(session);
  const deadline = now().getTime() + (timeoutMs || DEFAULT_TIMEOUT_MS);
  let named: string | undefined;
  for (let trial = await awaited(); trial; trial = await awaited()) {
    const subject = `commit ${trial.revision} by ${trial.user}`;
    if (now().getTime() >= deadline) throw new CibError('ETIME', `${subject} is still on trial; nothing was changed`);
    if (named !== subject) session.say('info', `waiting for the end of the trial of ${subject}`);
    named = subject;
    await session.sleep(POLL_MS);
  }
}

/** Under --queue, plans and commits again if another deploy that had waited too was faster. */
export async function inTurn<T>(session: Session, deploy: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await deploy();
    } catch (error) {
      if (!session.options.queue || session.previews || !isTrialPending(error)) throw error;
    }
    const { change } = session;
    await (await import('./log.js')).closeLog(change.watch?.log);
    change.beginAgain();
    await session.sleep(POLL_MS);
    await awaitTurn(session);
  }
}

/**
 * For a commit that finds nothing to write.
 * @throws CibError under --rollback-on-failure
 */
export async function relyOnCluster(session: Session, client: CibClient): Promise<void> {
  // The line has committed before it left its level, so the trial is its own.
  if (session.change.written.version) return;
  if (session.options.rollbackOnFailure) await refuseDuringTrial(client);
  // The client warns, as for a tool's request.
  else if (await pendingTrial(client)) await client.call({ operation: 'noop' });
}

/**
 * For a command that states the desired configuration, parts of which a rollback could take away.
 * @throws CibError if it is followed, since its success would then mean nothing
 */
export async function admitDeploy(session: Session, isPlan: boolean): Promise<void> {
  const client = await session.cib();
  if (!isPlan && reportingOf(session) === 'follow') await refuseDuringTrial(client);
  const trial = isPlan ? await pendingTrial(client) : undefined;
  if (trial) session.say('warning', relianceWarning(trial, session.now().getTime()));
}
