/** Finds the typographic quotes that a word processor or a web page has put around a value. */
import { CibError, tryOrUndefined } from '../../cib/result/error.js';
import { scanWords, typographicQuote } from '../grammar/words.js';
import { linesIn, type SourceText } from './read.js';

/** It quotes no text, which could be part of a password. */
const MESSAGE = `typographic quotes are not treated as quotes: use " or '`;

/** Inside a value, such a character is an apostrophe or part of a sentence. */
function opensQuote(written: string): boolean {
  const value = written.replace(/^[^"'=]*=/, '');
  return typographicQuote(value.charAt(0)) !== undefined;
}

/** @returns an error at each word whose value begins with one */
export function typographicQuotesOf(source: SourceText): CibError[] {
  const lines = (typographicQuote(source.text) && tryOrUndefined(() => linesIn(source))) || [];
  const file = source.file === undefined ? {} : { file: source.file };
  return lines
    .filter(({ text }) => !/^(?:#|xml\s)/i.test(text))
    .flatMap((line) =>
      scanWords(line.text)
        .filter(({ start, end }) => opensQuote(line.text.slice(start, end)))
        .map(({ start }) => new CibError('EINVAL', MESSAGE, { ...line.place(start), ...file })),
    );
}
