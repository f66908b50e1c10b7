import { symlinkSync, writeFileSync } from 'node:fs';
import t from 'tap';
import { bench, SMALL } from '../harness.js';

const CIB = SMALL.replace(
  /<nodes>.*<\/nodes>/,
  `<nodes>
    <node id="1" uname="alpha">
      <instance_attributes id="shared"><nvpair id="rack" name="rack" value="4"/></instance_attributes>
    </node>
    <node id="2" uname="beta"><instance_attributes id-ref="shared"/></node>
  </nodes>
  <tags><tag id="loop"><obj_ref id="loop"/><obj_ref id="vip"/></tag></tags>`,
).replace('<status/>', '<status><tickets><ticket_state id="T" granted="1"/></tickets></status>');

const STARTED = ['cibstatus', 'node alpha online', 'op start vip success done alpha'];

/** The output of the last line, and the lines. All but the last must succeed. */
const SESSIONS: readonly (readonly [prints: RegExp, ...lines: string[]])[] = [
  [/rack=4/, 'node show beta'],
  [/is granted/, 'site ticket show T'],
  [/^Stopped/, 'resource stop loop', 'resource meta vip show target-role'],
  [/Too many arguments/, 'resource param vip set ip=10.0.0.2 nic=eth0'],
  [/Bad usage/, 'resource param vip constructor ip'],
  [/Resource not found: alpha/, 'resource cleanup vip alpha beta'],
  [/^(?!.*op start).*trace_ra=1/s, 'resource trace vip 10', 'configure show vip'],
  [/rc-code="1"/, ...STARTED, 'op start vip unknown', 'show'],
  [/rc-code="5"/, ...STARTED, 'op start vip unknown done', 'op start vip installed done', 'show'],
  [/ticket_state/, 'cib new s empty', 'cibstatus load live', 'cibstatus show'],
  [/meta interleave=true/, 'configure', 'clone c web meta rule date lt 2001-01-01 priority=1', 'show c'],
  [
    /^(?!.*interleave)clone/s,
    'configure',
    'clone b vip meta $id=m interleave=false',
    'clone c web meta $id-ref=m',
    'show c',
  ],
];

for (const [prints, ...lines] of SESSIONS) {
  t.test(lines.join('; '), async (t) => {
    const { run, output } = bench(t.testdir(), { cib: CIB });
    t.ok(await run(...lines.slice(0, -1)), output());
    await run(...lines.slice(-1));
    t.match(output(), prints);
  });
}

t.test('a snapshot does not overwrite the CIB through a symbolic link', async (t) => {
  const directory = t.testdir();
  const { run, saved, file } = bench(directory, { env: { CIB_file: `${directory}/link.xml` } });
  symlinkSync(file, `${directory}/link.xml`);
  t.notOk(await run(`snapshot ${file} configured`));
  t.equal(saved(), SMALL);
});

t.test('a pasted mask does not replace a value', async (t) => {
  const { run, output, saved } = bench(t.testdir());
  for (const command of ['resource param vip', 'resource meta vip', 'node attribute alpha']) {
    t.notOk(await run(`${command} set passwd ******`));
    t.match(output(), /contains the mask/);
  }
  t.notMatch(saved(), 'passwd');
});

t.test('the fail count of a group is that of its members', async (t) => {
  const { run, output, saved } = bench(t.testdir(), {
    cib: SMALL.replace('<status/>', '<status><node_state id="1" uname="alpha"/></status>'),
  });
  const counts = ['vip', 'web:1'].map((id) => `node status-attr alpha set fail-count-${id}#start_0 3`);
  t.ok(await run('configure group g vip web', ...counts), output());
  t.notOk(await run('resource failcount g set alpha 3 start 0'));
  t.match(output(), /name a primitive/);
  t.ok(await run('resource failcount g set alpha 0'));
  t.same(saved().match(/(?<=#start_0" value=")\d/g), ['0', '0']);
});

t.test('--force does not reopen the editor after an error', async (t) => {
  const texts = ['}}{', 'totem {\n}\n'];
  const { run } = bench(t.testdir({ 'corosync.conf': 'totem {\nversion: 2\n}\n' }), {
    options: { force: true },
    edit: (file) => writeFileSync(file, texts.shift() ?? ''),
  });
  t.notOk(await run('corosync edit'));
  t.equal(texts.length, 1);
});
