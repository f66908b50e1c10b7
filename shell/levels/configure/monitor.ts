import { CibError } from '../../../cib/result/error.js';
import { editOperations } from '../../../lib/editing/edits.js';
import { makeId, noSuchObject } from '../../../lib/editing/objects.js';
import { replacedMonitors } from '../../agents/added-monitors.js';
import type { Grammar } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { type Monitor, newMonitor, readMonitor } from '../../syntax/monitor.js';
import { vocabularyOf } from '../../syntax/vocabulary.js';
import { onlyResource } from '../selector.js';

const GRAMMAR: Grammar<Monitor> = {
  usage: '<resource>[:<role>] <interval>[:<timeout>]',
  read: (reader, session) => readMonitor(reader, vocabularyOf(session.openWorkspace?.cib.get('validate-with'))),
};

export const MONITOR = command({
  name: 'monitor',
  summary: 'Add a monitor operation to a resource',
  help: 'The cluster checks the primitive at this interval, and recovers it if the check fails or times out.\n\nA monitor without a role does not check a promoted instance. Add one for Promoted, with a different interval.\n\nIt replaces the monitor that `primitive` has added for that role.',
  examples: ['monitor vip 10s:20s', 'monitor drbd:Promoted 9s'],
  effect: 'edits',
  grammar: GRAMMAR,
  isStatement: true,
  async run(monitor, session) {
    const workspace = await session.workspace();
    const resource = onlyResource(workspace, monitor.resource);
    const found = workspace.findResource(resource);
    if (!found) throw noSuchObject(resource);
    if (found.kind.name !== 'primitive') throw new CibError('EINVAL', `${resource} is not a primitive`);
    editOperations(
      workspace,
      resource,
      'monitor',
      (text) => session.say('info', text),
      (editor, primitive) => {
        for (const added of replacedMonitors(primitive, monitor)) editor.discard(added);
        const op = newMonitor(primitive, monitor);
        op.set('id', makeId(op, resource, editor.ids));
        editor.insert(editor.childOf(primitive, 'operations'), op);
      },
    );
  },
});
