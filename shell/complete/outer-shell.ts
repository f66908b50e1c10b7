/** The exchange with the completion scripts of bash, zsh and fish. They pass the line, and only show the reply. */

import type { OptionTable } from '../../lib/os/arguments/option.js';
import type { Environment } from '../../lib/os/environment.js';
import { printable } from '../../lib/os/logging/printable.js';
import type { Candidate } from '../grammar/expectation.js';
import { scanWords } from '../grammar/words.js';
import { filesFor } from './files.js';

/** A command line up to the cursor. */
export interface TypedLine {
  /** The finished words after the program's name. */
  readonly before: readonly string[];
  /** The word at the cursor. */
  readonly word: string;
  /** These words as they were typed, with quotes, except that a leading tilde or variable is expanded. */
  readonly quoted: readonly string[];
  /** With the line's assignments that select a CIB. */
  readonly env: Environment;
  /** The file name at the cursor, if it follows `<` or `>`. */
  readonly redirection: string | undefined;
}

/** Candidates for the end of a line. */
export interface Offer {
  readonly candidates: readonly Candidate[];
  /** The end of the word at the cursor that each candidate must begin with. */
  readonly partial: string;
}

export const NO_OFFER: Offer = { candidates: [], partial: '' };

const ASSIGNMENT = /^\w+=/;
const REDIRECTION = /^[\d&]?(?:>>?|<)/;
/** The characters that are special to bash outside quotes. */
const SPECIAL = /[ !"#$&'()*;<>?[\\\]`{|}~]/g;

function wordsAtCursor(line: string) {
  const words = scanWords(line);
  const last = words.at(-1);
  const isTyping = last?.end === line.length;
  return { finished: isTyping ? words.slice(0, -1) : words, current: isTyping ? last : undefined };
}

/** Expands `~/` and `$NAME/` at the start of a word or value. */
const expanded = (text: string, env: Environment): string =>
  text.replace(/(?<=^|^[\w-]+=)(?:~|\$(\w+)|\$\{(\w+)\})(?=\/)/, (typed, plain, braced) => {
    return env[plain ?? braced ?? 'HOME']?.replace(SPECIAL, '\\$&') ?? typed;
  });

const unquoted = (text: string): string => scanWords(text)[0]?.text ?? '';

export function typedLine(line: string, env: Environment): TypedLine {
  const { finished, current } = wordsAtCursor(line);
  const program = finished.findIndex(({ text }) => !ASSIGNMENT.test(text));
  const all = [...finished, current].map((word) => expanded(word ? line.slice(word.start, word.end) : '', env));
  const assignments = all
    .slice(0, Math.max(0, program))
    .map((text) => /^(CIB_(?:file|shadow\w*)|CRM_HOST)=(.*)/s.exec(unquoted(text)));
  const quoted = all.slice(program + 1);
  const texts = quoted.map(unquoted);
  const previous = quoted.at(-2) ?? '';
  const last = quoted.at(-1) ?? '';
  const isRedirection = REDIRECTION.test(last) || REDIRECTION.exec(previous)?.[0] === previous;
  return {
    before: texts.slice(0, -1),
    word: texts.at(-1) as string,
    quoted,
    env: { ...env, ...Object.fromEntries(assignments.flatMap((match) => (match ? [match.slice(1)] : []))) },
    redirection: isRedirection ? unquoted(expanded(last.replace(REDIRECTION, ''), env)) : undefined,
  };
}

export const fileOffer = (partial: string): Offer => ({
  candidates: filesFor(partial).map((text) => ({ text, open: text.endsWith('/') })),
  partial,
});

/** The long options of a table; also the short one that has been typed. */
export function optionOffer(table: OptionTable, partial: string): Offer {
  const candidates = Object.entries(table)
    .filter(([, { hidden, deprecated }]) => !hidden && !deprecated)
    .flatMap(([name, { short, help }]) => {
      const about = help.replace(/\s+/g, ' ').split(/\. |; | \(/)[0] as string;
      return [`--${name}`, ...(partial === `-${short}` ? [partial] : [])].map((text) => ({ text, about }));
    });
  return { candidates, partial };
}

/** The length of the part of a word that zsh leaves alone. Its script has the same pattern. */
const headOf = (word: string): number => /^.*[:=/]/s.exec(word)?.[0].length ?? 0;

/**
 * One candidate on each line. For bash and zsh, a first line says whether a space may follow.
 * @param shell absent for crmsh's form of `--compgen`: quoted words, from their last colon
 * @param replaced the text that bash will replace, which depends on its word breaks and on open quotes
 */
export function reply({ candidates, partial }: Offer, line: string, shell?: string, replaced = ''): string {
  const { text: word = '', open: quote } = wordsAtCursor(line).current ?? {};
  // Names are untrusted, and the terminal would interpret control characters.
  const matching = candidates.filter(({ text }) => text.startsWith(partial) && !/\p{C}/u.test(text));
  const lines = matching.map(({ text, about = '' }) => {
    const rest = text.slice(partial.length);
    if (shell === 'bash') return replaced + quotedForBash(rest, quote);
    if (shell === 'zsh') return word.slice(headOf(word)) + rest;
    if (shell === 'fish') return `${word}${rest}\t${printable(about.replace(/\s+/g, ' '))}`;
    return quotedForBash(word.slice(word.lastIndexOf(':') + 1) + rest, undefined);
  });
  const isOpen = matching.length > 0 && matching.every(({ open }) => open);
  const heading = shell === 'bash' || shell === 'zsh' ? [isOpen ? 'open' : 'closed'] : [];
  return [...heading, ...new Set(lines)].map((text) => `${text}\n`).join('');
}

/** Bash inserts a candidate verbatim. */
function quotedForBash(text: string, quote: string | undefined): string {
  if (quote === "'") return text.replaceAll("'", "'\\''");
  // Within double quotes, a backslash before ! would stay in the word.
  return quote ? text.replace(/["$\\`]/g, '\\$&').replaceAll('!', '"\\!"') : text.replace(SPECIAL, '\\$&');
}
