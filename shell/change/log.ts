/** The log of results, which opens just before a change that is followed. */

import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { HiddenRoot } from '../../lib/clients/cib/find.js';
import { ownerName } from '../../lib/clients/cib/trial.js';
import { ResultLog } from '../../lib/outcome/result-log.js';
import { onCancel, throwIfInterrupted } from '../interruption.js';
import type { Session } from '../session.js';
import { reportingOf } from './options.js';

/**
 * @returns the line's log, unless nobody follows its change
 * @throws CibError if the user has asked to follow the change or to wait for it, and that is not possible
 */
export async function openLog(session: Session): Promise<ResultLog | undefined> {
  const { change } = session;
  const reporting = reportingOf(session);
  if (change.watch || reporting === undefined) return change.watch?.log;
  if (session.options.probe !== undefined && session.env['CIB_user'])
    throw new CibError('EACCES', '--probe runs a program, so CIB_user cannot limit it');
  const open = async (): Promise<ResultLog> => {
    const client = await session.openCib({ ...session.env, CIB_shadow: undefined }, { warnsOfTrials: false });
    return ResultLog.open(client).catch(async (error: unknown) => {
      await client.close();
      throw error;
    });
  };
  const log = await open().catch((error: unknown) => {
    // A wait needs no log, but it would fail on a hidden root, after the change.
    if (reporting === 'follow' || (reporting === 'wait' && error instanceof HiddenRoot)) throw error;
    return ignoreCibError(error);
  });
  change.watch = log && { log };
  onCancel(() => closeLog(change.watch?.log));
  if (log?.client.backend === 'live' && session.options.rollbackOnFailure)
    change.watch = { log, owner: await ownerName(log.client) };
  throwIfInterrupted();
  return log;
}

export async function closeLog(log: ResultLog | undefined): Promise<void> {
  log?.close();
  await log?.client.close();
}
