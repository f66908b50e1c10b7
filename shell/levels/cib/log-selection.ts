/** The arguments of `cib log`. */
import { CibError } from '../../../cib/result/error.js';
import type { JournalEntry } from '../../../lib/clients/cib/client.js';
import type { Grammar } from '../../grammar/argument.js';
import { free, fromSources, orAnyName } from '../../grammar/expectation.js';
import type { Reader } from '../../grammar/reader.js';

export const DEFAULT_COUNT = 20;
const OBJECT = orAnyName(fromSources('<id>', (sources) => sources.ids()));
const FILTERS = ['user', 'since', 'until'];

export interface Selection {
  readonly id: string | undefined;
  readonly count: number;
  readonly filters: ReadonlyMap<string, string>;
}

const isAtFilter = ({ next = '' }: Reader): boolean => FILTERS.includes(next);

export const SELECTION: Grammar<Selection> = {
  usage: '[<id>] [<count>] [user <name>] [since <time>] [until <time>]',
  read(reader) {
    // `log user` and `log user 5` are about an object of that name.
    const lacksValue = reader.left <= 2 && /^\d*$/.test(reader.words[reader.at + 1]?.text ?? '');
    const id = isAtFilter(reader) && !lacksValue ? undefined : reader.take(/[^\d.+-].*/, OBJECT)?.[0];
    reader.expect(free('<count>'));
    const given = reader.done || isAtFilter(reader) ? undefined : reader.any(free('<count>'));
    const count = given === undefined ? DEFAULT_COUNT : Number(given);
    if (!Number.isInteger(count) || count < 1) throw new CibError('EINVAL', `invalid number of changes '${given}'`);
    const filters = new Map<string, string>();
    for (;;) {
      const name = reader.keyword(...FILTERS.filter((each) => !filters.has(each)));
      if (name === undefined) break;
      const words = [reader.any(free(name === 'user' ? '<name>' : '<time>'))];
      // A time needs no quotes.
      while (name !== 'user' && !reader.done && !isAtFilter(reader)) words.push(reader.any(free('<time>')));
      filters.set(name, words.join(' '));
    }
    return { id, count: given === undefined && filters.has('since') ? Infinity : count, filters };
  },
};

/** Times are compared in whole seconds, as the log prints them. @throws CibError for an invalid time */
export async function entryFilter({ filters }: Selection, now: Date): Promise<(entry: JournalEntry) => boolean> {
  const { parseTime } = await import('../../../lib/history/moment.js');
  const seconds = (time: number): number => Math.floor(time / 1000);
  const [since = -Infinity, until = Infinity] = [filters.get('since'), filters.get('until')].map((text) => {
    if (text === undefined) return undefined;
    return seconds(parseTime(text, now, 'past'));
  });
  const name = filters.get('user');
  return ({ time, user, sudoUser }) =>
    since <= seconds(time) && seconds(time) <= until && (name === undefined || name === user || name === sudoUser);
}
