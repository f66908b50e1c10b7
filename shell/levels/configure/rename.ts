import { CibError } from '../../../cib/result/error.js';
import { isValidId } from '../../../lib/editing/objects.js';
import { sequence, word } from '../../grammar/argument.js';
import { existingId, free } from '../../grammar/expectation.js';
import { command } from '../../level.js';

export const RENAME = command({
  name: 'rename',
  summary: 'Rename an object',
  help: 'All references to the object are updated. The commit restarts a running primitive and its dependants.',
  examples: ['rename vip virtual-ip'],
  grammar: sequence({ from: word(existingId('<id>', (sources) => sources.ids())), to: word(free('<new id>')) }),
  async run({ from, to }, session) {
    if (!isValidId(to)) throw new CibError('EINVAL', `${to}: invalid object id`, { object: to });
    const workspace = await session.workspace();
    const { rename } = await import('../../../lib/editing/edits.js');
    workspace.editInPlace((editor) => rename(editor, from, to, (remark) => session.say('info', remark)));
    const { SECRET, SecretStore, storeAdvice } = await import('../../../lib/agents/secrets.js');
    const { resourceView } = await import('../../../cib/view/resource.js');
    const element = workspace.findResource(to)?.element;
    const parameters = element?.name === 'primitive' ? resourceView(element).parameters : undefined;
    for (const name of parameters?.names() ?? []) {
      if (!parameters?.get(name).definitions.some(({ value }) => value === SECRET)) continue;
      if (SecretStore.of(session.env).has(to, name)) continue;
      session.say('warning', `a secret stays stored under ${from}, so ${to} cannot start: ${storeAdvice(to, name)}`);
    }
  },
});
