import type { CibError } from '../../cib/result/error.js';
import type { Context } from './context.js';

/** White space, comments and processing instructions before the root element. */
const PROLOGUE = /^(?:\s|<!--[\s\S]*?-->|<\?[\s\S]*?\?>)*/;

/**
 * Log a parse error as libxml2 does: the message, the input line and a caret. The two most common errors use libxml2's
 * wording.
 */
export function logXmlError(context: Pick<Context, 'log'>, error: CibError, text: string): void {
  const { message, line, column } = describeError(error, text);
  const sourceLine = text.split('\n')[line - 1] ?? '';
  const log = (part: string): void => context.log('error', 'pcmk__log_xmllib_err', `XML Error: ${part}`);
  log(`Entity: line ${line}: parser error : ${message}`);
  log(sourceLine);
  log(`${sourceLine.slice(0, column).replace(/[^\t]/g, ' ')}^`);
}

function describeError(error: CibError, text: string): { message: string; line: number; column: number } {
  if (text === '') return { message: 'Document is empty', line: 1, column: 0 };
  const before = (PROLOGUE.exec(text) as RegExpExecArray)[0];
  if (text[before.length] !== '<') {
    const lines = before.split('\n');
    return {
      message: "Start tag expected, '<' not found",
      line: lines.length,
      column: (lines.at(-1) as string).length,
    };
  }
  return { message: error.message, line: error.place.line ?? 1, column: error.place.column ?? 0 };
}
