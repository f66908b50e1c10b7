/** The arguments of `cib log`. */
import { CibError } from '../../../cib/result/error.js';
import type { JournalEntry } from '../../../lib/clients/cib/client.js';
import { isWithin, type TimeRange } from '../../../lib/history/range.js';
import { type Grammar, mapGrammar } from '../../grammar/argument.js';
import { except, free, fromSources, orAnyName } from '../../grammar/expectation.js';
import type { Reader } from '../../grammar/reader.js';
import { withRange } from '../../grammar/time-range.js';

export const DEFAULT_COUNT = 20;
const OBJECT = orAnyName(fromSources('<id>', (sources) => sources.ids()));
const FILTERS = ['user', 'since', 'until'];

export interface Selection {
  /** Ids, tags, patterns and paths. */
  readonly words: readonly string[];
  readonly count: number;
  readonly user: string | undefined;
  readonly range: TimeRange;
}

const isAtFilter = ({ next = '' }: Reader): boolean => FILTERS.includes(next);

const IDS_AND_COUNT: Grammar<{ words: string[]; count: string | undefined }> = {
  usage: '[<id> ...] [<count>]',
  read(reader) {
    // `log user` and `log user 5` are about an object of that name.
    const lacksValue = reader.left <= 2 && /^\d*$/.test(reader.words[reader.at + 1]?.text ?? '');
    const words: string[] = [];
    while (!isAtFilter(reader) || (lacksValue && words.length === 0)) {
      const text = reader.take(/[^\d.+-].*/, except(OBJECT, words))?.[0];
      if (text === undefined) break;
      words.push(text);
    }
    reader.expect(free('<count>'));
    return { words, count: reader.done || isAtFilter(reader) ? undefined : reader.any(free('<count>')) };
  },
};

function countOf(given: string): number {
  const count = Number(given);
  if (Number.isInteger(count) && count > 0) return count;
  const advice = /^\d+\.\d+/.test(given) ? `: for the changes since a revision, use \`cib diff ${given}\`` : '';
  throw new CibError('EINVAL', `invalid number of changes '${given}'${advice}`);
}

const USER = { flags: ['--user'], keyword: 'user', value: 'NAME', summary: 'only the changes of this user' } as const;

const COUNT = { flags: ['-n', '--count'], value: 'COUNT', summary: 'only this many changes' } as const;

export const SELECTION: Grammar<Selection> = mapGrammar(
  withRange(IDS_AND_COUNT, { user: USER, count: COUNT }),
  (given) => {
    const { input, options, range } = given;
    const count = input.count ?? options.count;
    const limit = range.since === undefined ? DEFAULT_COUNT : Infinity;
    return {
      words: input.words,
      count: count === undefined ? limit : countOf(count),
      user: options.user,
      range,
    };
  },
);

export const isSelected = ({ time, user, sudoUser }: JournalEntry, { range, user: name }: Selection): boolean =>
  isWithin(time, range) && (name === undefined || name === user || name === sudoUser);
