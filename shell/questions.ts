import { unlessInterrupted } from './interruption.js';
import type { Session, ShellOptions } from './session.js';
import { isYesOrNo, yesOrNo } from './terminal/answers.js';

export const saysYes = ({ yes, force }: ShellOptions): boolean => yes === true || force;

/** Prompt for yes or no. --yes, --force and --no skip the prompt; without a terminal, the answer is no. */
export async function askYesOrNo(session: Session, question: string): Promise<boolean> {
  const subject = question.replace(/\?\s*$/, '');
  if (saysYes(session.options)) {
    session.say('info', `${subject} (y/N)? Y (${session.options.force ? '--force' : '--yes'})`);
    return true;
  }
  const { prompter } = session;
  const text = `${subject} (y/n)? `;
  if (session.options.no || !session.canAsk) {
    if (session.answer) session.say('info', `${subject} (y/N)? N`);
    return false;
  }
  if (!prompter) return unlessInterrupted(session.console.ask?.(text) ?? Promise.resolve(false));
  for (;;) {
    const answer = yesOrNo(await unlessInterrupted(prompter(text, isYesOrNo)));
    if (answer !== undefined) return answer;
  }
}

/**
 * Prompt for one of the words; a prefix is enough.
 * @returns undefined if the user aborts
 */
export async function choose<Word extends string>(
  session: Session,
  question: string,
  words: readonly Word[],
): Promise<Word | undefined> {
  const isAnswer = (line: string) => [...words, 'abort'].some((each) => each.startsWith(line.trim().toLowerCase()));
  for (;;) {
    const answer = (await (session.prompter ?? session.console.prompt)?.(question, isAnswer))?.trim().toLowerCase();
    if (answer === '') continue;
    // The line editor answers `n` at the end of input.
    if (answer === undefined || answer === 'n' || 'abort'.startsWith(answer)) return undefined;
    const word = words.find((each) => each.startsWith(answer));
    if (word) return word;
  }
}

/** `--yes` and `--no` mean that no question is asked, and neither implies a choice. */
export function canChoose(session: Session): boolean {
  return (session.prompter ?? session.console.prompt) !== undefined && !saysYes(session.options) && !session.options.no;
}
