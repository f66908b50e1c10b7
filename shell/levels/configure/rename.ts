import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { isValidId } from '../../../lib/editing/objects.js';
import { sequence, word } from '../../grammar/argument.js';
import { existingId, free } from '../../grammar/expectation.js';
import { optionsAnd } from '../../grammar/options.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';

const OPTIONS = {
  recursive: { flags: ['-r', '--recursive'], summary: 'also rename the ids that contain the name' },
} as const;

async function warnOfSecrets(session: Session, element: Element | undefined, from: string, to: string): Promise<void> {
  const { SECRET, SecretStore, storeAdvice } = await import('../../../lib/agents/secrets.js');
  const { resourceView } = await import('../../../cib/view/resource.js');
  const parameters = element?.name === 'primitive' ? resourceView(element).parameters : undefined;
  for (const name of parameters?.names() ?? []) {
    if (!parameters?.get(name).definitions.some(({ value }) => value === SECRET)) continue;
    if (SecretStore.of(session.env).has(to, name)) continue;
    session.say('warning', `a secret stays stored under ${from}, so ${to} cannot start: ${storeAdvice(to, name)}`);
  }
}

export const RENAME = command({
  name: 'rename',
  summary: 'Rename an object',
  help: 'All references to the object are updated. With --recursive (-r), the name is also replaced in the ids of its members, and of the constraints on it or them; ids without the name stay. The commit restarts a running primitive and its dependants.\n\nThe maintenance mode of a resource does not prevent the stop: the old id stops without waiting for its dependants, and the new one does not start. To avoid a restart, use cluster-wide `maintenance on`, rename and commit, `resource refresh`, and check `maintenance off --dry-run`.',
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
    for (const [old, fresh] of renames)
      await warnOfSecrets(session, workspace.findResource(fresh)?.element, old, fresh);
  },
});
