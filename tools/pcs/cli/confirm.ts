import { admitLiveAction } from '../../../lib/command/live-notice.js';
import type { PcsContext } from './context.js';

/**
 * Requires confirmation of a destructive command.
 * @throws Refused unless --yes or --force is given
 */
export function requireYes(context: PcsContext, warning: string): void {
  if (context.has('force') && !context.has('yes'))
    context.reports.deprecation(
      'Using --force to confirm this action is deprecated and might be removed in a future release, use --yes instead',
    );
  context.reports.forceableError(warning, 'yes', context.has('yes') || context.has('force'));
  context.reports.check('');
}

/** On its own, --force is the old spelling of --yes, so it must not override another check as well. */
export const isForcedBeyondYes = (context: PcsContext): boolean => context.has('force') && context.has('yes');

/**
 * For a command that stops or fences a node.
 * @throws CibError if `CIB_shadow` or `CIB_file` selects a copy, unless the command is forced
 */
export async function requireLiveCib(context: PcsContext, act: string, needsYes = false): Promise<void> {
  const isForced = needsYes ? isForcedBeyondYes(context) : context.has('force');
  await admitLiveAction(context.env, 'pcs', { act, force: needsYes ? 'both --yes and --force' : '--force', isForced });
}
