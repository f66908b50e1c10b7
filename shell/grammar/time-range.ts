/** `--since` and `--until`, which every list of past things has. */
import type { TimeRange } from '../../lib/history/range.js';
import type { Grammar } from './argument.js';
import { type Expectation, except } from './expectation.js';
import { type OptionTable, type OptionValues, optionsAnd } from './options.js';
import type { Reader } from './reader.js';
import { PAST_TIME } from './time.js';

const RANGE_OPTIONS = {
  since: {
    flags: ['--since'],
    keyword: 'since',
    value: 'TIME',
    type: PAST_TIME,
    summary: 'omit what is older',
  },
  until: {
    flags: ['--until'],
    keyword: 'until',
    value: 'TIME',
    type: PAST_TIME,
    summary: 'omit what is newer',
  },
} as const;

/** The rest of a time that lacks its quotes. */
const TIME_OF_DAY = /^(?:\d\d?:\d\d(?::\d\d)?|\d\d?[ap]m|UTC)$/;

export interface InRange<Table extends OptionTable, Input> {
  readonly range: TimeRange;
  readonly options: OptionValues<Table>;
  readonly input: Input;
}

/**
 * A grammar with these options and others.
 * @param grammar stops before a keyword
 */
export function withRange<const Table extends OptionTable, Input>(
  grammar: Grammar<Input>,
  others: Table,
): Grammar<InRange<Table, Input>> {
  const table = { ...others, ...RANGE_OPTIONS };
  const words: Grammar<Input> = {
    usage: grammar.usage,
    read(reader, session) {
      const input = grammar.read(reader, session);
      const stray = reader.words.slice(0, reader.at + 1).findIndex(({ text }) => TIME_OF_DAY.test(text));
      if (stray >= 0 && (reader.options.has('since') || reader.options.has('until')))
        reader.fail('Put a time of several words in quotes', stray);
      return input;
    },
  };
  const whole = optionsAnd(table, words, `${grammar.usage} [<option> ...]`.trim());
  return {
    ...whole,
    read(reader, session) {
      const { options, input } = whole.read(reader, session);
      const { since, until } = options as OptionValues<typeof RANGE_OPTIONS>;
      return { range: { since, until }, options: options as OptionValues<Table>, input };
    },
  };
}

/** A final `since` or `until` is a name, since no time follows. */
export const isAtBound = ({ next = '', left }: Reader): boolean => Object.hasOwn(RANGE_OPTIONS, next) && left > 1;

/** The words before `since` or `until`. */
export const wordsBeforeRange = (expectation: Expectation, min: 0 | 1 = 0, usage?: string): Grammar<string[]> => ({
  usage: usage ?? (min === 0 ? `[${expectation.title} ...]` : `${expectation.title} [${expectation.title} ...]`),
  read(reader) {
    const words: string[] = [];
    while (!reader.done && !isAtBound(reader)) words.push(reader.any(expectation));
    reader.expect(except(expectation, words));
    return words.length < min ? reader.fail(`Expected ${expectation.title}`) : words;
  },
});
