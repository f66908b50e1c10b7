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
    const listed = grouped.slice(grouped.indexOf('Everyday:'), grouped.indexOf('Examples:'));
    const named = listed.replace(/^( {2}\S+) {2,}.*|^ {4}.*/gm, '$1').replace(/^\S.*?:/gm, '');
    t.same(named.match(/\S+/g)?.sort(), plain.match(/(?<=^ {2})\S+/gm)?.sort(), 'each entry is listed once');
    t.notMatch(plain, 'Everyday:');
    t.match(grouped, examples.at(-1));
    if (level === 'configure') t.ok(grouped.split('\n').length <= 24, `it fits on a screen:\n${grouped}`);
    t.notMatch(grouped, /.{81}/);
  });

t.test('a command without a group precedes the legacy ones', async (t) => {
  t.same(groupedByTask({ examples: [], tasks: {}, legacy: 'old' }, [{ name: 'old' }, { name: 'new' }]), [
    ['More', [{ name: 'new' }]],
    ['Legacy', [{ name: 'old' }]],
  ]);
});
