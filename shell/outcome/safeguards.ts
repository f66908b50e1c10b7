/** --if-plan and --no-interrupt. */

import { withoutInstance } from '../../cib/cluster/find.js';
import { firstOf } from '../../cib/order/lists.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { restrictionWarning } from '../../lib/clients/cib/restricted.js';
import { doubtOfInterruptions, possibleInterruptions } from '../../lib/editing/impact.js';
import { withCluster } from '../levels/cib/shadow.js';
import { diffKey, identified, interruptionKeys, planId } from '../plan/identity.js';
import { impactTextFor } from '../plan/impact-text.js';
import { PREVIEW, type Preview } from '../plan/preview.js';
import type { Session } from '../session.js';

const MAX_NAMED_RESOURCES = 10;

/** Why the safeguards refuse a plan. Force does not override them. */
export async function objectionTo(session: Session, preview: Preview): Promise<CibError | undefined> {
  const { ifPlan, noInterrupt } = session.options;
  const id = planId(preview);
  if (ifPlan !== undefined && id !== ifPlan)
    return new CibError('ESTALE', `--if-plan: the plan is now ${id}, not ${ifPlan}`);
  if (!noInterrupt || !preview.impact) return undefined;
  const { impact } = preview;
  const names = [...new Set(possibleInterruptions(impact).map(({ subject }) => withoutInstance(subject)))];
  if (names.length > 0) {
    const verb = impact.interrupts ? 'would interrupt' : 'would later interrupt';
    return new CibError('ECANCELED', `--no-interrupt: the change ${verb} ${firstOf(names, MAX_NAMED_RESOURCES)}`);
  }
  const doubt =
    doubtOfInterruptions(impact) ??
    (await withCluster(session, (client) => restrictionWarning(client, session.env)).catch(ignoreCibError));
  if (!doubt) return undefined;
  return new CibError('ECANCELED', `--no-interrupt: the change might interrupt resources, because ${doubt}`);
}

/** A commit reviews its change again after it has stopped the resources that it removes. */
function isRestOf(admitted: Preview, preview: Preview): boolean {
  const approved = new Set(interruptionKeys(admitted.impact));
  return diffKey(admitted) === diffKey(preview) && interruptionKeys(preview.impact).every((key) => approved.has(key));
}

/** @throws CibError after showing the present plan, if a safeguard refuses it */
export async function admitPlan(session: Session, preview: Preview): Promise<void> {
  const { change, answer } = session;
  if (change.admitted && isRestOf(change.admitted, preview)) return;
  const objection = await objectionTo(session, preview);
  if (objection === undefined) {
    change.admitted = preview;
    return;
  }
  if (answer) answer.attach('plan', identified(preview), PREVIEW.output);
  else if (change.isDiffShown && preview.impact) session.narrate(impactTextFor(session, preview.impact));
  else session.narrate(PREVIEW.render.text(preview, session));
  throw new CibError(objection.code, `${objection.message}; nothing was changed`);
}
