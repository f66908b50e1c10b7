import { chmodSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { formatText } from '../../../shell/source/format.js';
import { showAll } from '../../../shell/syntax/printer.js';
import { conformanceCibs } from '../../cib/conformance.js';
import { NEEDS_CASES } from '../../harness/repository.js';
import { bench } from '../harness.js';

const WRITTEN = `

  # The site
primitive   z ocf:heartbeat:Dummy params password='a  b' op start timeout=20s meta priority=1 op monitor
primitive a\u00a0Dummy \\
      fake=1 \\
   state=/x


monitor  a 10s
property stonith-enabled=false batch-limit="3"
location l a rule 5: #uname eq n1
# The end
`;

const FORMATTED = `# The site
primitive z ocf:heartbeat:Dummy \\
\tparams password='a  b' \\
\top start timeout=20s \\
\tmeta priority=1 \\
\top monitor
primitive a Dummy fake=1 state=/x

monitor a 10s
property \\
\tstonith-enabled=false \\
\tbatch-limit="3"
location l a \\
\trule 5: #uname eq n1
# The end
`;

t.test('only white space changes', async (t) => {
  t.equal(formatText(WRITTEN), FORMATTED);
  for (const end of ['\r\n', '\r'])
    t.equal(formatText(`\ufeff${WRITTEN.replaceAll('\n', end)}`), `\ufeff${FORMATTED.replaceAll('\n', end)}`);
  t.equal(formatText(' \n\n'), '');
  t.throws(() => formatText('group g a # both'), /A comment needs a line of its own/);
});

t.test('fmt rewrites the files that it can parse, and keeps their mode', async (t) => {
  const broken = 'primitive  p Dummy\n\nprimitive q Dummy password=hidden op\n';
  const directory = t.testdir({
    'a.crm': WRITTEN,
    'b.crm': broken,
    'c.crm': FORMATTED,
    'd.crm': Buffer.from('# \xe9\n\n', 'latin1'),
  });
  const [a, b, d] = ['a', 'b', 'd'].map((name) => join(directory, `${name}.crm`)) as [string, string, string];
  chmodSync(a, 0o604);
  const { run, output, stdout } = bench(directory);
  t.notOk(await run(`fmt --check ${a}`));
  t.equal(output(), `${a}\n`);
  t.equal(readFileSync(a, 'utf8'), WRITTEN);
  t.notOk(await run(`fmt ${b} ${d}`));
  t.match(output(), /b\.crm:3:37: syntax.*password=\*{6}(?: op)?'\n.*d\.crm: not UTF-8/);
  t.notOk(await run(`fmt ${directory}`));
  t.equal(stdout(), `${a}\n`);
  t.same([readFileSync(a, 'utf8'), statSync(a).mode & 0o777, readFileSync(b, 'utf8')], [FORMATTED, 0o604, broken]);
  t.ok(await run(`fmt --check ${a}`));
});

const cibs = conformanceCibs();

t.test("upstream's configurations get the layout of show", { skip: cibs.length === 0 && NEEDS_CASES }, async (t) => {
  const differing = cibs.filter(({ text }) => {
    // `show` has crmsh's double space there.
    const shown = showAll(parseXml(text)).replaceAll('operations  $', 'operations $');
    return formatText(shown.replaceAll(' \\\n\t', '  ')) !== shown || formatText(shown) !== shown;
  });
  t.same(
    differing.map(({ name }) => name),
    [],
  );
});
