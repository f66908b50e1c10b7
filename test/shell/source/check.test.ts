import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CHECKOUT } from '../../harness/examples.js';
import type { BenchOptions } from '../harness.js';
import { withAgent } from './fixtures.js';

const NO_FENCING = 'property stonith-enabled=false\n';

async function check(directory: string, words: string, options: BenchOptions = {}) {
  const { run, output, result } = withAgent(directory, { env: { CIB_file: '' }, ...options });
  await run(`check ${words.replaceAll('DIR', directory)}`);
  return { status: result().status, output: output().replaceAll(`${directory}/`, '') };
}

/** In the text, « and » enclose the place of each finding, in order. `E` is an error, `W` a warning and `N` a note. */
const CASES: readonly (readonly [text: string, ...findings: string[]])[] = [
  ['primitive a Web description="the stat one" params «stat»=/x', 'E is not known>state'],
  ['\ufeff# é\r\nprimitive\ta\u00a0Web description="😀" \\\r\n\tparams «stat»=/x\r\n', 'E is not known>state'],
  ['primitive a Web op start timeout=«5s» op stop timeout=«5s»', 'W for start', 'W for stop'],
  ['primitive a Web op «monitr» interval=10s', "E Action 'monitr'>monitor"],
  ['primitive a Web meta «priorty»=1 is-managed=«flase»', 'E unknown attribute>priority', 'E invalid value>false'],
  ['primitive a Web\nmonitor a 10s:«1s»', 'W smaller than the advised'],
  ['primitive a Web params port=1\nprimitive b Web params port=«1»', 'E violate uniqueness'],
  ['property «batch-limt»=3', 'E unknown attribute>batch-limit'],
  ['primitive a Web\nprimitive «a» Web\nprimitive «a» Web\ngroup g a', 'E Duplicate', 'E Duplicate'],
  [
    'primitive web Web\ngroup g «wbe» «none»\nclone c g\nlocation l c 1: n',
    'E missing object wbe>web',
    'E object none',
  ],
  ['primitive a Web\ngroup g a\ngroup h «a»', 'E already in group:g'],
  ['group g «g»\nlocation l g 1: n', 'E missing object g'],
  ['clone c «c»', 'E missing object c'],
  ['node 1: n1\nnode «n1»', 'E Duplicate node'],
  ['node N1\nnode «1»: n1', 'E Duplicate node'],
  ['primitive a Web params «state»\ngroup g a', 'E has no value'],
  ['primitive «1a» Web\nprimitive b Web\ngroup g b 1a\nclone c g', 'E invalid object id'],
  // An object whose statement is broken counts as defined.
  ['primitive a Web params «state="x»\nmonitor a 10s\ngroup g a\nlocation l g 1: n\ntag t a', 'E No closing quotation'],
  ['«primitve» a Web\norder o Mandatory: a «b»', 'E Unknown command', 'E resource b'],
  ['rsc_template t Web «"»\nprimitive a @t', 'E No closing'],
  ['primitive a Web meta $id=m priority=1 «"»\nprimitive b Web meta $id-ref=m', 'E No closing'],
  ['primitive f stonith:fence_x «"»\nfencing_topology f', 'E No closing'],
  ['node n1 «"»\nnode n2\nprimitive a Web\nlocation l a 1: n1', 'E No closing'],
  // Neither these errors nor a violation of the schema hides the scheduler's findings.
  [
    'primitive a Web op monitor interval=9s on-fail=«blok»\nprimitive b Web\nprimitive c Web\n«x» y\n' +
      'order o1 Mandatory: b c\norder «o2» Mandatory: c b\ngroup g a «none»',
    "E invalid value 'blok'>block",
    'E Unknown command',
    'E ordering cycle',
    'E missing object',
  ],
  [
    'primitive a Web «"»\nprimitive b Web\norder o1 Mandatory: a b\norder «o2» Mandatory: b a',
    'E No closing',
    'E cycle',
  ],
  ['primitive a Web\nlocation l a 1: n1\nfencing_topology n2: «a»', 'E not a stonith'],
  ['node n1\nprimitive a Web\nlocation l a 1: «n2»', 'W referenced node>n1'],
  ['primitive a «systemd:no-such-unit»\nprimitive b systemd:no-such-unit', 'N not checked'],
  ['primitive a «ocf:heartbeat:Wbe»\nprimitive b ocf:heartbeat:Wbe', 'W not checked>ocf:heartbeat:Web'],
  ['primitive a «ocf:other:Web»', 'N not checked'],
  // The scheduler's findings, at each use.
  [
    'primitive a Web op monitor interval=9s role=«Slave»\nprimitive b Web op monitor interval=9s role=«Slave»',
    'W Slave role',
    'W Slave role',
  ],
  ['primitive a Web meta multiple-active=«some»\nprimitive valid Web', "E invalid value 'some'"],
  ['primitive a Web\nrsc_defaults target-role=«Up»', "E Ignoring 'target-role'"],
  ['primitive a Web\nprimitive b Web\nrsc_defaults target-role=«Up»', "E Ignoring 'target-role'"],
  // A bundle has some options of a clone, and a node for each replica.
  [
    'node n1\nprimitive a Web\nlocation l b 1: b-1\nlocation m b 1: «b-2»\n' +
      'bundle b podman image=x replicas=2 network control-port=3123 meta notify=true ordered=true interleave=true primitive a',
    'W referenced node b-2',
  ],
  // Valid, but not what the author meant.
  ['primitive a Web description=Bob’s params «s»tate=“/x” «password»="“y”"', 'E typographic quotes', 'N in clear text'],
  [
    'primitive «a» Web\nclone c a meta promotable=true\nprimitive b Web\norder o Mandatory: c:promote «b»',
    'N primary-unmonitored',
    'E write b:start',
  ],
  [
    'primitive a Web op monitor interval=9s «migration-threshold»=1\nclone c a params «notify»=true state=x',
    'E in operation monitor',
    'E in params',
  ],
  [
    'primitive a Web op start timeout=«1m30s» op stop timeout=«1.5min» op monitor interval=9sek timeout=PT1M30S',
    'E means 60s',
    'E means 60s',
  ],
  [
    'primitive a Web\nlocation l a rule 1: date spec hours=«22-4» weekdays=«0» minutes=0-60 months=6-',
    'E 22-23 and 0-4',
    'E Monday',
  ],
  ['primitive a Web\nlocation l a rule 1: date in start=2090-01-05 end=«2090-01-03»', 'E ends before'],
  ['rsc_defaults day: rule date gt 2001-01-01 «priority»=2\nrsc_defaults priority=1', 'N never sets'],
  ['rsc_defaults priority=1\nrsc_defaults day: rule date gt 2001-01-01 priority=2'],
  ['primitive a Web params 1: rule #uname eq n «state»=x params 2: state=y', 'E never sets'],
  ['primitive a Web params port=«abc»', 'W port must be an integer'],
  ['primitive a Web params port=10s\nprimitive b Web params port=listen\nprimitive c Web params port=lrm://'],
  ['primitive a Web params «password»=MadeUp1\nprimitive b Web params password=lrm://', 'N in clear text'],
  ['rsc_defaults one: «priority»=2\nrsc_defaults two: priority=1', 'N option-repeated'],
  ['property «batch-limit»=2\nproperty batch-limit=3\nproperty batch-limit=3', 'N line 2'],
];

function placesIn(marked: string): number[][] {
  return marked
    .replace('\ufeff', '')
    .split('\n')
    .flatMap((line, at) =>
      [...line.matchAll(/«(.*?)»/g)].map(({ index, 1: word = '' }, before) => {
        const column = index - 2 * before + 1;
        return [at + 1, column, column + word.length];
      }),
    );
}

for (const [marked, ...expected] of CASES) {
  t.test(JSON.stringify(marked), async (t) => {
    const directory = t.testdir({ 'a.crm': marked.replace(/[«»]/g, ''), 'b.crm': NO_FENCING });
    const { status, output } = await check(directory, 'DIR', { options: { format: 'json' } });
    const found: Record<string, string>[] = JSON.parse(output).result;
    t.same(
      found.map(({ line, column, endColumn }) => [line, column, endColumn]),
      placesIn(marked),
      output,
    );
    for (const [at, finding] of expected.entries()) {
      const [text = '', replacement] = finding.slice(2).split('>');
      const severity = { E: 'error', W: 'warning', N: 'note' }[finding[0] as string];
      t.match(found[at], { file: 'a.crm', severity, message: text, ...(replacement && { replacement }) });
    }
    t.equal(status, Number(expected.some((finding) => finding.startsWith('E'))));
  });
}

t.test('missing fencing is reported, unless a broken statement may provide for it', async (t) => {
  for (const [other, isReported] of [
    ['', true],
    ['primitive b Web "', true],
    ['primitive b stonith:fence_x "', false],
    ['property stonith-enabled=false "', false],
  ] as const) {
    const { output } = await check(t.testdir({ 'a.crm': `primitive a Web\n${other}` }), 'DIR');
    t.equal(output.includes('no fencing resources'), isReported, other);
  }
});

t.test('--strict fails for a warning, but not for a note', async (t) => {
  const directory = t.testdir({
    'a.crm': `${NO_FENCING}primitive a Web meta x=1`,
    'b.crm': `${NO_FENCING}primitive a systemd:no-such-unit`,
  });
  t.same(await check(directory, 'DIR/a.crm'), { status: 0, output: "a.crm:2:22: warning: a: unknown attribute 'x'\n" });
  t.equal((await check(directory, '--strict DIR/a.crm')).status, 1);
  t.equal((await check(directory, '--strict DIR/b.crm')).status, 0);
  t.same([...new Set(readFileSync(join(directory, 'actions'), 'utf8').trim().split('\n'))], ['meta-data']);
});

t.test('a terminal gets the line and a caret, and no output has a secret', async (t) => {
  const text =
    'primitive a Web\tdescription=日本 params stat=1 password=MadeUp1\nprimitive b Web params password="Made Up2" op';
  const directory = t.testdir({ 'a.crm': text, 'b.crm': NO_FENCING });
  const { output } = await check(directory, 'DIR', { rows: 24 });
  t.match(
    output,
    `    1 | primitive a Web    description=日本 params stat=1 password=******\n      | ${' '.repeat(43)}^~~~\n`,
  );
  t.match(output, /a.crm:2:\d+: error/);
  t.notMatch(output + (await check(directory, 'DIR', { options: { format: 'json' } })).output, /Up[12]/);
});

t.test('a snapshot supplies the agents and the nodes', async (t) => {
  const snapshot = join(CHECKOUT, 'test/golden/snapshot-1.xml');
  const text = `${NO_FENCING}primitive a ocf:metronome:Dummy params stat=1\nlocation l a 1: nowhere\nprimitive b Web`;
  const directory = t.testdir({ 'a.crm': text });
  const { output } = await check(directory, `--snapshot ${snapshot} DIR`);
  t.match(
    output,
    /^a.crm:2:40: error: .*stat.*\na.crm:3:17: warning: .*nowhere.*\na.crm:4:13: .*Web: not checked.*\n$/,
  );
  t.equal((await check(directory, 'DIR', { env: { CIB_file: snapshot } })).output, output);
});

t.test('failover tests, and input that is no configuration', async (t) => {
  const directory = t.testdir({ 'f.test': 'scenario a\nfial n1\nexpect x strated', 'empty.crm': '# nothing\n' });
  t.match(await check(directory, 'DIR/f.test'), {
    status: 1,
    output: /^f.test:2:1: error: .*\nf.test:3:10: error: .*\n$/,
  });
  t.same(await check(directory, 'DIR/empty.crm'), { status: 1, output: 'empty.crm:1:1: error: no statements\n' });
  writeFileSync(join(directory, 'long.crm'), '\n'.repeat(500_002));
  t.match(await check(directory, 'DIR/long.crm'), { status: 1, output: /^long.crm:1:1: error: .*lines.*\n$/ });
  t.match(await check(directory, ''), { status: 1, output: /Expected a file or a directory/ });
});

t.test('an object gets a limited number of errors for missing references', async (t) => {
  const members = Array.from({ length: 300 }, (_, at) => `m${at}`).join(' ');
  const directory = t.testdir();
  for (const statement of ['group g', 'tag g', 'order g Mandatory:']) {
    writeFileSync(join(directory, 'a.crm'), `${NO_FENCING}${statement} ${members}`);
    const { output } = await check(directory, 'DIR/a.crm');
    t.equal(output.match(/^a.crm:2:/gm)?.length, 101, statement);
    t.match(output, 'g refers to 200 more missing objects');
  }
});

t.test('a file that relies on SBD may disable its other fence devices', async (t) => {
  const directory = t.testdir();
  for (const [statement, warns] of [
    ['primitive s stonith:fence_sbd params devices=/dev/a', false],
    ['property stonith-watchdog-timeout=10s', false],
    ['property stonith-watchdog-timeout=0s', true],
  ] as const) {
    writeFileSync(join(directory, 'a.crm'), `primitive f stonith:fence_x meta target-role=Stopped\n${statement}`);
    t.equal((await check(directory, 'DIR/a.crm')).output.includes('every fence device'), warns, statement);
  }
});

t.test('the extension of failover tests may have any case', async (t) => {
  const directory = t.testdir({ 'DRAIN.TEST': 'scenario drain\n  standby n1\n  expect app started\n' });
  t.same(await check(directory, 'DIR/DRAIN.TEST'), { status: 0, output: '' });
});

t.test('a value that uses another variable gets a note', async (t) => {
  for (const [value, isNoted] of [
    [`\${NET}.10`, true],
    ['$NET.10', true],
    [`\${HOME}/x`, false],
    ['pa$word', false],
  ] as const) {
    const directory = t.testdir({
      'a.crm': `${NO_FENCING}primitive a Web params state=\${VIP}`,
      'site.env': `NET=192.0.2\nVIP=${value}`,
    });
    const { output } = await check(directory, '--vars DIR/site.env DIR');
    t.equal(/^a.crm:2:24: note: the value of VIP /.test(output), isNoted, value);
  }
});
