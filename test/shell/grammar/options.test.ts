/** The one parser of options, on the table of every command. */

import t from 'tap';
import { runScript } from '../../../shell/batch.js';
import { readArguments, takeOptions } from '../../../shell/grammar/take-options.js';
import { scanWords } from '../../../shell/grammar/words.js';
import { type Command, isLevel } from '../../../shell/level.js';
import { ROOT } from '../../../shell/levels/root/root.js';
import { allEntries } from '../../../shell/lookup.js';
import { bench, SMALL } from '../harness.js';

t.test('every option of every command is read at any place, abbreviated, and with =', async (t) => {
  const { session } = bench(t.testdir());
  const read = (command: Command, line: string) => {
    const { words, own, fault } = takeOptions(session, command, scanWords(line), line);
    const options = [...own].map(([name, values]) => [name, values.map(({ text }) => text)]);
    return { words: words.slice(1).map(({ text }) => text), options, fault: fault?.message };
  };
  let count = 0;
  for (const { path, entry } of await allEntries(ROOT)) {
    if (isLevel(entry)) continue;
    const table = entry.grammar.options ?? {};
    const flags = Object.values(table).flatMap((row) => row.flags);
    for (const [name, row] of Object.entries(table)) {
      const value = row.value === undefined ? '' : '5';
      const spellings = row.flags.flatMap((flag) => {
        const short = flag.slice(0, -1);
        const isUnique = short.length > 2 && flags.filter((each) => each.startsWith(short)).length === 1;
        const attached = flag.startsWith('--') ? `${flag}=${value}` : flag + value;
        return [`${flag} ${value}`, ...(value ? [attached] : []), ...(isUnique ? [`${short} ${value}`] : [])];
      });
      const lines = spellings.flatMap((each) => [`c ${each} a b`, `c a ${each} b`, `c a b ${each}`]);
      const expected = { words: ['a', 'b'], options: [[name, [value]]], fault: undefined };
      t.same(
        lines.map((line) => read(entry, line)),
        lines.map(() => expected),
        `${path.join(' ')} ${row.flags}`,
      );
      count++;
    }
  }
  t.ok(count > 200, `${count} options`);
});

t.test('no command takes an unknown option for a name', async (t) => {
  const { session } = bench(t.testdir());
  const passesOn = ['help', 'watch', 'status', 'verify', 'exclude'];
  for (const { path, entry } of await allEntries(ROOT)) {
    if (isLevel(entry) || (passesOn.includes(entry.name) && path.length === 1) || entry.name === 'exclude') continue;
    const line = `${entry.name} --zzz`;
    const parse = () => readArguments(session, entry, takeOptions(session, entry, scanWords(line), line));
    t.throws(parse, /Unknown option --zzz/, path.join(' '));
  }
});

for (const [line, stored] of [
  ['resource param vip set ip -w', '-w'],
  ['resource param vip set ip -h', '-h'],
  ['resource param vip set ip "--help"', '--help'],
  ['configure set vip.ip -h', '-h'],
  ["resource param vip set ip '--dry-run'", '--dry-run'],
  ['resource param vip set -- ip --dry-run', '--dry-run'],
  ['resource param vip set ip=1 --force', '1'],
  ['configure set vip.ip --force', '--force'],
  ['configure set vip.ip 2 --force', '2'],
  ['configure set vip params.ip -w', '-w'],
  ['configure set --force vip.ip=3', '3'],
  ["configure xpath set --force //nvpair[@name = 'ip'] value=4", '4'],
] as const) {
  t.test(`${line} stores ${stored}`, async (t) => {
    const { run, output, saved } = bench(t.testdir());
    t.ok(await run(line), output());
    t.match(saved(), `name="ip" value="${stored}"`);
  });
}

for (const [line, error] of [
  ['resource param vip set ip --dry-run', /Missing value/],
  ['resource stop vip --comment --dry-run', /--comment needs a value/],
  ['resource stop vip --f', /Ambiguous option --f \(--force, --follow/],
  ['resource stop vip --cib draft', /--cib applies to a whole run/],
  ['resource stop vip -o csv', /Expected -o text, xml or json/],
  ['--forse resource stop vip', /Unknown option --forse \(did you mean --force/],
  ['resource stop vip -hard', /Unknown option -hard/],
  ['--force configure', /--force needs a command/],
  ['configure fencing_topology alpha: power -x', /Unknown option -x/],
] as const) {
  t.test(`${line} is refused`, async (t) => {
    const { run, output, saved } = bench(t.testdir());
    t.notOk(await run(line));
    t.match(output(), error);
    t.equal(saved(), SMALL);
  });
}

t.test('--help in the place of a value, and -h as the only argument, print help', async (t) => {
  const { run, output, saved } = bench(t.testdir());
  for (const line of ['resource param vip set ip --help', 'history exclude -h']) {
    t.ok(await run(line), line);
    t.match(output(), /Usage/, line);
  }
  t.equal(saved(), SMALL);
});

t.test('an option holds for its line only', async (t) => {
  const { run, stdout, session } = bench(t.testdir());
  await run('resource param vip show ip -o json');
  t.match(JSON.parse(stdout()), { result: { value: '10.0.0.1' } });
  await run('resource param vip show ip');
  t.equal(stdout(), '10.0.0.1\n');
  t.equal(session.options.format, 'text');
});

t.test('a line cannot relax the safeguards of its process', async (t) => {
  const { run, output, saved } = bench(t.testdir(), { options: { ifPlan: 'aaaa' } });
  t.notOk(await run('resource stop vip --if-plan bbbb'));
  t.match(output(), '--if-plan already names the plan aaaa');
  t.notOk(await run('resource stop vip --force'));
  t.equal(saved(), SMALL);
});

t.test('a safeguard on a line that only stages is refused, since the commit would not have it', async (t) => {
  const { run, output, session } = bench(t.testdir());
  await run('configure');
  t.notOk(await run('set vip.ip 10.0.0.2 --no-interrupt'));
  t.match(output(), 'give it to `commit`');
  t.notOk(session.openWorkspace?.isChanged);
});

for (const line of ['--no-interupt commit', '--if-plan commit', 'up --if-plan', 'commit --if-plan']) {
  t.test(`a script commits nothing after \`${line}\``, async (t) => {
    const directory = t.testdir({ script: `configure\nset vip.ip 10.0.0.2\n${line}\n` });
    const { session, saved } = bench(directory);
    t.equal(await runScript(session, `${directory}/script`), 1);
    t.equal(saved(), SMALL);
  });
}
