import { resourceView } from '../../../cib/view/view.js';
import { SETTINGS_OUTPUT } from '../../answer/tools.js';
import { type CommandResult, command } from '../../level.js';
import { rejection } from '../../result.js';
import type { Session } from '../../session.js';
import { roleName, vocabularyOf } from '../../syntax/vocabulary.js';
import { selected, selection, selectionOf } from '../resource-selection.js';
import { metaTargets, selectResources } from '../selector.js';
import { changeAttribute } from './attribute-change.js';
import { setMeta } from './meta.js';
import { RUNNING_FIRST, STOPPED_FIRST } from './relevant.js';

const RUNNING = selection({ expectation: RUNNING_FIRST });

async function startOrStop(session: Session, words: readonly string[], kind: 'start' | 'stop'): Promise<CommandResult> {
  if (!(await setMeta(session, words, 'target-role', kind === 'start' ? 'Started' : 'Stopped')))
    return { failed: true };
  // If edits were already staged, this change is staged too, so there is nothing to wait for.
  if (!session.change.has('changed') || session.openWorkspace?.isChanged) return {};
  const workspace = await session.workspace();
  return { goals: selectResources(workspace, words, 'templates').map((id) => ({ kind, id })) };
}

export const START = command({
  name: 'start',
  summary: 'Start resources',
  help: 'Sets target-role to Started. Starting a group leaves a member stopped that you have stopped separately: start that member too, or use `crm --force`.',
  examples: ['start vip', 'start vip web'],
  effect: 'edits',
  grammar: selection({ expectation: STOPPED_FIRST }),
  run: (words, session) => startOrStop(session, words, 'start'),
});

export const STOP = command({
  name: 'stop',
  summary: 'Stop resources',
  help: 'Sets target-role to Stopped.',
  examples: ['stop web'],
  effect: 'edits',
  grammar: RUNNING,
  run: (words, session) => startOrStop(session, words, 'stop'),
});

export const RESTART = command({
  name: 'restart',
  summary: 'Restart resources',
  help: 'Stops the resources with their dependants, waits, and lets what ran before start again, on its node and in its role where that is possible. Their configuration ends as it was, also after an error or Ctrl-C, so a stopped member of a group stays stopped. Tags and glob patterns select running resources. If you name a stopped resource by its id, it is started.',
  effect: 'edits',
  grammar: RUNNING,
  run: async (words, session) => (await import('./restart.js')).restartSelected(session, words),
});

async function setRole(session: Session, words: readonly string[], role: string): Promise<CommandResult> {
  const workspace = await session.workspace();
  const [first, node] = words;
  if (role === 'Promoted' && node !== undefined && workspace.isNode(node))
    return rejection(
      'invalid',
      `the cluster chooses the node to promote: use \`resource move ${first} ${node} --clear\``,
    );
  const ids = await selected(session, words, 'outermost', workspace);
  for (const id of ids) {
    const found = workspace.findResource(id);
    if (!found || !resourceView(found.element).hasPromotedRole)
      return rejection(found ? 'invalid' : 'not-found', `${id} is not a promotable resource`);
  }
  const name = roleName(role, vocabularyOf(workspace.cib.get('validate-with')));
  const targets = metaTargets(workspace, selectResources(workspace, words, 'named'), 'target-role');
  const failed = await changeAttribute(
    session,
    { set: 'meta_attributes', name: 'target-role' },
    new Map(targets.map((id) => [id, name])),
  );
  if (failed) return failed;
  return { goals: ids.map((id) => ({ kind: role === 'Promoted' ? 'promote' : 'demote', id })) };
}

const PROMOTABLE = selection({
  expectation: selectionOf((sources) => sources.idsWhere((element) => resourceView(element).hasPromotedRole)),
});

export const PROMOTE = command({
  name: 'promote',
  summary: 'Promote promotable clones',
  help: 'The cluster chooses the node. To switch the primary to another node, use `move`.',
  effect: 'edits',
  grammar: PROMOTABLE,
  output: SETTINGS_OUTPUT,
  run: (words, session) => setRole(session, words, 'Promoted'),
});

export const DEMOTE = command({
  name: 'demote',
  summary: 'Demote all instances of promotable clones',
  effect: 'edits',
  grammar: PROMOTABLE,
  output: SETTINGS_OUTPUT,
  run: (words, session) => setRole(session, words, 'Unpromoted'),
});
