/** What people type out of habit, and what they are told if it is wrong. */
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { bench } from '../harness.js';

const D = 'configure primitive d ocf:pacemaker:Dummy op monitor interval=10s';
const E = 'configure primitive e ocf:pacemaker:Dummy';

/** Lines, and what the last one prints if it fails, or what it leaves in the CIB. */
const ROWS: readonly (readonly [lines: readonly string[], fails: boolean, text: RegExp])[] = [
  [[D, E, 'configure colocation c inf: (d) e'], false, /<resource_set id="c-0" sequential="false">|resource_set/],
  [[D, E, 'configure colocation c inf: "( d vip )" e'], false, /<resource_ref id="d"\/>\s*<resource_ref id="vip"\/>/],
  [[D, E, 'configure location both {d e} 10: alpha'], false, /<rsc_location id="both"[^>]*>\s*<resource_set/],
  [
    [D, E, 'configure location both { d e } 10: alpha', 'configure group g d e', 'configure delete g'],
    false,
    /<rsc_location id="both"[^>]*>\s*<resource_set[^>]*>\s*<resource_ref id="d"\/>\s*<resource_ref id="e"\/>/,
  ],
  [['resource move vip alpha 2x'], true, /invalid lifetime '2x'/],
  [['resource ban vip alpha 2h'], false, /end="1970-01-01 02:/],
  [['resource ban vip alpha', 'resource clear vip beta'], false, /cli-ban-vip-on-alpha/],
  [[D, 'configure clone c d', 'resource stop d:0'], true, /d:0 is an instance of a clone.*crm resource ban d NODE/],
  [['configure commit confirm 5min'], true, /only a running cluster can roll back/],
  [['status bogus'], true, /invalid argument 'bogus'/],
  [[D, 'configure set d.monitor.10.timeout 33s'], false, /timeout="33s"/],
  [[D, 'resource trace d monitor 10s'], false, /trace_ra/],
  [[D, 'resource trace d xxx'], true, /invalid operation xxx/],
  [['configure primitive r ocf:pacemaker:remote', 'node standby r'], false, /<node id="r" type="remote" uname="r">/],
  [['configure primitive r ocf:pacemaker:remote', 'node maintenance r'], false, /name="maintenance" value="true"/],
  [['resource secret vip set passwd geheim'], true, /set requires a running cluster/],
  [['node delete nosuch'], true, /^ERROR: node nosuch not found in the CIB\n$/],
  [
    [`${D} on-fail=explode`],
    true,
    /^ERROR: d: invalid value 'explode' for on-fail of monitor: expected one of ignore, block/,
  ],
  // The node and the resource share their id, as they should.
  [
    ['configure primitive r ocf:pacemaker:remote', 'node standby r', `${E} op monitor interval=9 on-fail=explode`],
    true,
    /^ERROR: e: invalid value 'explode' for on-fail of monitor[^\n]*\n$/,
  ],
  [['configure order o Mandatory: vip web symmetrical=true', 'primitive x Dummy'], true, /`crm configure primitive`/],
  [['configure', 'resource stop vip'], true, /`crm resource`/],
];

for (const [lines, fails, text] of ROWS) {
  t.test(lines.join(', '), async (t) => {
    const { run, output, saved } = bench(t.testdir());
    t.ok(await run(...lines.slice(0, -1)), output());
    output();
    t.equal(await run(lines.at(-1) as string), !fails);
    t.match(fails ? output() : saved(), text);
  });
}

t.test('every invalid line of a file is reported, and monitors may stand alone', async (t) => {
  const directory = t.testdir({
    wrong: 'primitive a\nprimitive b ocf:pacemaker:Dummy\nfoo bar\nclone\n',
    monitors: 'primitive a ocf:pacemaker:Dummy\nmonitor a 60s:30s\nmonitor vip:Started 40s\n',
    quotes: 'primitive q ocf:pacemaker:Dummy params fake=“x”\n',
  });
  const { run, output, saved } = bench(directory);
  t.equal(await run(`configure load update ${join(directory, 'wrong')}`), false);
  t.match(output(), /wrong:1:1: [^\n]*\n[^\n]*wrong:3:1: [^\n]*\n[^\n]*wrong:4:1: /);
  t.ok(await run(`configure load update ${join(directory, 'monitors')}`), output());
  t.match(saved(), /<op name="monitor" interval="60s" timeout="30s" id="a-monitor-60s"\/>/);
  t.match(saved(), /interval="40s"/);
  await run(`configure load update ${join(directory, 'quotes')}`);
  t.match(output(), /quotes:1:\d+: typographic quotes/);
});

t.test('only what differs is changed', async (t) => {
  const directory = t.testdir();
  const { run, output, saved } = bench(directory);
  await run(`configure save ${join(directory, 'all')}`, 'configure', `load update ${join(directory, 'all')}`);
  output();
  await run('show changed');
  t.equal(output(), '');
  await run('up', 'configure primitive m ocf:pacemaker:Dummy meta priority=1 meta 2: priority=2', 'resource stop m');
  t.equal(saved().match(/name="target-role"/g)?.length, 1);
});

t.test('a missing editor is reported, and an empty tag warns', async (t) => {
  const { run, output, session } = bench(t.testdir(), { env: { EDITOR: 'nosuch' }, edit: () => {} });
  session.console.runInTerminal = async () => 127;
  t.equal(await run('configure edit'), false);
  t.match(output(), /the editor 'nosuch' cannot be run/);
  t.ok(await run('configure tag t1 gone'));
  t.match(output(), 'WARNING: t1: object gone does not exist');
});

t.test('fence plugins of cluster-glue are agents', async (t) => {
  const directory = t.testdir();
  const plugins = join(directory, 'plugins');
  mkdirSync(join(plugins, 'external'), { recursive: true });
  const xml = '<parameters><parameter name="hostlist" required="1"><content type="string"/></parameter></parameters>';
  writeFileSync(
    join(plugins, 'external/lamp'),
    `#!/bin/sh\ncase $1 in getinfo-xml) echo '${xml}';; *) echo a lamp;; esac\n`,
  );
  chmodSync(join(plugins, 'external/lamp'), 0o755);
  const env = { METRONOME_STONITH_PLUGINS: plugins, PATH: process.env['PATH'] ?? '' };
  const { run, output, file } = bench(directory, { env });
  t.ok(await run('configure primitive f stonith:external/lamp params hostlist="alpha beta"'), output());
  t.equal(await run('configure primitive f2 stonith:external/lamp'), false);
  t.match(output(), 'f2: required parameter "hostlist" not defined');
  t.match(readFileSync(file, 'utf8'), 'type="external/lamp"');
  t.ok(await run('ra info stonith:external/lamp'));
  t.match(output(), 'a lamp');
});

t.test('a backslash that escapes nothing is dropped as in crmsh, but with a warning', async (t) => {
  const { run, output, saved } = bench(t.testdir());
  await run(D);
  const values = [
    [String.raw`hun\$ter`, 'hun$ter', true],
    [String.raw`hun\\ter`, 'hun\\ter', false],
    [String.raw`hun\ ter`, 'hun ter', false],
    [String.raw`'hun\ter'`, 'hun\\ter', false],
    [String.raw`"hun\ter"`, 'hun\\ter', false],
  ] as const;
  for (const [at, [typed, stored, warns]] of values.entries())
    for (const line of [
      `resource param d set passwd p${at}${typed}`,
      `configure set d.passwd s${at}${typed}`,
      `configure primitive p${at} ocf:pacemaker:Dummy params passwd=c${at}${typed}`,
    ]) {
      t.ok(await run(line), line);
      const warning = /WARNING: .*backslash.*/.exec(output())?.[0] ?? '';
      t.equal(warning !== '', warns, line);
      t.notMatch(warning, 'hun');
      t.match(saved(), `value="${/(\w+)['"]?hun/.exec(line)?.[1]}${stored}"`);
    }
});

t.test('a backslash before a letter or digit is not dropped without force', async (t) => {
  const directory = t.testdir({ file: 'primitive f ocf:pacemaker:Dummy params passwd=f-hun\\ter\n' });
  const { run, output, saved } = bench(directory);
  await run(D);
  for (const [line, forced] of [
    [String.raw`resource param d set passwd p-hun\ter`, 'p-hunter'],
    [String.raw`configure set d.passwd s-hun\7er`, 's-hun7er'],
    [String.raw`configure primitive c ocf:pacemaker:Dummy params passwd=c-hun\éer`, 'c-hunéer'],
    [`configure load update ${join(directory, 'file')}`, 'f-hunter'],
  ] as const) {
    const before = saved();
    t.notOk(await run(line), line);
    t.match(output(), /ERROR: .*backslash/);
    t.notMatch(output(), 'hun');
    t.equal(saved(), before);
    t.ok(await run(`${line} --force`));
    t.match(saved(), `value="${forced}"`);
  }
  t.notOk(await run(String.raw`resource secret d set passwd hun\ter`));
  t.match(output(), /ERROR: .*backslash/);
  t.ok(await run(String.raw`configure show \d`), 'a query is only warned');
});

t.test('a file gets that warning too, but not for comments, continuations or XML', async (t) => {
  const lines = [
    '# a\\b',
    'primitive a ocf:pacemaker:Dummy \\',
    '  params fake="a\\b"',
    'xml <primitive id="x" class="lsb" type="x"><!-- a\\b --></primitive>',
    'primitive b ocf:pacemaker:Dummy params fake=a\\.b',
  ];
  const directory = t.testdir({ file: `${lines.join('\n')}\n` });
  const { run, output } = bench(directory);
  await run(`configure load update ${join(directory, 'file')}`);
  t.same(output().match(/file:\d+(?=.*backslash)/g), ['file:5']);
});

t.test('a forced invalid meta attribute gets one warning, also if it is not new', async (t) => {
  for (const format of ['text', 'json'] as const) {
    const { run, output } = bench(t.testdir(), { options: { format, force: true } });
    await run(D);
    output();
    for (const name of ['failure-timeout', 'failure-timeout', 'is-managed']) {
      await run(`resource meta d set ${name} abc`);
      const messages = format === 'json' ? JSON.stringify(JSON.parse(output()).messages) : output();
      t.equal(messages.match(/invalid value 'abc'/g)?.length, 1, `${name}, ${format}`);
    }
  }
});
