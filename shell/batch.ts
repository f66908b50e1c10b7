import { readFileSync } from 'node:fs';
import { fromFileError, inFile } from '../cib/result/error.js';
import { readText, STANDARD_INPUT } from '../lib/os/fs/text.js';
import { type LogicalLine, logicalLines } from './grammar/words.js';
import { goUp } from './navigate.js';
import { answer, type LineResult, runLine } from './run.js';
import type { Session } from './session.js';

/** Exit status if there is no such file. */
const EXIT_UNREADABLE = 2;

/**
 * Run the commands of a file or of standard input, continuing after errors. Edits that are still staged at the end are
 * committed, unless their `commit` failed. After a failed switch to a shadow copy, it stops at the first change.
 * @returns 0 on success, 1 if a command failed, 2 if the file cannot be read
 */
export async function runScript(session: Session, file: string | undefined): Promise<number> {
  let text: string;
  let lines: LogicalLine[];
  try {
    text = await readText(file ?? STANDARD_INPUT);
    lines = inFile(file ?? STANDARD_INPUT, () => logicalLines(text));
  } catch (error) {
    const problem = fromFileError(error, file ?? 'standard input').located;
    await runImplicit(session, `crm --file ${file}`, async () => {
      session.say('error', `cannot read ${problem}`);
      return { ok: false, status: EXIT_UNREADABLE };
    });
    return EXIT_UNREADABLE;
  }
  let ok = true;
  let isOnWrongCib = false;
  const echo = session.options.regression ? createEcho(session, text) : () => {};
  for (const line of lines) {
    session.line = line.place(0).line;
    echo(line.place(line.text.length - 1).line);
    if (line.text.trimStart().startsWith('#')) continue;
    if (isOnWrongCib && !(await isHarmless(session, line.text))) return stopOnWrongCib(session, line.text);
    const result = await runLine(session, line.text);
    if (SWITCHES_CIB.test(session.command) && !(result.ok && HELP_OPTION.test(line.text)))
      isOnWrongCib = !result.ok && session.cibName === 'live';
    ok &&= result.ok;
    if (result.quits) return ok ? result.status : 1;
  }
  echo(Number.POSITIVE_INFINITY);
  return (await leaveAll(session)).ok && ok ? 0 : 1;
}

const HELP_OPTION = /\s(['"]?)(-h|--help)\1(\s|$)/;
const SWITCHES_CIB = /(^|\.)cib\.(new|use|import)$/;
/** With these commands of `cib`, a script can recover from a failed switch. */
const SHADOW_COMMANDS = ['new', 'use', 'import', 'reset', 'delete'];

/** Whether a line that was meant for a shadow copy leaves the live CIB unchanged. */
async function isHarmless({ level }: Session, line: string): Promise<boolean> {
  const { isReadOnly, targetOf } = await import('./target.js');
  const target = await targetOf(level, line.trim().replace(new RegExp(`^${level.name}\\s`), ''));
  const { command, levels, words } = target;
  if (!command) return words.length === 0;
  if (['cd', 'up', 'quit', 'help', 'ls'].includes(command.name) || isReadOnly(target)) return true;
  const { name } = levels.at(-1) ?? level;
  return name === 'options' || (name === 'cib' && SHADOW_COMMANDS.includes(command.name));
}

async function stopOnWrongCib(session: Session, line: string): Promise<number> {
  const { status } = await runImplicit(session, `crm ${line}`, async () => {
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
  return runImplicit(session, 'crm quit', leave);
}

/** Run an implicit step. With JSON or XML output it gets a document, like a command. */
const runImplicit = (session: Session, request: string, act: () => Promise<LineResult>): Promise<LineResult> =>
  session.options.format === 'text' ? act() : answer(session, request, act);

/** Run the user's rc file. Failed commands are reported, but are not fatal. */
export async function runStartup(session: Session, file: string): Promise<void> {
  for (const { text } of logicalLines(readFileSync(file, 'utf8'))) {
    if (!(await runLine(session, text, 'never')).ok) session.say('error', `Error in RC file: ${file}`);
  }
  while (session.stack.length > 1) await goUp(session, true);
}

/** Returns a function that echoes the script up to a line number, each line once. */
function createEcho(session: Session, text: string): (until: number) => void {
  const lines = text.replace(/\n$/, '').split('\n');
  let echoed = 0;
  return (until) => {
    while (echoed < Math.min(until, lines.length)) session.narrate(`.INP: ${lines[echoed++]}\n`);
  };
}
