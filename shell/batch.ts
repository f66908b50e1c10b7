import { readFileSync } from 'node:fs';
import { fromFileError, inFile } from '../cib/result/error.js';
import { readText, STANDARD_INPUT } from '../lib/os/fs/text.js';
import { type LogicalLine, logicalLines } from './grammar/words.js';
import { goUp } from './navigate.js';
import { answer, type LineResult, runLine } from './run.js';
import type { Session } from './session.js';

/** Exit status if there is no such file. */
const UNREADABLE = 2;

/**
 * Run the commands of a file, or of standard input, one after the other; a mistake does not stop
 * it. What is still edited at the end is committed, unless its `commit` failed.
 * @returns 0 if all went well, 1 if anything failed, 2 if there is no such file
 */
export async function runScript(session: Session, file: string | undefined): Promise<number> {
  let text: string;
  let lines: LogicalLine[];
  try {
    text = await readText(file ?? STANDARD_INPUT);
    lines = inFile(file ?? STANDARD_INPUT, () => logicalLines(text));
  } catch (error) {
    const problem = fromFileError(error, file ?? 'standard input').located;
    await told(session, `crm --file ${file}`, async () => {
      session.say('error', `cannot read ${problem}`);
      return { ok: false, status: UNREADABLE };
    });
    return UNREADABLE;
  }
  let ok = true;
  const echo = session.options.regression ? echoing(session, text) : () => {};
  for (const line of lines) {
    session.line = line.place(0).line;
    echo(line.place(line.text.length - 1).line);
    const result = await runLine(session, line.text);
    ok &&= result.ok;
    if (result.quits) return ok ? result.status : 1;
  }
  echo(Number.POSITIVE_INFINITY);
  return (await leaveAll(session)).ok && ok ? 0 : 1;
}

/** Whatever is still edited is committed, which is told as if somebody had asked for it. */
async function leaveAll(session: Session): Promise<LineResult> {
  const leave = async () => {
    let ok = true;
    while (session.stack.length > 1) ok = (await goUp(session, true)) && ok;
    return { ok, status: ok ? 0 : 1 };
  };
  return told(session, 'crm quit', leave);
}

/** Do what no line asks for; a program is told of it as of a line. */
const told = (session: Session, request: string, act: () => Promise<LineResult>): Promise<LineResult> =>
  session.options.format === 'text' ? act() : answer(session, request, act);

/** Run the commands that a user wants at the start; what goes wrong there is told, and no hindrance. */
export async function runStartup(session: Session, file: string): Promise<void> {
  for (const { text } of logicalLines(readFileSync(file, 'utf8'))) {
    if (!(await runLine(session, text, 'never')).ok) session.say('error', `Error in RC file: ${file}`);
  }
  while (session.stack.length > 1) await goUp(session, true);
}

/** Shows the lines of a script up to a number, each once. */
function echoing(session: Session, text: string): (until: number) => void {
  const lines = text.replace(/\n$/, '').split('\n');
  let told = 0;
  return (until) => {
    while (told < Math.min(until, lines.length)) session.narrate(`.INP: ${lines[told++]}\n`);
  };
}
