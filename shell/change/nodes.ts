/** The commands that take nodes away show their plan, and are judged by it. */

import { type NodeCommand, type NodePlan, outageWarnings, planOnLiveNodes } from '../../lib/editing/impact.js';
import { impactTextFor } from '../plan/impact-text.js';
import { PREVIEW } from '../plan/preview.js';
import type { Session } from '../session.js';
import { openLog } from './log.js';
import { isWatched } from './review-mode.js';
import { changed } from './steps.js';

export const nodePlan = (session: Session, command: NodeCommand): Promise<NodePlan> =>
  planOnLiveNodes(session, (env) => session.openCib(env, { warnsOfTrials: false }), command);

type ReviewedPlan = NodePlan & { readonly isShown?: boolean };

/** A dry run and a terminal get the whole plan. A script is only warned of what stays down or is left behind. */
export function showNodePlan(session: Session, plan: NodePlan, isDryRun: boolean): ReviewedPlan {
  const { answer, options } = session;
  const { impact, present } = plan;
  if (!present && !isDryRun) return plan;
  answer?.attach('plan', { changes: [], impact }, PREVIEW.output);
  if (answer || !(isDryRun || isWatched(session) || options.follow)) {
    for (const text of outageWarnings(impact)) session.say('warning', text);
    return plan;
  }
  session.narrate(impactTextFor(session, impact));
  return { ...plan, isShown: true };
}

/** Carries out a command, so that the end of its line waits for the cluster, or compares it with the plan. */
export async function followingNodes<Result>(
  session: Session,
  plan: ReviewedPlan | undefined,
  act: () => Promise<Result>,
): Promise<Result> {
  const { change } = session;
  // The command may wait for the cluster itself.
  change.add(changed());
  await openLog(session);
  const result = await act();
  if (plan?.present) change.add(changed({ impact: plan.impact, absent: plan.nodes }, plan.isShown));
  return result;
}
