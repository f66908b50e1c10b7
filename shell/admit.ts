/** Decides from a command's effect whether a dry run or a safeguard lets it start. */

import { CibError } from '../cib/result/error.js';
import { safeguardOf } from './change/options.js';
import { allowanceOf, type Effect } from './effect.js';
import type { Session } from './session.js';

export const cannotGuard = (session: Session): CibError =>
  new CibError(
    'ENOTSUP',
    `${safeguardOf(session)} cannot cover a command that does more than change the CIB; nothing was run`,
  );

/** @throws CibError if the command has no plan, and one is needed */
export function admit(session: Session, effect: Effect): void {
  const { previews } = session;
  const { dryRun, isUnplanned } = allowanceOf(effect);
  if (previews && dryRun === 'refused')
    throw new CibError('ENOTSUP', 'cannot be previewed, because it does more than change the CIB; nothing was run');
  if (isUnplanned && safeguardOf(session)) throw cannotGuard(session);
  if (previews && dryRun === 'previews') previews.hasRun = true;
  if (previews?.hasRun) session.messages.holdWarnings();
}
