// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are the variables of crm syntax
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { formatText } from '../../../shell/source/format.js';
import { parseVariables } from '../../../shell/source/variable-files.js';
import { SMALL } from '../harness.js';
import { withAgent } from './fixtures.js';

const NO_FENCING = '\nproperty stonith-enabled=false\n';

function start(t: Test, files: Record<string, string>) {
  const directory = t.testdir(files);
  const { run, output, saved } = withAgent(directory);
  return { directory, output, saved, run: (line: string) => run(line.replaceAll('./', `${directory}/`)) };
}

t.test('.env files', async (t) => {
  for (const text of [
    'A=x y\nB=',
    'A=x y\r\n\r\nB=\r\n',
    '# c\nexport  A="x y" # c\n  export B=\'\'',
    'B= # c\nA=1\nA = x y  # c',
  ])
    t.same(Object.fromEntries(await parseVariables(text, 'f')), { A: 'x y', B: '' }, JSON.stringify(text));
  t.same([...(await parseVariables("A='#\r\n$B\\'\nB='\"'", 'f')).values()], ['#\n$B\\', '"']);
  for (const bad of ['hunter2', 'A: hunter2', 'A-B=1', 'A="hunter2', 'A="a" hunter2', 'A=hunter2#x', 'A=#x', '=1'])
    await t.rejects(
      parseVariables(`Z="1\n2"\n${bad}\nY="3"\n`, 'f'),
      { message: /^invalid(?!.*hunter)/, place: { line: 3 } },
      bad,
    );
});

t.test('variables expand to at most 32 MiB in a file', async (t) => {
  const uses = '${V}'.repeat(3000);
  const { run, output } = start(t, {
    'a.crm': `primitive a Web description=${uses}`,
    'a.xml': `<cib><configuration><resources><primitive id="a" description="${uses}"/></resources></configuration></cib>`,
    'big.env': `V=${'x'.repeat(1024 * 1024)}`,
  });
  for (const command of ['check', 'configure apply'])
    for (const file of ['a.crm', 'a.xml']) {
      t.notOk(await run(`${command} ./${file} --vars ./big.env`));
      t.match(output(), new RegExp(`${file}.*input exceeds the limit of 32 MiB of values for its variables`));
    }
});

t.test('apply takes the later value, and is idempotent', async (t) => {
  const { run, output, saved } = start(t, {
    'a.crm': `primitive a Web params state=\${S}${NO_FENCING}`,
    'b.xml': '<cib><configuration><tags><tag id="${T}"><obj_ref id="a"/></tag></tags></configuration></cib>',
    '1.env': 'S=1\nT=all',
    '2.env': 'S="two words\\nop stop"',
  });
  for (const command of ['apply', 'load update']) {
    t.notOk(await run(`configure ${command} ./a.crm`));
    t.match(output(), /a\.crm:1:\d+: state is only a variable/);
  }
  t.ok(await run('configure apply ./a.crm --force'));
  t.ok(await run('configure apply ./a.crm'), 'it is stored already');
  t.match(saved(), 'value="${S}"');
  const line = 'configure apply ./a.crm ./b.xml --vars ./1.env --vars ./2.env';
  t.ok(await run(line));
  t.match(saved(), /value="two words&#\w+;op stop".*<tag id="all"/s);
  await run(line);
  t.match(output(), 'Nothing to change');
});

t.test('--var sets one variable, and wins over the files', async (t) => {
  const { run, output, saved } = start(t, {
    'a.crm': `primitive a Web params state=\${S}${NO_FENCING}`,
    'v.env': 'S=file',
  });
  t.ok(await run('check --var S=1 ./a.crm'), output());
  t.ok(await run("configure apply ./a.crm --var S=0 --var 'S=a=b #c' --vars ./v.env"), output());
  t.match(saved(), 'value="a=b #c"');
  t.notOk(await run('configure apply ./a.crm --var ./v.env'));
  t.match(output(), 'expected NAME=VALUE; for a file, use --vars');
});

t.test('findings have the positions of the file', async (t) => {
  const { run, output } = start(t, {
    'a.crm': `primitive \${A} Web params stat=1\nprimitive \${A}2 Web port=\${NONE}\ngroup g \${A}2 \${A}-missing${NO_FENCING}`,
    'v.env': 'A=a-very-long-name',
  });
  t.notOk(await run('check --vars ./v.env ./a.crm'));
  t.same(output().match(/\d+:\d+(?=: error)/g), ['1:27', '2:26', '3:15']);
});

for (const text of [
  'primitive a Web params password=${X}',
  'clone c a : password=${X}',
  'order o Mandatory: a b c password=${X}',
  'primitive a Web params password ${X}',
  'primitive a Web params ${DB_PASSWORD}',
  'primitive a Web op start timeout=${DB_PASSWORD}',
]) {
  t.test(`no message has the secret of ${text}`, async (t) => {
    const { run, output } = start(t, {
      'a.crm': text + NO_FENCING,
      'v.env': 'X="Hunter2 Hunter3"\nDB_PASSWORD=Hunter4',
    });
    for (const command of ['check', 'configure apply']) await run(`${command} ./a.crm --vars ./v.env`);
    t.match(output(), /^(?!.*Hunter).+$/s);
  });
}

t.test('a plan masks a secret parameter', async (t) => {
  const { run, output } = start(t, {
    'a.crm': `primitive a Web params password=\${X}${NO_FENCING}`,
    'v.env': 'X=Hunter2',
  });
  await run('configure apply ./a.crm --vars ./v.env --plan');
  t.match(output(), /^(?!.*Hunter).*password=/s);
});

t.test('fmt needs no values', async (t) => {
  for (const text of [
    'primitive ${ID} ${AGENT} \\\n\tparams ${N}="${V}" \\\n\top monitor interval=${I} role=${R}',
    'primitive a ${C}:${P}:${T}',
    'monitor ${ID}:${ROLE} ${I}:${T}',
    'location ${ID} ${R} ${SCORE}: ${NODE}',
    'location l { ${A} ${B} } \\\n\trule ${S}: ${A} ${OP} ${V} and date lt ${D}',
    'colocation c ${S}: ${A}:${R} ${B}:${R}',
    'colocation c -${S}: ( ${A} ${B} sequential=${Q} ) ${C}:${R}',
    'order o ${KIND}: ${A}:${X} ${B}:${Y} symmetrical=${S}',
    'rsc_ticket t ${T}: ${A} loss-policy=${P}',
    'node ${ID}: ${NAME}',
    'tag ${T} ${A}',
    'group ${G} ${A} ${B} \\\n\tmeta a=$${B}',
  ])
    t.equal(formatText(text.replaceAll('\\\n', ' ')), `${text}\n`);
  t.throws(() => formatText('colocation c ${S}: a:Bad b'), /Bad.*\$\{S\}/);
});

t.test('apply --plan --snapshot plans against that file, and changes nothing', async (t) => {
  const files = { 'a.crm': `primitive a Web${NO_FENCING}`, 's.xml': SMALL };
  const { run, output, directory } = start(t, files);
  await run('configure apply ./a.crm --plan --snapshot ./s.xml');
  t.match(output(), /^(?=.*\+ primitive a )(?=.*- primitive vip )/s);
  t.notOk(await run('configure apply ./a.crm --snapshot ./s.xml'));
  t.match(output(), '--snapshot requires --plan');
  t.equal(readFileSync(join(directory, 's.xml'), 'utf8'), SMALL);
});

t.test('a plan on a snapshot prints its warnings on a terminal too', async (t) => {
  const directory = t.testdir({ 'a.crm': `primitive a Web op start timeout=1s${NO_FENCING}` });
  const { run, output, file } = withAgent(directory, { rows: 24 });
  await run(`configure apply ${directory}/a.crm --plan --snapshot ${file}`);
  t.match(output(), /\+ primitive a .*WARNING: .*timeout/s);
});

t.test('forgotten values are reported, and fail nothing', async (t) => {
  const { run, output } = start(t, {
    'a.crm': `primitive a Web \\\n params password=x\${Hunter} state=/run/\${Hunter}${NO_FENCING}`,
    'shell.crm': `# \${A}\nprimitive a Web state="echo \${A}" password=\${HA_RSCTMP}/a op start timeout=20s description=$\${A}${NO_FENCING}`,
    'v.env': 'Hunter=1',
  });
  for (const [command, expected] of [
    ['check --strict', /a\.crm:2:9: note: .*--vars/],
    ['configure apply', /WARNING: .*a\.crm:2:9: .*--vars/],
  ] as const) {
    t.ok(await run(`${command} ./a.crm`));
    t.match(output(), expected);
    for (const words of ['./a.crm --vars ./v.env', './shell.crm']) t.ok(await run(`${command} ${words}`));
    t.notMatch(output(), '--vars');
  }
});
