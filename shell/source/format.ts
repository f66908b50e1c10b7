/** Lays statements out as `configure show` does. Only white space changes, so a text keeps its meaning. */
import { CibError, throwAll } from '../../cib/result/error.js';
import { located } from '../grammar/fault.js';
import { type LogicalLine, physicalLines } from '../grammar/words.js';
import { clausesOf } from '../syntax/clauses.js';
import { misjoinsIn } from '../syntax/continuations.js';
import { refuseDetached } from '../syntax/detached.js';
import { linesIn } from '../syntax/read.js';

const BOM = '\ufeff';

/**
 * Keeps the order of statements, the comments, one blank line wherever there are any, and the kind of line end.
 * @param file the name to use in errors
 * @throws CibError for a syntax error; its details list the errors in other lines
 */
export function formatText(text: string, file?: string): string {
  const statements = linesIn({ text, file });
  const written = physicalLines(text);
  const lines: string[] = [];
  const errors: CibError[] = [];
  let previous: number | undefined;
  for (const statement of statements) {
    const first = statement.place(0).line;
    const last = statement.place(statement.text.length - 1).line;
    if (previous !== undefined && first > previous + 1) lines.push('');
    previous = last;
    try {
      refuseDetached(statement);
      for (const line of layOut(statement, written.slice(first - 1, last))) lines.push(line);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      errors.push(located(error, statement, file));
    }
  }
  throwAll(errors);
  const end = /\r?\n/.exec(text)?.[0] ?? (text.includes('\r') ? '\r' : '\n');
  return (text.startsWith(BOM) ? BOM : '') + lines.map((line) => line + end).join('');
}

/** @param written the statement's lines in the file, which comments and XML keep */
function layOut(statement: LogicalLine, written: readonly string[]): string[] {
  const { text } = statement;
  if (text.startsWith('#')) return written.map((line) => line.trim());
  const clauses = clausesOf(text);
  // Joining the lines would hide a missing space from `check`.
  if (/^xml\s/i.test(text) || misjoinsIn(statement).length > 0)
    return written.map((line, at) => (at === 0 ? line.trim() : line.trimEnd()));
  const lines = clauses.map((words) => words.map(({ start, end }) => text.slice(start, end)).join(' '));
  return lines.map((line, at) => `${at === 0 ? '' : '\t'}${line}${at === lines.length - 1 ? '' : ' \\'}`);
}
