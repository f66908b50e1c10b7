import { ignoredAdvice } from '../../../lib/command/crm-conf.js';
import { checkSettings } from '../../change/settings.js';
import { nothing } from '../../grammar/argument.js';
import { type CommandResult, command, type Message } from '../../level.js';
import type { Session } from '../../session.js';

export const VERIFY = command({
  name: 'verify',
  summary: 'Check the configuration',
  help:
    'Validates the configuration against its schema, checks references and ordering cycles, and checks parameters and timeouts against ' +
    'agent metadata. `commit` runs the same checks on changed objects. In a script with staged edits, it fails only if their commit would, and warns of older problems.\n\nIt also names common mistakes, with a code in brackets. This advice does not change the exit status, and the option core.ignore_advice turns it off by code.',
  effect: 'reads',
  grammar: nothing,
  run: (_, session) => verifyConfiguration(session),
});

export async function verifyConfiguration(session: Session): Promise<CommandResult<never>> {
  const { pendingCommit } = await import('../../rebasing.js');
  const { Transaction } = await import('../../../lib/editing/transaction.js');
  const workspace = await pendingCommit(session, 'error');
  const client = await session.cib();
  const checks = { ...(await checkSettings(session)), notes: { ignored: ignoredAdvice(session.env) } };
  const transaction = new Transaction(client, workspace, { checks, now: session.now });
  const { violations, findings, notes = [], accepted } = await transaction.verifyAll();
  // A failure would discard a script's edits, so it must be one that their commit would have too.
  const isExcused = !accepted && session.line > 0 && workspace.isChanged && (await transaction.verify()).accepted;
  const problems = [...violations, ...findings].map((each) =>
    isExcused ? { ...each, level: 'warning' as const } : each,
  );
  // A missing monitor is often intended.
  const advice = notes.map(
    (note) => ({ ...note, level: note.code === 'resource-unmonitored' ? 'info' : 'warning' }) as const,
  );
  const messages: Message[] = [...problems, ...advice];
  const failed = !(accepted || isExcused) || session.conflict !== undefined;
  return {
    messages: [...messages, ...verdictOf(failed, messages)],
    failed,
    reason: session.conflict ? 'conflict' : 'invalid',
  };
}

/** The last line of `verify` on a terminal. */
function verdictOf(failed: boolean, found: readonly Message[]): Message[] {
  const counts = (['error', 'warning'] as const).flatMap((wanted) => {
    const { length } = found.filter(({ level }) => level === wanted);
    return length > 0 ? `${length} ${wanted}${length === 1 ? '' : 's'}` : [];
  });
  const text = `the configuration is ${failed ? 'not ' : ''}valid${counts.length > 0 ? ` (${counts.join(', ')})` : ''}`;
  return [{ level: 'info', text, only: 'terminal' }];
}
