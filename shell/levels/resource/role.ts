import { resourceView } from '../../../cib/view/view.js';
import { SETTINGS_OUTPUT } from '../../answer/tools.js';
import { many, word } from '../../grammar/argument.js';
import { existingId } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import { reportingOf } from '../../outcome/change.js';
import { rejection } from '../../result.js';
import type { Session } from '../../session.js';
import { roleName, vocabularyOf } from '../../syntax/vocabulary.js';
import { resource } from '../arguments.js';
import { changeByTool } from '../edits.js';
import { resourcesOf } from '../selector.js';
import { setMeta } from './meta.js';

const RESOURCES = many(resource, 1);

async function startOrStop(session: Session, words: readonly string[], kind: 'start' | 'stop'): Promise<CommandResult> {
  if (!(await setMeta(session, words, 'target-role', kind === 'start' ? 'Started' : 'Stopped')))
    return { failed: true };
  // If edits were already staged, this change is staged too, so there is nothing to wait for.
  if (!reportingOf(session) || session.openWorkspace?.isChanged) return {};
  const workspace = await session.workspace();
  return { goals: words.flatMap((text) => resourcesOf(workspace, text)).map(({ id }) => ({ kind, id })) };
}

export const START = command({
  name: 'start',
  summary: 'Start resources',
  help: 'Sets target-role to Started. A group member gets its own setting only if it must differ from the group.',
  examples: ['start vip', 'start vip web'],
  effect: 'edits',
  grammar: RESOURCES,
  run: (words, session) => startOrStop(session, words, 'start'),
});

export const STOP = command({
  name: 'stop',
  summary: 'Stop resources',
  help: 'Sets target-role to Stopped.',
  examples: ['stop web'],
  effect: 'edits',
  grammar: RESOURCES,
  run: (words, session) => startOrStop(session, words, 'stop'),
});

async function setRole(session: Session, id: string, role: string): Promise<CommandResult> {
  const workspace = await session.workspace();
  const found = workspace.findResource(id);
  if (!found || !resourceView(found.element).hasPromotedRole)
    return rejection(found ? 'invalid' : 'not-found', `${id} is not a promotable resource`);
  const name = roleName(role, vocabularyOf(workspace.cib.get('validate-with')));
  const change = ['--meta', '--resource', id, '--set-parameter', 'target-role', '--parameter-value', name];
  if (!(await changeByTool(session, 'crm_resource', change))) return { failed: true };
  return { goals: [{ kind: role === 'Promoted' ? 'promote' : 'demote', id }] };
}

const promotable = word(
  existingId('<rsc>', (sources) => sources.idsWhere((element) => resourceView(element).hasPromotedRole)),
);

export const PROMOTE = command({
  name: 'promote',
  summary: 'Promote a promotable clone',
  help: 'The cluster chooses the node. To switch the primary to another node, use `move`.',
  effect: 'edits',
  grammar: promotable,
  output: SETTINGS_OUTPUT,
  run: (id, session) => setRole(session, id, 'Promoted'),
});

export const DEMOTE = command({
  name: 'demote',
  summary: 'Demote all instances of a promotable clone',
  effect: 'edits',
  grammar: promotable,
  output: SETTINGS_OUTPUT,
  run: (id, session) => setRole(session, id, 'Unpromoted'),
});
