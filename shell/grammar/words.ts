import { CibError } from '../../cib/result/error.js';
import { countMatches, exceeds } from '../../cib/xml/limits.js';

/** An unquoted word of a command line, with its position. */
export interface Word {
  readonly text: string;
  readonly start: number;
  /** Offset after the last character, closing quote included. */
  readonly end: number;
  /** The quote that is still open at the end of the line, if any. */
  readonly open?: '"' | "'";
  /** The text has the value of a variable, so its offsets are not those of the line. */
  readonly isSubstituted?: boolean;
}

export const plainWords = (texts: readonly string[]): Word[] => {
  let at = 0;
  return texts.map((text) => {
    const start = at;
    at += text.length + 1;
    return { text, start, end: start + text.length };
  });
};

/** Includes the no-break and other Unicode spaces that come with text from web pages. */
const isSpace = (char: string): boolean => char.trim() === '';
/** Characters without a special meaning. */
const PLAIN = /[^\s"'\\]+/y;

/**
 * Split as a POSIX shell does, without expansions: spaces separate, quotes group, and a backslash escapes the next
 * character (within double quotes, only `"` and `\`).
 */
export function scanWords(line: string): Word[] {
  const words: Word[] = [];
  let at = 0;
  while (at < line.length) {
    if (isSpace(line[at] as string)) {
      at++;
      continue;
    }
    const start = at;
    let text = '';
    let open: '"' | "'" | undefined;
    for (; at < line.length; at++) {
      if (open === undefined) {
        PLAIN.lastIndex = at;
        if (PLAIN.test(line)) {
          text += line.slice(at, PLAIN.lastIndex);
          at = PLAIN.lastIndex;
          if (at === line.length) break;
        }
      }
      const char = line[at] as string;
      const next = line[at + 1];
      if (open === undefined && isSpace(char)) break;
      if (char === open) open = undefined;
      else if (open === undefined && (char === '"' || char === "'")) open = char;
      else if (char === '\\' && open !== "'" && next !== undefined && (open === undefined || '"\\'.includes(next))) {
        text += next;
        at++;
      } else text += char;
    }
    words.push(open === undefined ? { text, start, end: at } : { text, start, end: at, open });
  }
  return words;
}

/** Characters that are invalid in XML: most control characters, and unpaired surrogates. */
export const UNPRINTABLE = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/u;

/** @throws CibError if a quote is not closed, or there are characters that no configuration can hold */
export function splitWords(line: string): Word[] {
  const words = scanWords(line);
  checkWords(line, words);
  return words;
}

/**
 * @param words the last words of the line
 * @throws CibError as `splitWords` does
 */
export function checkWords(line: string, words: readonly Word[]): void {
  const invalidAt = line.search(UNPRINTABLE);
  if (invalidAt >= 0) {
    const code = line.charCodeAt(invalidAt).toString(16).toUpperCase().padStart(4, '0');
    throw new CibError('EINVAL', `invalid character U+${code}`, { column: invalidAt + 1 });
  }
  const open = words.at(-1);
  if (open?.open) throw new CibError('EINVAL', 'No closing quotation', { column: open.start + 1 });
}

/** A backslash that continues a line, with its 1-based line and column. */
export interface Joint {
  readonly line: number;
  readonly column: number;
  /** Where the next line begins in the joined text. */
  readonly offset: number;
  /** The next line begins with white space, which the joined text lacks. */
  readonly isIndented: boolean;
}

/** A command that may span lines, each but the last ending in a backslash. */
export interface LogicalLine {
  readonly text: string;
  readonly joints: readonly Joint[];
  /** 1-based line and column of a character of `text`. */
  place(offset: number): { readonly line: number; readonly column: number };
}

/** These limits bound memory use, since parsed words are much larger than their text. Real scripts are far smaller. */
const MAX_SCRIPT_MIB = 32;
const MAX_LINES = 500_000;
const MAX_WORDS = 2_000_000;

const LINE_END = /\r\n?|\n/g;
const COUNTED_WORD = /[^\s()[\]]+/g;

/** The size of a script, which may arrive in parts. */
export class ScriptSize {
  private characters = 0;
  private lines = 0;
  private words = 0;
  /** Counting starts only when there are enough characters to exceed a limit. */
  private readonly uncounted: string[] = [];

  /** @throws CibError `EFBIG` */
  add(text: string): void {
    this.characters += text.length;
    if (this.characters > MAX_SCRIPT_MIB * 1024 * 1024) throw exceeds(MAX_SCRIPT_MIB, 'MiB of crm syntax');
    this.uncounted.push(text);
    if (this.characters <= MAX_LINES) return;
    for (const part of this.uncounted.splice(0)) {
      this.lines += countMatches(part, LINE_END, MAX_LINES);
      if (this.lines > MAX_LINES) throw exceeds(MAX_LINES, 'lines');
      this.words += countMatches(part, COUNTED_WORD, MAX_WORDS);
      if (this.words > MAX_WORDS) throw exceeds(MAX_WORDS, 'words');
    }
  }
}

/**
 * Lines end in LF, CRLF or CR. In a text that has LFs, a CR inside a quoted value belongs to the value.
 * @throws CibError `EFBIG` if the text is too large for a script
 */
export function physicalLines(text: string): string[] {
  new ScriptSize().add(text);
  if (!text.includes('\n')) return text.split('\r');
  return text.split(/\r*\n/).flatMap((line) => {
    if (!line.includes('\r')) return line;
    const lines: string[] = [];
    for (const part of line.split('\r')) {
      const last = lines.at(-1) ?? '';
      const isQuoted = !last.trimStart().startsWith('#') && !last.endsWith('\\') && scanWords(last).at(-1)?.open;
      lines.push(isQuoted ? `${lines.pop()}\r${part}` : part);
    }
    return lines;
  });
}

/** Join continued lines, drop empty ones. */
export function logicalLines(text: string): LogicalLine[] {
  const found: LogicalLine[] = [];
  let parts: Part[] = [];
  const finish = () => {
    const line = joinParts(parts);
    if (line.text !== '') found.push(line);
    parts = [];
  };
  for (const [index, raw] of physicalLines(text).entries()) {
    const trimmed = raw.trim();
    const continued = trimmed.endsWith('\\');
    parts.push({
      text: continued ? trimmed.replace(/\\+$/, '') : trimmed,
      line: index + 1,
      column: raw.length - raw.trimStart().length + 1,
    });
    if (!continued) finish();
  }
  if (parts.length > 0) finish();
  return found;
}

interface Part {
  readonly text: string;
  readonly line: number;
  readonly column: number;
}

function joinParts(parts: readonly Part[]): LogicalLine {
  const whole = parts.map(({ text }) => text).join('');
  const skipped = whole.length - whole.trimStart().length;
  let end = -skipped;
  return {
    text: whole.trim(),
    joints: parts.slice(0, -1).map(({ text, line, column }, at) => {
      end += text.length;
      return { line, column: column + text.length, offset: Math.max(0, end), isIndented: parts[at + 1]?.column !== 1 };
    }),
    place(offset) {
      let left = offset + skipped;
      for (const part of parts) {
        if (left < part.text.length) return { line: part.line, column: part.column + left };
        left -= part.text.length;
      }
      const last = parts.at(-1) as Part;
      return { line: last.line, column: last.column + last.text.length };
    },
  };
}

/** Before a letter or digit, no escape can be meant. The messages quote no word, which could be a password. */
export const LOST_BACKSLASH = {
  error: 'a backslash before a letter or digit is read as an escape and removed: double it to keep it',
  warning: 'a backslash was read as an escape and removed: double it to keep it',
} as const;

export type BackslashLoss = keyof typeof LOST_BACKSLASH;

const QUOTED_OR_ESCAPED = /'[^']*'|"[^"\\]*(?:\\.[^"\\]*)*"|\\[\s"'\\]|(\\.)/gs;

/** Whether a word has lost a backslash before a character that needs no escape, as `a\b` does. */
export function backslashLossOf({ text, start, end }: Word, line: string): BackslashLoss | undefined {
  const typed = line.slice(start, end);
  // Some commands take their arguments verbatim.
  if (!typed.includes('\\') || scanWords(typed)[0]?.text !== text) return undefined;
  const needless = [...typed.matchAll(QUOTED_OR_ESCAPED)].flatMap(([, escaped]) => escaped ?? []);
  if (needless.length === 0) return undefined;
  return /[\p{L}\p{N}]/u.test(needless.join('')) ? 'error' : 'warning';
}

/** The first typographic quote in a text. The parser treats these as ordinary characters. */
export const typographicQuote = (text: string): string | undefined => /[“”„‟«»‘’‚‛]/.exec(text)?.[0];
