/** What --follow and the prompt share. */

import { withoutInstance } from '../../cib/cluster/find.js';
import { isPartial } from '../../lib/clients/cib/restricted.js';
import type { Effect } from '../../lib/editing/impact.js';
import { revisionOf } from '../../lib/editing/journal.js';
import type { Follower, FollowerContext } from '../../lib/outcome/follower.js';
import { type ActionResult, actionText, isSuccess, type Outcome } from '../../lib/outcome/outcome.js';
import type { ResultLog } from '../../lib/outcome/result-log.js';
import type { Checks } from '../../lib/outcome/soak.js';
import { impactTextFor } from '../plan/impact-text.js';
import type { Session } from '../session.js';
import { waiterOf } from '../wait.js';
import type { LineChange } from './steps.js';

export async function followerContext(
  session: Session,
  { client }: Pick<ResultLog, 'client'>,
): Promise<FollowerContext> {
  const daemons = session.daemons('crm');
  const env = { ...session.env, CIB_shadow: undefined };
  return {
    ...(await waiterOf(session)),
    attributes: daemons.attributes,
    isRestricted: () => isPartial(client, env),
    async outputsOf(failures) {
      const { failureOutputs } = await import('../../lib/history/live/outputs.js');
      return failureOutputs({ ...daemons, env, cib: async () => client }, failures);
    },
  };
}

/** --soak and --probe. */
export function checksOf({ options, env, now }: Session, print: (lines: readonly string[]) => void): Checks {
  const { soakMs = 0, probe: command } = options;
  const probe = async (text: string): Promise<string | undefined> =>
    (await (await import('../../lib/live-test/probe.js')).runProbe({ env, now }, text)).problem;
  return {
    soakMs,
    probe: command === undefined ? undefined : () => probe(command),
    onSoak: () => print([`Soaking for ${soakMs / 1000} s.`]),
  };
}

/** Says what the change moves, unless its review has done so. */
export function showPlan(session: Session, { isPlanShown }: LineChange, { expected: { impact } }: Follower): void {
  if (!isPlanShown && (impact?.effects.length || impact?.deferred)) session.narrate(impactTextFor(session, impact));
}

/** Colours the heading. */
export function paintedLines({ console }: Session, outcome: Outcome, [heading = '', ...details]: string[]): string[] {
  const { ok, warn, error } = console.paint.state;
  return [(isSuccess(outcome) ? (outcome.verdict === 'as-planned' ? ok : warn) : error)(heading), ...details];
}

/** On a terminal, only a failure and what the plan has not shown stay on the screen. */
export function showAction({ console }: Session, result: ActionResult, { expected: { impact } }: Follower): void {
  const isPlanned = ({ subject }: Effect): boolean => withoutInstance(subject) === withoutInstance(result.resource);
  const isRoutine = !['start', 'stop', 'promote', 'demote'].includes(result.action) || impact?.effects.some(isPlanned);
  const stays = result.failed || !isRoutine;
  console.progress?.(stays ? '' : actionText(result));
  if (stays) console.out(`${actionText(result)}\n`);
}

/** For a commit that gets no verdict, which would name its revision. */
export function showRevision(session: Session, written: LineChange['written']): void {
  if (written.version) session.hint(`Change ${revisionOf(written.version)} was committed.\n`);
}
