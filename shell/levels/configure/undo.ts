import { CibError } from '../../../cib/result/error.js';
import { nothing } from '../../grammar/argument.js';
import { type Command, command } from '../../level.js';

const stepCommand = (name: 'undo' | 'redo', summary: string): Command =>
  command({
    name,
    summary,
    help: `One command at a time, for edits since the last commit. For a committed change, use \`cib ${name}\`.`,
    grammar: nothing,
    async run(_, session) {
      const label = (await session.workspace())[name]();
      // The step is restored with its original base, which can create or remove a conflict with the cluster.
      if (label !== undefined)
        return { messages: [{ level: 'info', text: `${name}: ${label}` }, ...(await session.follow())] };
      throw new CibError('ENXIO', `no staged edit to ${name}; for a committed change, use \`cib ${name} <revision>\``);
    },
  });

export const UNDO = stepCommand('undo', 'Undo the last staged edit');
export const REDO = stepCommand('redo', 'Redo the staged edit that was last undone');
