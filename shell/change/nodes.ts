/** The commands that take nodes away show their plan, and are judged by it. */

import { type NodeCommand, type NodePlan, outageWarnings, planOnLiveNodes } from '../../lib/editing/impact.js';
import { impactTextFor } from '../plan/impact-text.js';
import { PREVIEW } from '../plan/preview.js';
import type { Session } from '../session.js';
import { openLog } from './log.js';

export const nodePlan = (session: Session, command: NodeCommand): Promise<NodePlan> =>
  planOnLiveNodes(session, (env) => session.openCib(env, { warnsOfTrials: false }), command);

/** A dry run and a terminal get the whole plan. A script is only warned of what stays down or is left behind. */
export function showNodePlan(session: Session, { impact, present }: NodePlan, isDryRun: boolean): void {
  const { answer } = session;
  if (!present && !isDryRun) return;
  answer?.attach('plan', { changes: [], impact }, PREVIEW.output);
  if (answer || !(isDryRun || session.isOnTerminal || session.prompter || session.options.follow)) {
    for (const text of outageWarnings(impact)) session.say('warning', text);
    return;
  }
  session.narrate(impactTextFor(session, impact));
  session.change.isPlanShown = true;
}

/** Carries out a command, so that the end of its line waits for the cluster, or compares it with the plan. */
export async function followingNodes<Result>(
  session: Session,
  plan: NodePlan | undefined,
  act: () => Promise<Result>,
): Promise<Result> {
  const { change } = session;
  change.hasCommitted = true;
  await openLog(session);
  const result = await act();
  if (plan?.present) change.written = { ...change.written, impact: plan.impact, absent: plan.nodes };
  return result;
}
