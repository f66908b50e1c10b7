import type { AnswerBuilder } from './answer/answer.js';
import type { Command, CommandResult } from './level.js';
import { linesText } from './result.js';
import type { Session } from './session.js';

/** Print a command's messages and result. */
export async function show(
  session: Session,
  command: Pick<Command, 'render' | 'output'>,
  { messages = [], value, onTerminal }: CommandResult,
): Promise<void> {
  for (const message of messages) session.tell(message);
  if (value !== undefined && session.options.format === 'text') {
    const plain = (): string =>
      command.render?.text?.(value, session) ?? (Array.isArray(value) ? linesText(value) : String(value));
    await print(session, await inForm(session, plain, onTerminal));
    const note = command.render?.note?.(value);
    if (note) session.console.err(note);
  } else if (value !== undefined && session.answer) await storeResult(session, session.answer, command, value);
  if (!session.previews?.hasRun) session.messages.releaseWarnings();
}

export const inForm = async (
  { audience }: Session,
  plain: () => string,
  onTerminal: CommandResult['onTerminal'],
): Promise<string> => (audience.isOnTerminal && onTerminal ? onTerminal() : plain());

export async function storeResult(
  session: Session,
  answer: AnswerBuilder,
  { render, output }: Pick<Command, 'render' | 'output'>,
  value: unknown,
): Promise<void> {
  answer.value = value;
  if (session.options.format !== 'xml') return;
  const { resultOf } = await import('./answer/xml.js');
  answer.elements = render?.xml ? render.xml(value, session) : resultOf(value, output);
}

/** In an interactive shell, output longer than the screen goes to the pager. */
async function print(session: Session, text: string): Promise<void> {
  const { page } = session.console;
  const paged = page && session.prompter && text.split('\n').length > (session.console.rows ?? 0);
  if (!paged) session.console.out(text);
  else if (!(await page((await session.preferences()).get('core.pager'), text))) session.console.out(text);
}
