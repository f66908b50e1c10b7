import { nothing } from '../../grammar/argument.js';
import { command, type Message } from '../../level.js';
import { checkSettings } from '../review.js';

export const VERIFY = command({
  name: 'verify',
  edits: () => false,
  summary: 'Check the configuration',
  help:
    'Validates the configuration against its schema, checks references and ordering cycles, and checks parameters and timeouts against ' +
    'agent metadata. `commit` runs the same checks on changed objects.',
  grammar: nothing,
  async run(_, session) {
    const { pendingCommit } = await import('../../following.js');
    const { verify } = await import('../../../tools/configuration/workspace/verify.js');
    const [workspace, client] = [await pendingCommit(session, 'error'), await session.cib()];
    const { errors, findings, accepted } = await verify(workspace, client, await checkSettings(session), session.now());
    const messages: Message[] = [...errors.map((text) => ({ level: 'error' as const, text })), ...findings];
    return { messages, failed: !accepted || session.conflict !== undefined };
  },
});
