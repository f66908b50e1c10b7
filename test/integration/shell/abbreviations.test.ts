import { readFileSync } from 'node:fs';
import t from 'tap';
import { entryOf } from '../../../shell/lookup.js';
import { targetOf } from '../../../shell/target.js';
import { ROOT } from '../../shell/harness.js';

/** One line for each level of the last release, with its commands. */
const RELEASED = readFileSync('test/golden/released-commands.txt', 'utf8').trim().split('\n');

/** Every prefix of a name, and its first letter with any one or two later letters. */
function abbreviationsOf(name: string): string[] {
  const [first = '', ...rest] = name;
  const prefixes = [...name].map((_, at) => name.slice(0, at + 1));
  const picks = rest.flatMap((second, at) => ['', ...rest.slice(at + 1)].map((third) => first + second + third));
  return [...prefixes, ...picks];
}

for (const line of RELEASED) {
  const [path = '', list = ''] = line.split(': ');
  t.test(`new commands of ${path} take no abbreviation from a released one`, async (t) => {
    const names = list.split(' ');
    const level = (await targetOf(ROOT, path.replace('crm', ''))).levels.at(-1) ?? ROOT;
    const released = { ...level, entries: level.entries.filter(({ name }) => names.includes(name)) };
    t.same(released.entries.map(({ name }) => name).sort(), [...names].sort());
    const hidden = level.entries.filter((entry) => 'hidden' in entry).map(({ name }) => name);
    const changed = names.flatMap(abbreviationsOf).filter((word) => {
      const before = entryOf(released, word);
      return before !== undefined && !hidden.includes(word) && entryOf(level, word) !== before;
    });
    t.same(changed, []);
  });
}
