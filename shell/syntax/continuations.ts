/** Backslashes that join lines or escape characters as in crmsh, but probably not as intended. */
import { CibError, tryOrUndefined } from '../../cib/result/error.js';
import {
  type BackslashLoss,
  backslashLossOf,
  type Joint,
  LOST_BACKSLASH,
  type LogicalLine,
  logicalLines,
  scanWords,
} from '../grammar/words.js';
import { clausesOf } from './clauses.js';
import { CLAUSE_START, isStatementStart } from './detached.js';
import { linesIn, type SourceText } from './read.js';

export interface Misjoin {
  readonly code: 'comment-continued' | 'words-merged';
  /** Its place is the backslash. It quotes no text, which could be part of a password. */
  readonly error: CibError;
}

/** A text that is too large has none: its reader reports that. */
const linesToCheck = (source: SourceText): readonly LogicalLine[] =>
  (source.text.includes('\\') && tryOrUndefined(() => linesIn(source))) || [];

export const lostBackslashesOf = (source: SourceText, loss: BackslashLoss): CibError[] =>
  linesToCheck(source)
    .filter(({ text }) => text.includes('\\') && !/^(?:#|xml\s)/i.test(text))
    .flatMap((line) =>
      scanWords(line.text).flatMap((word) => (backslashLossOf(word, line.text) === loss ? line.place(word.start) : [])),
    )
    .map(
      (place) =>
        new CibError('EINVAL', LOST_BACKSLASH[loss], {
          ...place,
          ...(source.file !== undefined && { file: source.file }),
        }),
    );

export const misjoinsOf = (source: SourceText): Misjoin[] =>
  linesToCheck(source).flatMap((line) => misjoinsIn(line, source.file));

export function misjoinsIn(logical: LogicalLine, file?: string): Misjoin[] {
  if (logical.joints.length === 0) return [];
  const at = ({ line, column }: Joint, code: Misjoin['code'], message: string): Misjoin => ({
    code,
    error: new CibError('EINVAL', message, { line, column, ...(file !== undefined && { file }) }),
  });
  if (logical.text.startsWith('#'))
    return swallowingJoints(logical).map((joint) => {
      const problem = `the comment continues into the statement on line ${joint.line + 1}`;
      return at(joint, 'comment-continued', `${problem}: remove the backslash, or comment out that line too`);
    });
  return mergingJoints(logical).map((joint) =>
    at(
      joint,
      'words-merged',
      `the last word of line ${joint.line} runs into the next line: put a space before the backslash`,
    ),
  );
}

/**
 * Joins typed lines as those of a file. Where a file would be refused because two words merge, they stay apart.
 * @param before without its backslash
 */
export function joinTyped(before: string, line: string): string {
  const [logical] = logicalLines(`${before}\\\n${line}`);
  return before + (logical && mergingJoints(logical).length > 0 ? ' ' : '') + line.trimStart();
}

/** One `#` may disable a statement with all its lines, so only a line that is a valid statement itself counts. */
function swallowingJoints({ text, joints }: LogicalLine): Joint[] {
  const starts = joints.filter(({ offset }, at) => {
    const namesOperation = /\bop\s+$/.test(text.slice(joints[at - 1]?.offset, offset));
    return !namesOperation && isStatementStart(text.slice(offset, joints[at + 1]?.offset));
  });
  return starts.filter(({ offset }, at) => tryOrUndefined(() => clausesOf(text.slice(offset, starts[at + 1]?.offset))));
}

/** A long value may be split on purpose: inside quotes, or after one of these. */
const SEPARATORS = ',;:=&?-';

function mergingJoints({ text, joints }: LogicalLine): Joint[] {
  const suspects = joints.filter(({ offset }, at) => {
    const last = text[offset - 1] ?? ' ';
    return (
      /\S/.test(last) && !SEPARATORS.includes(last) && CLAUSE_START.test(text.slice(offset, joints[at + 1]?.offset))
    );
  });
  if (suspects.length === 0 || /^xml\s/i.test(text)) return [];
  let scanned = 0;
  let quote = '';
  return suspects.filter(({ offset, isIndented }) => {
    const word = scanWords(quote + text.slice(scanned, offset)).at(-1);
    scanned = offset;
    quote = word?.open ?? '';
    return quote === '' && (isIndented || word?.text.includes('='));
  });
}
