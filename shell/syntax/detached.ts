/** Lines that a lost backslash has cut off from their statement. */
import { CibError } from '../../cib/result/error.js';
import type { LogicalLine } from '../grammar/words.js';
import { syntaxOfWord } from './kinds.js';

/** How most continuation lines begin. */
export const CLAUSE_START = /^(?:(?:params|meta|op|operations|utilization|attributes|rule)(?:\s|$)|[\w$#.-]+=)/;

export function isStatementStart(text: string): boolean {
  const keyword =
    /^\S*/
      .exec(text)?.[0]
      .replace(/["'\\]/g, '')
      .toLowerCase() ?? '';
  return keyword === 'xml' || keyword === 'monitor' || syntaxOfWord(keyword) !== undefined;
}

export interface SourceLine extends LogicalLine {
  /** The number of the first line that was cut off from this statement. */
  readonly detached?: number;
}

/** Drops the detached lines and marks their statements, so that each statement gets one error. */
export function withoutDetached(lines: readonly LogicalLine[]): SourceLine[] {
  const kept: SourceLine[] = [];
  let last = -1;
  for (const line of lines) {
    const statement = kept[last];
    if (line.text.startsWith('#')) kept.push(line);
    else if (statement && continues(line, statement)) kept[last] = { detached: line.place(0).line, ...statement };
    else last = kept.push(line) - 1;
  }
  return kept;
}

const continues = (line: LogicalLine, statement: LogicalLine): boolean =>
  !isStatementStart(line.text) &&
  isStatementStart(statement.text) &&
  (CLAUSE_START.test(line.text) || line.place(0).column > statement.place(0).column);

/** @throws CibError at the end of a statement that has lost lines */
export function refuseDetached({ detached, text }: SourceLine): void {
  if (detached === undefined) return;
  const advice = 'end each line but the last with a backslash, and leave no blank line or comment between them';
  throw new CibError('EINVAL', `line ${detached} is cut off from this statement: ${advice}`, {
    column: text.length + 1,
  });
}
