/** Forms that scripts rely on: what they say, and whether they change the CIB. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { bench } from '../../harness.js';

const SETUP = [
  'primitive pdu stonith:fence_pdu',
  'primitive ipmi stonith:fence_ipmi',
  'primitive spare Dummy',
  'group g vip web',
  'tag all vip web',
  'order o ( vip web ) spare',
];

async function prepared(directory: string, ...more: string[]) {
  const shell = bench(directory, { options: { format: 'json' } });
  await shell.run('configure', ...SETUP, ...more, 'commit force', 'up');
  shell.output();
  return shell;
}

const LEVELS = 'fencing_topology alpha: ipmi pdu';

t.test('modgroup succeeds without a change if its goal holds', async (t) => {
  for (const [words, ...more] of [
    ['fencing_topology add alpha: ipmi', LEVELS],
    ['fencing_topology add alpha: pdu after ipmi', LEVELS],
    ['fencing_topology add alpha: ipmi before pdu', LEVELS],
    ['fencing_topology remove beta: pdu', LEVELS],
    ['fencing_topology remove alpha: pdu'],
    ['all add vip'],
    ['all remove spare'],
    ['o add spare'],
    ['o remove pdu'],
  ] as const) {
    const { run, saved, stdout } = await prepared(t.testdir(), ...more);
    const before = saved();
    t.ok(await run(`configure modgroup ${words}`), words);
    t.equal(JSON.parse(stdout()).changed, false, words);
    t.equal(saved(), before, words);
  }
});

t.test('modgroup still refuses a mistyped name, a level in another place, and what crmsh refuses', async (t) => {
  const { run } = await prepared(t.testdir(), LEVELS);
  for (const words of [
    'fencing_topology add alpha: pdu before ipmi',
    'fencing_topology remove alpah: pdu',
    'fencing_topology remove alpha: pud',
    'g remove spare',
    'g add vip',
    'all remove typo',
  ])
    t.notOk(await run(`configure modgroup ${words}`), words);
});

t.test('a fence agent needs no class, so an OCF agent of such a name is shown with it', async (t) => {
  const { run, saved, stdout } = bench(t.testdir());
  await run('configure', 'primitive a fence_pdu', 'primitive b ocf:heartbeat:fence_pdu', 'commit force');
  t.match(saved(), '<primitive id="a" class="stonith" type="fence_pdu"/>');
  stdout();
  await run('show a b');
  t.equal(stdout(), 'primitive a stonith:fence_pdu\nprimitive b ocf:heartbeat:fence_pdu\n');
});

t.test('a commit that only warnings refuse says so', async (t) => {
  const metadata = `<resource-agent name="Address"><parameters><parameter name="ip" unique="1"><content type="string"/>
    </parameter></parameters><actions/></resource-agent>`;
  const directory = t.testdir({ ocf: { 'resource.d': { heartbeat: { IPaddr2: `#!/bin/sh\necho '${metadata}'\n` } } } });
  chmodSync(join(directory, 'ocf/resource.d/heartbeat/IPaddr2'), 0o755);
  const { run, saved, output } = bench(directory);
  t.notOk(await run('configure copy vip vip2'));
  t.notMatch(saved(), 'vip2');
  t.match(output(), /ERROR: .*nothing was changed/);
});

t.test('commit takes a comment after -m', async (t) => {
  const { run, saved, output } = bench(t.testdir());
  t.ok(await run('configure', 'delete web', 'commit -m "no web"'));
  t.notMatch(saved(), 'id="web"');
  t.match(output(), /WARNING: .*comment/, 'a file has no journal');
});
