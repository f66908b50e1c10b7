import { saysYes } from '../questions.js';
import type { Session } from '../session.js';
import { type Draft, dropDraft, findDraft, saveDraft } from './draft.js';

/** Save the staged edits as a draft, and notify the user. */
export async function saveEdits(session: Session): Promise<void> {
  const workspace = session.openWorkspace;
  if (!workspace?.isChanged) return;
  const { location } = await session.cib();
  const older = workspace.isResumed ? undefined : findDraft(location, session.env);
  if (older) session.say('warning', `replacing the saved edits from ${savedAt(older)}`);
  if (saveDraft(location, session.env, workspace, session.now())) {
    session.say('info', 'uncommitted edits saved: `configure resume` restores them');
  } else session.say('warning', 'uncommitted edits are lost: they could not be saved');
}

const savedAt = ({ time }: Draft): string => `${new Date(time).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

/** On a terminal, report an existing draft. It does not prompt, so that pasted commands keep running. */
export async function reportSavedEdits(session: Session): Promise<void> {
  if (!session.canAsk || saysYes(session.options) || session.options.no) return;
  const draft = findDraft((await session.cib()).location, session.env);
  if (!draft) return;
  session.say(
    'info',
    `found uncommitted edits from ${savedAt(draft)}: \`resume\` restores them, \`resume drop\` discards them`,
  );
}

/** Delete the draft once its edits are committed or discarded. */
export async function discardSavedEdits(session: Session): Promise<void> {
  const { location } = await session.cib();
  dropDraft(location, session.env);
}
