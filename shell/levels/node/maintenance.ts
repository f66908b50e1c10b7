import type { Element } from '../../../cib/xml/element.js';
import { overridesIn } from '../../../lib/attributes/overrides.js';
import { nodeNamed, remoteNodesIn, setAttribute } from '../../../lib/editing/edits.js';
import { optional } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { succeeded } from '../../result.js';
import { node } from '../arguments.js';
import { changeByTool, editNow } from '../edits.js';
import { clearRedundant, redundantMaintenance } from '../redundant-settings.js';
import { nodeName } from './names.js';

export const MAINTENANCE = command({
  name: 'maintenance',
  summary: 'Put a node in maintenance mode',
  help:
    'No resource is started, stopped or monitored on the node. Defaults to the local node. Prompts for resources ' +
    'that have their own maintenance setting.',
  effect: 'edits',
  grammar: optional(node),
  async run(given, session) {
    const name = await nodeName(session, given);
    const ok = await editNow(session, async (workspace) => {
      const isRemote = remoteNodesIn(workspace.cib).includes(name);
      if (!workspace.findNode(name) && !isRemote) {
        session.answer?.failWith('not-found');
        session.say('error', `Node '${name}' not found in CIB`);
        session.say('error', `Failed to update node attributes for ${name}`);
        return false;
      }
      const cleared = await redundantMaintenance(session, workspace, [name]);
      workspace.edit((editor) => {
        const used = editor.ids;
        const ids = clearRedundant(editor, cleared);
        const element = editor.findNode(name)?.element ?? (nodeNamed(editor.cib, name) as Element);
        setAttribute(element, 'instance_attributes', ['maintenance', 'true'], used, `nodes-${element.id}`);
        return [name, ...ids];
      });
      const owner = workspace.findNode(name)?.element as Element;
      const setting = { owner, kind: 'instance_attributes', name: 'maintenance', value: 'true' };
      for (const text of await overridesIn(await session.cib(), setting)) session.say('warning', text);
      return true;
    });
    return succeeded(ok);
  },
});

export const READY = command({
  name: 'ready',
  summary: 'Take a node out of maintenance mode',
  help: 'Defaults to the local node.',
  effect: 'edits',
  grammar: optional(node),
  run: async (name, session) =>
    succeeded(
      await changeByTool(session, 'crm_attribute', [
        '-t',
        'nodes',
        '-N',
        await nodeName(session, name),
        '-n',
        'maintenance',
        '-v',
        'off',
      ]),
    ),
});
