import { nothing } from '../../grammar/argument.js';
import { command, type Message } from '../../level.js';
import { verifyAsSet } from '../edits.js';

export const VERIFY = command({
  name: 'verify',
  summary: 'Check the configuration',
  help:
    'Validates the configuration against its schema, checks references, and checks parameters and timeouts against ' +
    'agent metadata. `commit` runs the same checks on changed objects.',
  grammar: nothing,
  async run(_, session) {
    const { errors, findings, accepted } = await verifyAsSet(session, await session.workspace(), false);
    const messages: Message[] = [...errors.map((text) => ({ level: 'error' as const, text })), ...findings];
    return { messages, failed: !accepted };
  },
});
