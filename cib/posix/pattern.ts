import { boundsOf, compile, run } from './program.js';

const CLASSES: Readonly<Record<string, string>> = {
  alpha: 'A-Za-z',
  digit: '0-9',
  alnum: 'A-Za-z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  space: '\\s',
  blank: ' \\t',
  punct: '!-\\/:-@\\[-`{-~',
  print: ' -~',
  graph: '!-~',
  cntrl: '\\x00-\\x1f\\x7f',
  xdigit: '0-9A-Fa-f',
};
/** GNU extensions that `RegExp` shares. Any other escaped letter is a literal. */
const SAME_ESCAPES = /[wWsSbB1-9]/;
const ANCHORS: Readonly<Record<string, string>> = { '<': '\\b(?=\\w)', '>': '\\b(?<=\\w)', '`': '^', "'": '$' };

export interface Pattern {
  test(text: string): boolean;
  /** The leftmost, longest match and its submatches. */
  exec(text: string): readonly (string | undefined)[] | undefined;
}

const MAX_PATTERN_LENGTH = 4096;

/** A POSIX extended regular expression; undefined if it is not valid or too large, and so matches nothing. */
export function posixPattern(source: string): Pattern | undefined {
  const tokens = source.length > MAX_PATTERN_LENGTH ? undefined : tokenize(source);
  if (!tokens) return undefined;
  try {
    // `RegExp` only checks the syntax.
    new RegExp(separateRepetitions(tokens).join(''));
    const program = compile(tokens);
    return { test: (text) => run(program, text) !== undefined, exec: (text) => run(program, text) };
  } catch {
    return undefined;
  }
}

/** `RegExp` rejects a repetition of a repetition, such as `a{2}*`. */
const separateRepetitions = (tokens: readonly string[]): string[] =>
  tokens.map((token, at) => (boundsOf(token) && boundsOf(tokens[at - 1]) ? `.${token}` : token));

/** The pattern's tokens in `RegExp` syntax. */
function tokenize(source: string): string[] | undefined {
  const tokens: string[] = [];
  let openGroups = 0;
  for (let at = 0; at < source.length; at++) {
    const character = source[at] as string;
    if (character === '[') {
      const bracket = readBracket(source, at + 1);
      if (!bracket) return undefined;
      tokens.push(bracket.pattern);
      at = bracket.end;
    } else if (character === '\\') {
      const next = source[++at];
      if (next === undefined) return undefined;
      tokens.push(ANCHORS[next] ?? (SAME_ESCAPES.test(next) || /\W/.test(next) ? `\\${next}` : next));
    } else if (character === '(' && source[at + 1] === '?') {
      return undefined;
    } else if (character === '{') {
      const [bounds] = /^\{(?:\d+|\d*,\d*)\}/.exec(source.slice(at)) ?? [];
      tokens.push(bounds?.replace('{,', '{0,') ?? '\\{');
      at += (bounds?.length ?? 1) - 1;
    } else if (character === ')' && openGroups === 0) {
      tokens.push('\\)');
    } else {
      if (character === '(') openGroups++;
      if (character === ')') openGroups--;
      tokens.push(character);
    }
  }
  return tokens;
}

function readBracket(source: string, start: number): { readonly pattern: string; readonly end: number } | undefined {
  const negated = source[start] === '^';
  const first = negated ? start + 1 : start;
  let members = '';
  for (let at = first; at < source.length; at++) {
    const character = source[at] as string;
    if (character === ']' && at > first) return { pattern: `[${negated ? '^' : ''}${members}]`, end: at };
    const named = /^\[:(\w+):\]/.exec(source.slice(at));
    if (named) {
      const set = CLASSES[named[1] as string];
      if (set === undefined) return undefined;
      members += set;
      at += named[0].length - 1;
    } else if (/^\[[.=]/.test(source.slice(at))) {
      // In the C locale, a collating symbol or an equivalence class is one character.
      const [whole = '', , member] = /^\[([.=])(.)\1\]/s.exec(source.slice(at)) ?? [];
      if (member === undefined) return undefined;
      members += member.replace(/\W/, '\\$&');
      at += whole.length - 1;
    } else members += /[\\\]^[]/.test(character) ? `\\${character}` : character;
  }
  return undefined;
}
