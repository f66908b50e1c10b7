/** Another command's trial: its changes, and what a command says about it. */

import { deadlineText, type Trial } from '../../../cib/document/trial.js';
import { applyPatch } from '../../../cib/patch/apply.js';
import { readPatchset } from '../../../cib/patch/patchset.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { type CibClient, liveSource } from './client.js';
import { pendingTrial, type TrialContent } from './trial.js';

/** The configuration before and after a trial. */
export function versionsOfTrial({
  after,
  inverse,
}: Extract<TrialContent, { after: Element }>): Record<'before' | 'after', Element> {
  const changes = readPatchset(inverse).changes.filter(({ path }) => !path.startsWith('/cib/status'));
  return { before: applyPatch(after.clone(), { changes }), after };
}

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
export function relianceWarning(trial: Trial, now: number): string {
  const rollback = trial.stage ? 'its rollback would revert' : `its rollback at ${deadlineText(trial, now)} reverts`;
  return `commit ${trial.revision} by ${trial.user} is unconfirmed: ${rollback} its settings, also those that this command has found in place`;
}
