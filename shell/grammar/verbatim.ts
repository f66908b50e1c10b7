/** Splits the arguments of commands that take XML, JSON or another command, whose quotes must stay. */

import { looksLikeOption } from './take-options.js';
import type { Word } from './words.js';

/** The rest of the line is one word. */
export function splitWhole(words: readonly Word[], line: string): readonly Word[] {
  const [first] = words;
  // A single quoted argument loses its quotes.
  if (!first || (words.length === 1 && /['"]/.test(line.charAt(first.start)))) return words;
  const { end } = words.at(-1) as Word;
  return [{ text: line.slice(first.start, end), start: first.start, end }];
}

/** A document is one word. Options may precede it, or follow its last bracket. */
export function splitAtDocument(words: readonly Word[], line: string): readonly Word[] {
  if (looksLikeOption(words[0]?.text ?? '')) return words;
  const isQuoted = /['"]/.test(line.charAt(words[0]?.start ?? 0));
  const isClosed = (at: number): boolean => (isQuoted && at === 0) || /[>\]]$/.test(words[at]?.text ?? '');
  const option = words.findIndex(({ text }, at) => isClosed(at - 1) && looksLikeOption(text));
  return option < 0 ? splitWhole(words, line) : [...splitWhole(words.slice(0, option), line), ...words.slice(option)];
}
