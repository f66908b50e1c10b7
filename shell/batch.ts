import { CibError, fromFileError } from '../cib/result/error.js';
import { readPlainText, STANDARD_INPUT } from '../lib/os/fs/text.js';
import { safeguardOf } from './change/options.js';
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
 * Run the commands of a file or of standard input, and commit the edits that are still staged at the end. The first
 * error ends the script, and discards them.
 *
 * With `--keep-going`, only a followed change that has failed ends it, or any change after a failed switch to a shadow copy.
 * @returns 0 on success, 1 if a command failed, 2 if the file cannot be read, 3 after a change that has failed
 */
export async function runScript(session: Session, file: string | undefined): Promise<number> {
  let parts: AsyncIterator<ScriptPart> | Iterator<ScriptPart> = scriptParts(file ?? STANDARD_INPUT);
  if (safeguardOf(session) !== undefined && !session.previews) {
    const all: ScriptPart[] = [];
    try {
      for (let next = await parts.next(); !next.done; next = await parts.next()) all.push(next.value);
    } catch (error) {
      return reportUnreadable(session, file, error);
    }
    const refusal = await (await import('./script-safeguards.js')).refusalOfScript(session, all);
    if (refusal) return refuse(session, `crm --file ${file ?? '-'}`, refusal);
    parts = all.values();
  }
  const state: ScriptState = { status: 0, isOnWrongCib: false, hasCommitted: false };
  for (;;) {
    let next: IteratorResult<ScriptPart>;
    try {
      next = await parts.next();
    } catch (error) {
      return reportUnreadable(session, file, error);
    }
    if (next.done) return Math.max((await leaveAll(session)).status, state.status);
    const status = await runPart(session, next.value, state);
    if (status !== undefined) return status;
  }
}

interface ScriptState {
  /** That of its worst line. */
  status: number;
  isOnWrongCib: boolean;
  hasCommitted: boolean;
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
    const status = result.isFailedChange ? result.status : 1;
    // Later lines may build on a change that was followed.
    if ((result.isFailedChange && result.wasFollowed) || (!result.ok && !session.options.keepGoing)) {
      const isLast = part.lines.findLast(({ text }) => !/^\s*(#|$)/.test(text)) === line;
      await abandon(session, isLast, state);
      return status;
    }
    state.hasCommitted ||= session.change.has('changed');
    if (!result.ok) state.status = Math.max(state.status, status);
    if (result.quits) return Math.max(state.status, result.status);
  }
  echo(Number.POSITIVE_INFINITY);
  return undefined;
}

/** Discards the staged edits, and says what the error has cost. */
async function abandon(session: Session, isLast: boolean, { hasCommitted }: ScriptState): Promise<void> {
  const hasEdits = session.openWorkspace?.isChanged === true;
  session.dropWorkspace();
  if (isLast && !hasEdits && !hasCommitted) return;
  const facts = [
    ...(hasEdits ? ['its staged edits were discarded'] : []),
    ...(hasCommitted ? ['its earlier commits stay'] : []),
  ];
  const text = ['the script has stopped', ...facts].join('; ');
  // The failed line has printed the last document.
  if (session.options.format === 'text') session.say('error', text);
  else session.narrate(`${text}\n`);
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
  const problem = 'script stopped: the switch to a shadow copy failed, so this line would act on the live CIB';
  return refuse(session, `crm ${masked()}`, new CibError('ECANCELED', problem));
}

async function refuse(session: Session, request: string, problem: CibError): Promise<number> {
  const { status } = await runImplicit(session, request, async () => {
    session.answer?.failWith(problem);
    for (const text of [problem.message, ...problem.details]) session.say('error', text);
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
