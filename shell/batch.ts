import { fromFileError } from '../cib/result/error.js';
import { readPlainText, STANDARD_INPUT } from '../lib/os/fs/text.js';
import { onlyReports } from './effect.js';
import { type LogicalLine, logicalLines } from './grammar/words.js';
import { maskLine } from './line-mask.js';
import { goUp } from './navigate.js';
import { answer, concluded, type LineResult, runLine } from './run.js';
import { type ScriptPart, scriptParts } from './script-input.js';
import type { Session } from './session.js';
import { effectOfLine, targetOf } from './target.js';
import { scriptEcho } from './transcript.js';

/** Exit status if there is no such file. */
const EXIT_UNREADABLE = 2;

/**
 * Run the commands of a file or of standard input, continuing after errors. Edits that are still staged at the end are
 * committed, unless their `commit` failed. After a failed switch to a shadow copy, it stops at the first change.
 * @returns 0 on success, 1 if a command failed, 2 if the file cannot be read, 3 after a followed change that failed
 */
export async function runScript(session: Session, file: string | undefined): Promise<number> {
  const parts = scriptParts(file ?? STANDARD_INPUT);
  const state: ScriptState = { ok: true, isOnWrongCib: false };
  for (;;) {
    let next: IteratorResult<ScriptPart>;
    try {
      next = await parts.next();
    } catch (error) {
      return reportUnreadable(session, file, error);
    }
    if (next.done) return (await leaveAll(session)).status || (state.ok ? 0 : 1);
    const status = await runPart(session, next.value, state);
    if (status !== undefined) return status;
  }
}

interface ScriptState {
  ok: boolean;
  isOnWrongCib: boolean;
}

/** @returns the exit status, if the script ends here */
async function runPart(session: Session, part: ScriptPart, state: ScriptState): Promise<number | undefined> {
  const echo = scriptEcho(session, part.text);
  for (const line of part.lines) {
    session.messages.line = part.linesBefore + line.place(0).line;
    echo(line.place(line.text.length - 1).line);
    if (line.joints.length > 0) await warnOfMisjoins(session, line, part);
    if (line.text.trimStart().startsWith('#')) continue;
    if (state.isOnWrongCib && !(await isHarmless(session, line.text))) return stopOnWrongCib(session, line.text);
    const result = await runLine(session, line.text);
    // A line that only shows help has started no command.
    if (SWITCHES_CIB.test(session.command) && (!result.ok || session.change.effect))
      state.isOnWrongCib = !result.ok && session.cibName === 'live';
    // Later lines may build on the change.
    if (result.isFailedChange) return result.status;
    state.ok &&= result.ok;
    if (result.quits) return state.ok ? result.status : 1;
  }
  echo(Number.POSITIVE_INFINITY);
  return undefined;
}

async function warnOfMisjoins(session: Session, logical: LogicalLine, { linesBefore }: ScriptPart): Promise<void> {
  const { misjoinsIn } = await import('./syntax/continuations.js');
  const joints = logical.joints.map((joint) => ({ ...joint, line: linesBefore + joint.line }));
  for (const { error } of misjoinsIn({ ...logical, joints })) session.say('warning', error.message);
}

/** A pipe can fail after some of its lines have run. Their staged edits may be incomplete, and are not committed. */
async function reportUnreadable(session: Session, file: string | undefined, error: unknown): Promise<number> {
  const problem = fromFileError(error, file ?? 'standard input');
  const loss = session.openWorkspace?.isChanged ? '; the staged edits were not committed' : '';
  session.messages.line = 0;
  await runImplicit(session, `crm --file ${file}`, async () => {
    session.answer?.failWith(problem);
    session.say('error', `cannot read ${problem.located}${loss}`);
    return { ok: false, status: EXIT_UNREADABLE };
  });
  return EXIT_UNREADABLE;
}

const SWITCHES_CIB = /(^|\.)cib\.(new|use|import)$/;
/** With these commands of `cib`, a script can recover from a failed switch. */
const SHADOW_COMMANDS = ['new', 'use', 'import', 'reset', 'delete'];

/** Whether a line that was meant for a shadow copy leaves the live CIB unchanged. */
async function isHarmless(session: Session, line: string): Promise<boolean> {
  const target = await targetOf(session.level, line);
  const { command, levels, words } = target;
  if (!command) return words.length === 0;
  const effect = effectOfLine(session, target);
  if (onlyReports(effect) || effect === 'session') return true;
  const { name } = levels.at(-1) ?? session.level;
  return name === 'options' || (name === 'cib' && SHADOW_COMMANDS.includes(command.name));
}

async function stopOnWrongCib(session: Session, line: string): Promise<number> {
  const masked = maskLine(session, await targetOf(session.level, line));
  const { status } = await runImplicit(session, `crm ${masked()}`, async () => {
    session.answer?.failWith('refused');
    session.say('error', 'script stopped: the switch to a shadow copy failed, so this line would act on the live CIB');
    return { ok: false, status: 1 };
  });
  return status;
}

/** Commit the remaining staged edits, reported as an implicit `quit`. */
async function leaveAll(session: Session): Promise<LineResult> {
  const leave = async () => {
    let ok = true;
    while (session.stack.length > 1) ok = (await goUp(session, true)) && ok;
    return { ok, status: ok ? 0 : 1 };
  };
  return runImplicit(session, 'crm quit', () => concluded(session, leave));
}

/** Run an implicit step. With JSON or XML output it gets a document, like a command. */
const runImplicit = (session: Session, request: string, act: () => Promise<LineResult>): Promise<LineResult> =>
  session.options.format === 'text' ? act() : answer(session, request, act);

/** Run the user's rc file. Failures are reported, but are not fatal. */
export async function runStartup(session: Session, file: string): Promise<void> {
  let script = '';
  try {
    script = readPlainText(file);
  } catch (error) {
    session.say('error', fromFileError(error, file).located);
  }
  for (const { text } of logicalLines(script)) {
    if (!(await runLine(session, text, 'never')).ok) session.say('error', `Error in RC file: ${file}`);
  }
  while (session.stack.length > 1) await goUp(session, true);
}
