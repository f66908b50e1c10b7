/** Shows the plan that --if-plan or --no-interrupt has refused. */
import { admit, type Plan, PlanRefused } from '../../lib/editing/transaction.js';
import { impactTextFor } from '../plan/impact-text.js';
import { PREVIEW, previewOf } from '../plan/preview.js';
import type { Session } from '../session.js';

/** Rethrows the error of a commit. */
export async function showRefusedPlan(session: Session, error: unknown): Promise<never> {
  if (!(error instanceof PlanRefused)) throw error;
  const { change, answer } = session;
  const { plan } = error;
  if (answer) answer.attach('plan', await previewOf(plan), PREVIEW.output);
  else if (change.isDiffShown && plan.impact) session.narrate(impactTextFor(session, plan.impact));
  else session.narrate(PREVIEW.render.text(await previewOf(plan), session));
  throw error;
}

/**
 * For a plan that was made outside of its commit.
 * @throws PlanRefused
 */
export async function admitPlan(session: Session, plan: Plan): Promise<void> {
  try {
    admit(plan);
  } catch (error) {
    await showRefusedPlan(session, error);
  }
  session.change.isAdmitted = true;
}
