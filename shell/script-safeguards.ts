/** A safeguard judges a whole script before its first write, by a silent dry run. Each commit is then judged again. */

import { CibError } from '../cib/result/error.js';
import { keepingStreams } from '../lib/os/fs/read.js';
import { cannotGuard } from './admit.js';
import { redirected } from './console.js';
import { allowanceOf, onlyReports } from './effect.js';
import { goUp } from './navigate.js';
import { runLine } from './run.js';
import type { ScriptPart } from './script-input.js';
import type { Session } from './session.js';
import { effectOfLine, type Target, targetOf } from './target.js';

const at = ({ code, message, details }: CibError, place: string): CibError =>
  new CibError(code, `${place}: ${message}`, {}, details);

/** Whether the later lines depend on the copies that this one writes. */
function hidesRest(session: Session, target: Target, isRefused: boolean): boolean {
  const { name } = target.levels.at(-1) ?? session.level;
  return isRefused && name === 'cib';
}

/**
 * Plays the lines up to the first one that fails or hides the rest. Of the later ones, only the effect is known.
 * @returns the refusal of a line by a safeguard that needs no sequence of plans
 */
async function play(other: Session, parts: readonly ScriptPart[]): Promise<CibError | undefined> {
  const lines = parts.flatMap(({ lines: own, linesBefore }) =>
    own.map((line) => ({ text: line.text, number: linesBefore + line.place(0).line })),
  );
  let isKnown = true;
  for (const { text, number } of lines.filter((line) => !line.text.trimStart().startsWith('#'))) {
    other.messages.line = number;
    const target = await targetOf(other.level, text, other.stack[0]);
    const effect = effectOfLine(other, target);
    if (effect && allowanceOf(effect).isUnplanned) return at(cannotGuard(other), `line ${number}`);
    const isRefused = effect !== undefined && allowanceOf(effect).dryRun === 'refused';
    isKnown &&= !hidesRest(other, target, isRefused);
    if (!isKnown) other.dropWorkspace();
    // `expect` would wait for the effect of a commit.
    const isReport = target.command?.name !== 'plan' && onlyReports(effect);
    if (target.command && effect !== 'session' && (!isKnown || isRefused || isReport)) continue;
    const { ok, quits } = await runLine(other, text);
    if (other.previews?.trialRefusal) return at(other.previews.trialRefusal, `line ${number}`);
    if (quits) return undefined;
    isKnown &&= ok || other.options.keepGoing === true;
  }
  if (!isKnown) return undefined;
  while (other.stack.length > 1) await goUp(other, true);
  await other.previews?.endStep('the end of the script', other.options, other.now);
  return other.previews?.trialRefusal;
}

/** @returns undefined also if only the script's single commit would be refused, since that then shows its plan */
export async function refusalOfScript(session: Session, parts: readonly ScriptPart[]): Promise<CibError | undefined> {
  const other = session.fork({ dryRun: true, format: 'text' });
  other.stack.push(...session.stack.slice(1));
  const judge = async (): Promise<CibError | undefined> => {
    const refusal = await play(other, parts);
    const commits = other.previews?.commits;
    if (refusal || !commits || commits.count < 2) return refusal;
    const { objection } = await commits.judge(undefined, session.options, session.env);
    return objection && new CibError(objection.code, `${objection.message}; nothing was changed`);
  };
  const { paint, color } = session.unmaskedConsole;
  try {
    return await keepingStreams(() => redirected({ paint, color, out() {}, err() {} }, judge));
  } finally {
    await other.close();
  }
}
