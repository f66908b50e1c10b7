/** The commands that take nodes away show their plan, and are judged by it. */

import { ignoreCibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { type NodeCommand, type NodePlan, outageWarnings, planOnNodes } from '../../lib/editing/impact.js';
import { impactTextFor } from '../plan/impact-text.js';
import { PREVIEW } from '../plan/preview.js';
import type { Session } from '../session.js';
import { openLog } from './log.js';

/** These commands act on the running cluster, whichever CIB is in use. */
export async function nodePlan(session: Session, command: NodeCommand): Promise<NodePlan> {
  const env = { ...session.env, CIB_shadow: undefined, CIB_file: undefined };
  let client: Promise<CibClient> | undefined;
  const cib = (): Promise<CibClient> => (client ??= session.openCib(env, { warnsOfTrials: false }));
  try {
    return await planOnNodes({ env, now: session.now, cib }, command);
  } finally {
    await (await client?.catch(ignoreCibError))?.close();
  }
}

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
