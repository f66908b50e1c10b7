import { Configuration } from '../../../lib/editing/workspace.js';
import {
  CONSTRAINTS_OUTPUT,
  OPERATIONS_OUTPUT,
  PLACES_OUTPUT,
  RESOURCES_OUTPUT,
  SIMULATION_OUTPUT,
} from '../../answer/tools.js';
import { many, nothing, optional, sequence } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { succeeded } from '../../result.js';
import type { Session } from '../../session.js';
import { showTool } from '../../tool.js';
import { node, resource } from '../arguments.js';
import { currentCib } from '../schedule.js';
import { resourceIds } from '../selector.js';

const tool = async (session: Session, args: readonly string[]) =>
  succeeded(await showTool(session, 'crm_resource', args));

async function locate(words: readonly string[], session: Session) {
  // The tool reports an unreadable CIB itself.
  const ids = await currentCib(session).then(
    (cib) => resourceIds(new Configuration(cib), words),
    () => words,
  );
  let ok = true;
  for (const id of ids) ok = (await showTool(session, 'crm_resource', ['--locate', '--resource', id])) && ok;
  return succeeded(ok);
}

export const STATUS = command({
  name: 'status',
  readsStatus: true,
  aliases: ['show', 'list'],
  summary: 'Show the status of resources',
  help: 'Defaults to all resources. For specified resources, shows the nodes on which they run.',
  examples: ['status', 'status vip'],
  effect: 'reads',
  grammar: many(resource),
  output: RESOURCES_OUTPUT,
  run: (ids, session) => (ids.length > 0 ? locate(ids, session) : tool(session, ['--list'])),
});

export const LOCATE = command({
  name: 'locate',
  readsStatus: true,
  summary: 'Show where resources run',
  effect: 'reads',
  grammar: many(resource, 1),
  output: PLACES_OUTPUT,
  run: locate,
});

export const OPERATIONS = command({
  name: 'operations',
  readsStatus: true,
  summary: 'Show the operation history',
  help: 'Optionally filtered by resource and node.',
  effect: 'reads',
  grammar: sequence({ id: optional(resource), node: optional(node) }),
  output: OPERATIONS_OUTPUT,
  run: ({ id, node: name }, session) =>
    tool(session, ['-O', ...(id === undefined ? [] : ['-r', id]), ...(name === undefined ? [] : ['-N', name])]),
});

export const CONSTRAINTS = command({
  name: 'constraints',
  summary: 'Show the constraints that affect a resource',
  help: 'Lists the locations and colocations of its top-level resource. Orders, tickets and the constraints of members follow as messages. `describe` shows all of them together.',
  effect: 'reads',
  grammar: resource,
  output: CONSTRAINTS_OUTPUT,
  async run(id, session) {
    if (!(await showTool(session, 'crm_resource', ['-a', '-r', id]))) return succeeded(false);
    const { omittedConstraints } = await import('../../describe/constraints.js');
    const cib = await currentCib(session);
    for (const text of omittedConstraints(cib, id, session.now().getTime())) {
      // Scripts parse the tool's output.
      if (session.answer || session.isOnTerminal) session.say('info', text);
      else session.console.err(`INFO: ${text}\n`);
    }
    return succeeded(true);
  },
});

export const SCORES = command({
  name: 'scores',
  readsStatus: true,
  summary: 'Show the allocation scores',
  effect: 'reads',
  grammar: nothing,
  output: SIMULATION_OUTPUT,
  run: async (_, session) => succeeded(await showTool(session, 'crm_simulate', ['-sUL'])),
});
