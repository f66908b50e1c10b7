import { resourceView } from '../../../cib/view/view.js';
import { NODE } from '../../../lib/editing/objects.js';
import { choice, optional } from '../../grammar/argument.js';
import { command } from '../../level.js';

export const ERASE = command({
  name: 'erase',
  summary: 'Delete the whole configuration',
  help: 'Deletes everything except the nodes; with `nodes`, deletes only the nodes. While resources are running, committing an empty configuration needs `force`.',
  effect: 'edits',
  grammar: optional(choice('nodes')),
  async run(nodes, session) {
    const workspace = await session.workspace();
    workspace.edit((editor) => {
      for (const { kind, element, id } of editor.objects) {
        if ((kind === NODE) !== (nodes !== undefined)) continue;
        if (!resourceView(element).parent) element.remove();
        editor.markRemoved(id);
      }
      return [];
    });
    return undefined;
  },
});
