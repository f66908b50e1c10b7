/** Translates the Perl regular expressions of `receive` to JavaScript. */
import { CibError } from '../../../cib/result/error.js';

/** In Perl, `$` also matches before a final newline: `^OK$` matches the output of `echo OK`. */
const END = '(?=\\n?$)';

const ESCAPES: Readonly<Record<string, string>> = { '\\A': '^', '\\z': '$', '\\Z': END, $: END, '\\h': '[ \\t]' };

const POSIX_CLASSES: Readonly<Record<string, string>> = {
  '[:alnum:]': 'A-Za-z0-9',
  '[:alpha:]': 'A-Za-z',
  '[:ascii:]': '\\x00-\\x7f',
  '[:blank:]': ' \\t',
  '[:cntrl:]': '\\x7f\\x00-\\x1f',
  '[:digit:]': '0-9',
  '[:graph:]': '!-~',
  '[:lower:]': 'a-z',
  '[:print:]': ' -~',
  '[:punct:]': '!-/:-@[-`{-~',
  '[:space:]': '\\s',
  '[:upper:]': 'A-Z',
  '[:word:]': '\\w',
  '[:xdigit:]': '0-9A-Fa-f',
};

/** An escape, a whole character class, `$` or `.`. */
const TOKEN = /\\.|\[\^?\]?(?:\\.|\[:\^?\w+:\]|[^\]\\])*\]|[$.]/gs;

function translateClass(name: string): string {
  const characters = POSIX_CLASSES[name];
  if (characters === undefined) throw new SyntaxError(`unsupported class ${name}`);
  return characters;
}

function translate(token: string, flags: string): string {
  // In Perl, `.` matches a carriage return, and `]` is literal at the start of a class.
  if (token === '.' && !flags.includes('s')) return '[^\\n]';
  return ESCAPES[token] ?? token.replace(/^(\[\^?)\]/, '$1\\]').replace(/(?!^)\[:\^?\w+:\]/g, translateClass);
}

/** @throws CibError `EINVAL` */
export function patternOf(receive: string | undefined): RegExp {
  const [, flags = '', pattern = ''] = /^(?:\(\?([ims]+)\))?(.*)$/s.exec(receive ?? '') ?? [];
  try {
    return new RegExp(
      pattern.replace(TOKEN, (token) => translate(token, flags)),
      flags,
    );
  } catch {
    throw new CibError('EINVAL', `invalid regular expression '${receive}'`);
  }
}
