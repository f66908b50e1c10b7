/** `--if-plan` admits one commit, so a script that has several must be refused before its first. */
import { redirected } from './console.js';
import { onlyReports } from './effect.js';
import { goUp } from './navigate.js';
import { runLine } from './run.js';
import type { ScriptPart } from './script-input.js';
import type { Session } from './session.js';
import { effectOfLine, targetOf } from './target.js';

/** Counts the commits of a silent dry run, up to the first line that fails or that would use up standard input. */
export async function countCommits(session: Session, parts: readonly ScriptPart[]): Promise<number> {
  const other = session.fork({ dryRun: true, ifPlan: undefined, format: 'text' });
  other.stack.push(...session.stack.slice(1));
  const play = async (): Promise<void> => {
    for (const { text } of parts.flatMap(({ lines }) => lines)) {
      if (text.trimStart().startsWith('#')) continue;
      other.messages.line++;
      const target = await targetOf(other.level, text);
      if (target.words.some((word) => ['-', '/dev/stdin'].includes(word.text))) return;
      // `expect` would wait for the effect of a commit.
      if (target.command && target.command.name !== 'plan' && onlyReports(effectOfLine(other, target))) continue;
      const { ok, quits } = await runLine(other, text);
      if (quits || (!ok && !session.options.keepGoing)) return;
    }
    while (other.stack.length > 1) await goUp(other, true);
    await other.previews?.endStep('the end of the script', other.options, other.now);
  };
  const { paint, color } = session.unmaskedConsole;
  try {
    await redirected({ paint, color, out() {}, err() {} }, play);
    return other.previews?.commits?.count ?? 0;
  } finally {
    await other.close();
  }
}
