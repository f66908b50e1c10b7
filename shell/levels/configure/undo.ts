import { CibError } from '../../../cib/result/error.js';
import { nothing } from '../../grammar/argument.js';
import { type Command, command } from '../../level.js';
import { remarks } from '../../result.js';

const stepping = (name: 'undo' | 'redo', summary: string): Command =>
  command({
    name,
    summary,
    help: `One command at a time, for edits since the last commit. For a committed change, use \`cib ${name}\`.`,
    grammar: nothing,
    async run(_, session) {
      const label = (await session.workspace())[name]();
      if (label !== undefined) return remarks(`${name}: ${label}`);
      throw new CibError('ENXIO', `no staged edit to ${name}; for a committed change, use \`cib ${name} <revision>\``);
    },
  });

export const UNDO = stepping('undo', 'Undo the last staged edit');
export const REDO = stepping('redo', 'Redo the staged edit that was last undone');
