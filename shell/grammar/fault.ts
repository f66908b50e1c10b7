import { CibError } from '../../cib/result/error.js';
import { unescaped } from './variables.js';
import type { LogicalLine, Word } from './words.js';

/** A syntax error in a command, with the position of the offending word. */
export class SyntaxFault extends CibError {
  constructor(
    /** What was expected, or what is wrong. */
    readonly problem: string,
    readonly words: readonly Word[],
    /** Index of the word at fault; `words.length` if the line ended too early. */
    readonly at: number,
    /** The construct being parsed; the command's name by default. */
    readonly context: string = words[0]?.text ?? '',
  ) {
    super('EINVAL', describe(problem, words, at, context));
  }

  /** Offset of the fault in the line that was read. */
  get offset(): number {
    return this.words[this.at]?.start ?? this.words.at(-1)?.end ?? 0;
  }
}

/** The same fault, but quoting the words as they were before their variables were replaced. */
export function asWritten(fault: SyntaxFault, written: readonly Word[]): SyntaxFault {
  const at = written.findIndex(({ end }) => end > fault.offset);
  return new SyntaxFault(unescaped(fault.problem), written, at < 0 ? written.length : at, fault.context);
}

/** Format the message as crmsh does. */
function describe(problem: string, words: readonly Word[], at: number, context: string): string {
  const near = words[at]?.text;
  const line = words.map(({ text }) => text).join(' ');
  return `syntax${context ? ` in ${context}` : ''}: ${problem}${near ? ` near <${near}>` : ''} parsing '${line}'`;
}

/** Add the file, line and column to an error. */
export function located(error: CibError, line: LogicalLine, file: string | undefined): CibError {
  const offset = error instanceof SyntaxFault ? error.offset : (error.place.column ?? 1) - 1;
  const { word } = error.place;
  return new CibError(
    error.code,
    error.message,
    { ...line.place(offset), ...(file !== undefined && { file }), ...(word !== undefined && { word }) },
    error.details,
  );
}
