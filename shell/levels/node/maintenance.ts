import type { Element } from '../../../cib/xml/element.js';
import { overridesIn } from '../../../lib/attributes/overrides.js';
import { nodeNamed, remoteNodesIn, setAttribute } from '../../../lib/editing/edits.js';
import { editNow, operate } from '../../change/immediate.js';
import { inWordsOf } from '../../change/tool-words.js';
import { many, word } from '../../grammar/argument.js';
import { withWords } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import { succeeded } from '../../result.js';
import type { Session } from '../../session.js';
import { NODE } from '../arguments.js';
import { clearRedundant, redundantMaintenance } from '../redundant-settings.js';
import { nodeIdOf, UNKNOWN_NODE } from './attribute-change.js';
import { nodeName, splitSwitch } from './names.js';
import { MAINTAINED_FIRST } from './relevant.js';

/** Each node once, by default the local one. */
async function nodeNames(session: Session, given: readonly string[]): Promise<string[]> {
  const names = new Set<string>();
  for (const name of given.length > 0 ? given : [undefined]) names.add(await nodeName(session, name));
  return [...names];
}

export const MAINTENANCE = command({
  name: 'maintenance',
  summary: 'Put nodes in maintenance mode',
  help:
    'No resource is started, stopped or monitored on the nodes. Defaults to the local node. Prompts for resources ' +
    'that have their own maintenance setting. With `off`, this is the same as `ready`.',
  effect: 'edits',
  grammar: { ...many(word(withWords(NODE, 'on', 'off'))), usage: '[<node> ...] [on|off]' },
  async run(words, session) {
    const { names: given, last } = await splitSwitch(session, words);
    if (last === 'off') return ready(given, session);
    const names = await nodeNames(session, given);
    const ok = await editNow(session, async (workspace) => {
      const remotes = remoteNodesIn(workspace.cib);
      const unknown = names.find((name) => !workspace.findNode(name) && !remotes.includes(name));
      if (unknown !== undefined) {
        session.answer?.failWith('not-found');
        session.say('error', `Node '${unknown}' not found in CIB`);
        session.say('error', `Failed to update node attributes for ${names.join(', ')}`);
        return false;
      }
      const cleared = await redundantMaintenance(session, workspace, names);
      workspace.edit((editor) => {
        const used = editor.ids;
        const ids = clearRedundant(editor, cleared);
        for (const name of names) {
          const element = editor.findNode(name)?.element ?? (nodeNamed(editor.cib, name) as Element);
          setAttribute(element, 'instance_attributes', ['maintenance', 'true'], used, `nodes-${element.id}`);
        }
        return [...names, ...ids];
      });
      for (const name of names) {
        const owner = workspace.findNode(name)?.element as Element;
        const setting = { owner, kind: 'instance_attributes', name: 'maintenance', value: 'true' };
        for (const text of await overridesIn(await session.cib(), setting)) session.say('warning', text);
      }
      return true;
    });
    return succeeded(ok);
  },
});

export const READY = command({
  name: 'ready',
  summary: 'Take nodes out of maintenance mode',
  help: 'Defaults to the local node.',
  effect: 'edits',
  grammar: many(word(MAINTAINED_FIRST)),
  run: ready,
});

async function ready(given: readonly string[], session: Session): Promise<CommandResult<never> | undefined> {
  const names = await nodeNames(session, given);
  const { endMaintenance } = await import('../../../lib/editing/operations.js');
  const client = await session.cib();
  for (const name of names) if (!(await nodeIdOf(session, name))) return UNKNOWN_NODE;
  return inWordsOf(session, 'crm_attribute', (remarks) =>
    operate(
      session,
      (cib) => endMaintenance(cib, names, (change) => overridesIn(client, change), remarks),
      {},
      remarks,
    ),
  );
}
