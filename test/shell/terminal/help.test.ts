import t from 'tap';
import { groupedByTask, HELP_LAYOUTS } from '../../../shell/help-groups.js';
import { bench } from '../harness.js';

for (const [level, { examples }] of Object.entries(HELP_LAYOUTS))
  t.test(`the help of ${level} is grouped on a terminal only`, async (t) => {
    const directory = t.testdir();
    const pipe = bench(directory);
    const terminal = bench(directory, { rows: 24 });
    for (const each of [pipe, terminal]) await each.run(level === 'root' ? 'help' : `help ${level}`);
    const plain = pipe.output();
    const grouped = terminal.output();
    const names = (text: string) =>
      text
        .replace(/^Examples:\n(?:.+\n)+/m, '')
        .match(/^ {2}\S+/gm)
        ?.sort();
    t.same(names(grouped), names(plain), 'each entry is listed once');
    t.notMatch(plain, 'Everyday:');
    t.ok(
      grouped
        .split('\n')
        .slice(0, 23)
        .includes(`  ${examples.at(-1)}`),
      'the examples are on the first screen',
    );
    t.notMatch(grouped, /.{81}/);
  });

t.test('a command without a group precedes the legacy ones', async (t) => {
  t.same(groupedByTask({ examples: [], tasks: {}, legacy: 'old' }, [{ name: 'old' }, { name: 'new' }]), [
    ['More', [{ name: 'new' }]],
    ['Legacy', [{ name: 'old' }]],
  ]);
});
