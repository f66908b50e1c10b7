import t, { type Test } from 'tap';
import { bench, SMALL } from '../harness.js';

const FILES = {
  // biome-ignore lint/suspicious/noTemplateCurlyInString: a variable of crm syntax
  'a.crm': 'primitive b ocf:heartbeat:Dummy params state=${S}\nproperty stonith-enabled=false\n',
  'v=1.env': 'S=1',
  'saved.xml': SMALL,
};

async function outcomeOf(t: Test, line: string) {
  const directory = t.testdir(FILES);
  const { run, output, result, saved } = bench(directory);
  await run('configure property stonith-enabled=false', 'configure primitive x ocf:heartbeat:Dummy');
  await run(line.replaceAll('./', `${directory}/`));
  return { output: output(), status: result().status, saved: saved() };
}

for (const line of [
  'configure apply ./a.crm --vars=./v=1.env',
  'configure apply --vars=./v=1.env ./a.crm --comment="two words"',
  'configure apply ./a.crm --plan --at=22:00 --snapshot=./saved.xml',
  'configure apply ./a.crm --test=./missing.test',
  'configure apply ./a.crm --confirm=5',
  'configure plan --at=22:00 force',
  'describe --at=22:00 x',
])
  t.test(`${line} means the same as with a space`, async (t) => {
    const expected = await outcomeOf(t, line.replace(/(--\w+)=/g, '$1 '));
    t.notMatch(expected.output, 'syntax');
    t.same(await outcomeOf(t, line), expected);
  });

for (const option of ['--confirm=soon', '--confirm=', '--vars= ./v=1.env', '--plan=no'])
  t.test(`apply refuses ${option}`, async (t) => {
    t.match(await outcomeOf(t, `configure apply ./a.crm ${option}`), { status: 1, output: /syntax|invalid duration/ });
  });
