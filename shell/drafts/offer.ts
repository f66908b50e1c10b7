import type { Session } from '../session.js';
import { type Draft, dropDraft, findDraft, keepDraft } from './draft.js';

/** Keep the edits at hand, and say so. */
export async function keepEdits(session: Session): Promise<void> {
  const workspace = session.openWorkspace;
  if (!workspace?.isChanged) return;
  const { location } = await session.cib();
  const older = workspace.isResumed ? undefined : findDraft(location, session.env);
  if (older) session.say('warning', `replacing the saved edits from ${told(older)}`);
  if (keepDraft(location, session.env, workspace, session.now())) {
    session.say('info', 'uncommitted edits saved: `configure resume` restores them');
  } else session.say('warning', 'uncommitted edits are lost: they could not be saved');
}

const told = ({ time }: Draft): string => `${new Date(time).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

/** On a terminal, tell of the edits that were kept when the configuration was left before. Lines that are pasted go on. */
export async function offerEdits(session: Session): Promise<void> {
  if (!session.canAsk || session.options.force || session.options.no || session.options.regression) return;
  const draft = findDraft((await session.cib()).location, session.env);
  if (!draft) return;
  session.say(
    'info',
    `found uncommitted edits from ${told(draft)}: \`resume\` restores them, \`resume drop\` discards them`,
  );
}

/** Committed or dropped: nothing is left to be offered. */
export async function forgetEdits(session: Session): Promise<void> {
  const { location } = await session.cib();
  dropDraft(location, session.env);
}
