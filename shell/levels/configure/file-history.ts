/** What the cluster's history says about the files of a session. */
import { ignoreCibError } from '../../../cib/result/error.js';
import { type History, type Journal, journalFor, type Mark, type Reverts } from '../../../lib/editing/journal.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { cancelled } from '../../change/review.js';
import { isInteractive } from '../../change/review-mode.js';
import type { Session } from '../../session.js';
import { readShadow, withCluster } from '../cib/shadow.js';

/** A shadow copy has no history of its own, but its commit goes to the cluster. */
export async function journalOf(session: Session, mark?: Mark): Promise<Journal | undefined> {
  if (!session.env['CIB_shadow']) return journalFor(await session.cib(), { mark });
  return withCluster(session, (client) => journalFor(client, { mark })).catch(ignoreCibError);
}

/** The journal, followed by the edits of the shadow copy and those that are staged now. */
export async function historyOf(
  session: Session,
  workspace: Workspace,
  journal: Journal | undefined,
): Promise<Required<History>> {
  const shadow = session.env['CIB_shadow'] ? await readShadow(session).catch(ignoreCibError) : undefined;
  // A load edits every tree but the base in place.
  const cib = workspace.cib === workspace.base ? workspace.base : workspace.cib.clone();
  const staged = { cib, claims: [...(shadow?.base?.claims ?? []), ...workspace.claims] };
  return { ...(journal ?? { cib: shadow?.base?.cib ?? workspace.base, entries: [] }), staged };
}

/** @throws Declined if a user on a terminal does not want them */
export async function admitReverts(session: Session, { warnings, question }: Reverts, force = false): Promise<void> {
  for (const warning of warnings) session.say('warning', warning);
  const isAsked = question !== undefined && isInteractive(session, { force: force || session.options.force });
  if (isAsked && !(await session.ask(question))) throw cancelled();
}
