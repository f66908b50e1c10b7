import { nothing } from '../../grammar/argument.js';
import { command, type Message } from '../../level.js';
import { checkSettings } from '../review.js';

export const VERIFY = command({
  name: 'verify',
  edits: () => false,
  summary: 'Check the configuration',
  help:
    'Validates the configuration against its schema, checks references and ordering cycles, and checks parameters and timeouts against ' +
    'agent metadata. `commit` runs the same checks on changed objects.\n\nIt also names common mistakes, with a code in brackets. This advice does not change the exit status, and the option core.ignore_advice turns it off by code.',
  grammar: nothing,
  async run(_, session) {
    const { pendingCommit } = await import('../../following.js');
    const { adviceOn, unmonitoredAdvice, verify } = await import('../../../lib/editing/checks.js');
    const [workspace, client] = [await pendingCommit(session, 'error'), await session.cib()];
    const { errors, findings, accepted } = await verify(workspace, client, await checkSettings(session), session.now());
    const messages: Message[] = [...errors.map((text) => ({ level: 'error' as const, text })), ...findings];
    const givesAdvice = !session.options.regression && errors.length === 0;
    const advice = givesAdvice ? await adviceOn(workspace.cib, session.env, session.now().getTime()) : [];
    for (const { text, code, fix } of advice)
      messages.push({ level: 'warning', text: `${text}${fix ? `: run \`${fix}\`` : ''} [${code}]` });
    const unmonitored = givesAdvice && unmonitoredAdvice(workspace.cib, session.env);
    if (unmonitored) messages.push({ level: 'info', text: unmonitored });
    return { messages, failed: !accepted || session.conflict !== undefined };
  },
});
