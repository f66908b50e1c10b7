/** What a command says or does about another command's trial. */

import { deadlineText, type Trial } from '../../../cib/document/trial.js';
import { CibError } from '../../../cib/result/error.js';
import { type CibClient, liveSource } from '../../clients/cib/client.js';
import { pendingTrial } from '../../clients/cib/trial.js';

const PENDING = 'another change is awaiting confirmation';

/** Also recognises the CIB manager's refusal. */
export const isTrialPending = (error: unknown): boolean =>
  error instanceof CibError && error.code === 'EBUSY' && error.message.startsWith(PENDING);

/** @throws CibError `EBUSY` */
export async function refuseDuringTrial(client: CibClient): Promise<void> {
  const trial = await pendingTrial(liveSource(client) ?? client);
  if (!trial) return;
  const problem = `${PENDING} (commit ${trial.revision} by ${trial.user})`;
  throw new CibError('EBUSY', `${problem}; wait until it is confirmed or rolled back`);
}

/** For a command that has found the configuration as it wants it, perhaps only because of the trial. */
export const relianceWarning = (trial: Trial, now: number): string =>
  `commit ${trial.revision} by ${trial.user} is unconfirmed: its rollback at ${deadlineText(trial, now)} ` +
  'reverts its settings, also those that this command has found in place';
