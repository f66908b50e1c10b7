import { CibError } from '../../../cib/result/error.js';
import { isValidId } from '../../../lib/editing/objects.js';
import { sequence, word } from '../../grammar/argument.js';
import { existingId, free } from '../../grammar/expectation.js';
import { optionsAnd } from '../../grammar/options.js';
import { command } from '../../level.js';

const OPTIONS = {
  recursive: { flags: ['-r', '--recursive'], summary: 'also rename the ids that contain the name' },
} as const;

export const RENAME = command({
  name: 'rename',
  summary: 'Rename an object',
  help: 'All references to the object are updated. With --recursive (-r), the name is also replaced in the ids of its members, and of the constraints on it or them; ids without the name stay. The commit restarts a running primitive and its dependants.\n\nRenaming a running resource that is unmanaged or in maintenance mode needs force, since the old id then stops without waiting for its dependants, and the new one does not start. To avoid a restart, use cluster-wide `maintenance on`, rename and commit, `resource refresh`, and check `maintenance off --dry-run`.',
  examples: ['rename vip virtual-ip'],
  effect: 'edits',
  grammar: optionsAnd(
    OPTIONS,
    sequence({ from: word(existingId('<id>', (sources) => sources.ids())), to: word(free('<new id>')) }),
  ),
  async run({ options, input: { from, to } }, session) {
    if (!isValidId(to)) throw new CibError('EINVAL', `${to}: invalid object id`, { object: to });
    const workspace = await session.workspace();
    const { rename } = await import('../../../lib/editing/edits.js');
    const derived = options.recursive ? (await import('./derived-ids.js')).derivedIds(workspace, from, to) : [];
    const renames = [[from, to] as const, ...derived];
    workspace.editInPlace((editor) =>
      renames
        .flatMap(([old, fresh]) => rename(editor, old, fresh, (remark) => session.say('info', remark)))
        .filter((id) => derived.length === 0 || editor.find(id)),
    );
    for (const [old, fresh] of derived) session.say('info', `renamed ${old} to ${fresh}`);
  },
});
