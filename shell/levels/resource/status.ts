import {
  CONSTRAINTS_OUTPUT,
  OPERATIONS_OUTPUT,
  PLACES_OUTPUT,
  RESOURCES_OUTPUT,
  SIMULATION_OUTPUT,
} from '../../answer/tools.js';
import { nothing } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { succeeded } from '../../result.js';
import type { Session } from '../../session.js';
import { showEach, showTool } from '../../tool.js';
import { configurationFor, selected, selectedOn, selection, selectionAndNode } from '../resource-selection.js';
import { currentCib } from '../schedule.js';
import { selectResources } from '../selector.js';

const tool = async (session: Session, ...lines: readonly (readonly string[])[]) =>
  succeeded(await showEach(session, 'crm_resource', lines));

/** An unknown id does not keep the others from being shown. */
async function locate(words: readonly string[], session: Session) {
  const configuration = await configurationFor(session, words);
  const ids = words.flatMap((text) => selectResources(configuration, [text], 'named'));
  return tool(session, ...ids.map((id) => ['--locate', '--resource', id]));
}

export const STATUS = command({
  name: 'status',
  readsStatus: true,
  aliases: ['show', 'list'],
  summary: 'Show the status of resources',
  help: 'Defaults to all resources. For specified resources, shows the nodes on which they run.',
  examples: ['status', 'status vip'],
  effect: 'reads',
  grammar: selection({ isOptional: true }),
  output: RESOURCES_OUTPUT,
  run: (ids, session) => (ids.length > 0 ? locate(ids, session) : tool(session, ['--list'])),
});

export const LOCATE = command({
  name: 'locate',
  readsStatus: true,
  summary: 'Show where resources run',
  effect: 'reads',
  grammar: selection(),
  output: PLACES_OUTPUT,
  run: locate,
});

export const OPERATIONS = command({
  name: 'operations',
  readsStatus: true,
  summary: 'Show the operation history',
  help: 'Optionally filtered by resources and a node. A group or clone stands for its primitives.',
  effect: 'reads',
  grammar: selectionAndNode({ isOptional: true }),
  output: OPERATIONS_OUTPUT,
  async run(words, session) {
    const { ids, node } = await selectedOn(session, words, 'primitives');
    if (ids.length === 0) return tool(session, ['-O']);
    return tool(session, ...ids.map((id) => ['-O', '-r', id, ...(node === undefined ? [] : ['-N', node])]));
  },
});

async function showOmittedConstraints(session: Session, id: string): Promise<void> {
  const { omittedConstraints } = await import('../../describe/constraints.js');
  for (const text of omittedConstraints(await currentCib(session), id, session.now().getTime())) {
    session.messages.addBeside({ level: 'info', text });
  }
}

export const CONSTRAINTS = command({
  name: 'constraints',
  summary: 'Show the constraints that affect resources',
  help: 'Lists the locations and colocations of the top-level resource. Orders, tickets and the constraints of members follow as messages. `describe` shows all of them together.',
  effect: 'reads',
  grammar: selection(),
  output: CONSTRAINTS_OUTPUT,
  async run(words, session) {
    for (const id of await selected(session, words, 'outermost')) {
      if (!(await showTool(session, 'crm_resource', ['-a', '-r', id]))) return succeeded(false);
      await showOmittedConstraints(session, id);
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
