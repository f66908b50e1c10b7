/** What may come next on a command's line: an argument, an option or the value of one. */

import { type Expectation, literal } from '../grammar/expectation.js';
import { type GivenValues, type OptionTable, valueExpectation } from '../grammar/options.js';
import { type Arguments, expectationsAfter, takeOptions } from '../grammar/take-options.js';
import type { Word } from '../grammar/words.js';
import type { Command } from '../level.js';
import { LINE_OPTIONS } from '../options.js';
import type { Session } from '../session.js';

const parsed = (session: Session, { split: _, ...alreadySplit }: Command, words: readonly Word[]): Arguments =>
  takeOptions(session, alreadySplit, words, '');

/** The same words without their options. */
export const argumentWords = (session: Session, command: Command, words: readonly Word[]): readonly Word[] =>
  parsed(session, command, words).words;

/**
 * @param words the command's name and the arguments so far, as the command splits them
 * @param hasDash the next word begins with a dash. Only then are crm's own options listed, and those with a keyword.
 */
export function expectedAfter(
  session: Session,
  command: Command,
  words: readonly Word[],
  hasDash: boolean,
): Expectation[] {
  const given = parsed(session, command, words);
  if (given.unfinished) return [valueExpectation(given.unfinished)];
  const expected = expectationsAfter(session, command, given.words);
  if (given.isEnded || expected.some(({ dashes }) => dashes === 'value' || dashes === 'foreign')) return expected;
  const own = command.grammar.options ?? {};
  const offered = Object.fromEntries(Object.entries(own).filter(([, { keyword }]) => hasDash || !keyword));
  const ownFlags = Object.values(own).flatMap(({ flags }) => flags);
  const crm = hasDash ? optionsLeft(LINE_OPTIONS, given.crm).filter(({ title }) => !ownFlags.includes(title)) : [];
  return [...optionsLeft(offered, given.own), ...expected, ...crm];
}

const optionsLeft = (table: OptionTable, given: GivenValues): Expectation[] =>
  Object.entries(table).flatMap(([name, { flags, summary, old, many }]) =>
    old || (given.has(name) && !many) ? [] : flags.map((flag) => literal(flag, summary)),
  );
