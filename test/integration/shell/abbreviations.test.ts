import { readFileSync } from 'node:fs';
import t from 'tap';
import { entryOf, visibleIn } from '../../../shell/lookup.js';
import { targetOf } from '../../../shell/target.js';
import { ROOT } from '../../shell/harness.js';

/** One line for each level of crmsh 4 or 5, with its commands. */
const CRMSH = readFileSync('test/golden/crmsh-commands.txt', 'utf8').trim().split('\n');

/** Every prefix of a name, and its first letter with any one or two later letters. */
function abbreviationsOf(name: string): string[] {
  const [first = '', ...rest] = name;
  const prefixes = [...name].map((_, at) => name.slice(0, at + 1));
  const picks = rest.flatMap((second, at) => ['', ...rest.slice(at + 1)].map((third) => first + second + third));
  return [...prefixes, ...picks];
}

for (const line of CRMSH) {
  const [path = '', list = ''] = line.split(': ');
  t.test(`the abbreviations of ${path}`, async (t) => {
    const theirs = list.split(' ');
    const level = (await targetOf(ROOT, path.replace('crm', ''))).levels.at(-1) ?? ROOT;
    const visible = visibleIn(level);
    const names = visible.map(({ name }) => name);
    const unmarked = visible.filter(({ later }) => !later).map(({ name }) => name);
    t.same(unmarked.toSorted(), theirs.filter((name) => names.includes(name)).sort(), "`later` marks all but crmsh's");
    const exact = level.entries.flatMap(({ name, aliases = [] }) => [name, ...aliases]);
    const words = (all: string[]) => all.flatMap(abbreviationsOf).filter((word) => !exact.includes(word));

    for (const all of [names, unmarked]) {
      const lost = words(all).filter((word) => {
        const [only, other] = all.filter((name) => name.startsWith(word));
        return only && !other && entryOf(level, word)?.name !== only;
      });
      t.same(lost, [], "a prefix works if it is unique among all commands, or among crmsh's");
    }
    const crmsh = { ...level, entries: visible.filter(({ later }) => !later) };
    const changed = words(unmarked).filter((word) => {
      const before = entryOf(crmsh, word);
      return before && !names.some((name) => name.startsWith(word)) && entryOf(level, word) !== before;
    });
    t.same(changed, [], "an abbreviation of crmsh's works, unless it is the prefix of one of our commands");
  });
}
