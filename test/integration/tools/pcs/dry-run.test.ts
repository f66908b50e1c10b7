import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { isNoun, type Noun, type PcsCommand } from '../../../../tools/pcs/cli/command.js';
import { NOUNS } from '../../../../tools/pcs/nouns.js';
import { routeOf } from '../../../../tools/pcs/run.js';
import { pcs } from '../../../harness/pcs.js';
import { CLUSTER, installAgent } from '../../../shell/levels/cluster.js';

const directory = t.testdir({
  'other.xml': CLUSTER,
  'corosync.conf': 'nodelist {\nnode {\nname: alpha\nring0_addr: 127.0.0.1\nnodeid: 1\n}\n}\n',
});
installAgent(directory);
const file = join(directory, 'live.xml');
const env = {
  CIB_file: file,
  OCF_ROOT: join(directory, 'ocf'),
  METRONOME_DIR: directory,
  COROSYNC_MAIN_CONFIG_FILE: join(directory, 'corosync.conf'),
  EDITOR: 'sed -i s/10.0.0.1/10.0.0.2/',
};
const run = (line: string) => pcs(line.replace('DIR', directory), { env });
const linesOf = (text: string): string[] => text.trim().split(/\s*\n\s*/);

/** Each line is run dry, then for real, so that later ones have something to change. */
const CHANGES = linesOf(`
  acl enable
  acl disable
  acl role create r read id vip
  acl user create u
  acl group create staff
  acl role assign r to u
  acl role unassign r from u
  acl permission add r write id g
  acl permission delete r-write
  acl user delete u
  acl group delete staff
  acl role delete r
  alert create id=al path=/bin/true
  alert update al description=x
  alert recipient add al id=to value=a
  alert recipient update to value=b
  alert recipient delete to
  alert delete al
  cib element description vip text
  constraint location vip prefers beta
  constraint location vip avoids alpha
  constraint location g rule id=ru defined rack
  constraint location add l c beta 5
  constraint location delete l
  constraint order vip then g
  constraint order set c p
  constraint order delete vip
  constraint colocation add vip with g
  constraint colocation set c p setoptions id=cs
  constraint colocation delete vip g
  constraint ticket add T vip
  constraint ticket set g setoptions ticket=U
  constraint ticket delete T vip
  constraint delete cs
  node attribute alpha x=1
  node utilization alpha cpu=1
  node standby alpha
  node unstandby alpha
  node maintenance alpha
  node unmaintenance alpha
  property set batch-limit=3
  property unset batch-limit
  resource ban vip alpha
  resource ban vip alpha lifetime=PT1H
  resource move-with-constraint vip beta
  resource clear vip
  resource bundle create bu container docker image=a
  resource bundle update bu container image=b
  resource bundle reset bu container image=c
  resource create x ocf:heartbeat:Thing ip=2
  resource description x text
  resource utilization x cpu=1
  resource update x speed=2
  resource meta x priority=1
  resource disable x
  resource enable x
  resource unmanage x
  resource manage x
  resource op add x validate-all timeout=5
  resource op delete x validate-all
  resource clone x
  resource unclone x
  resource group add g x
  resource group delete g x
  resource ungroup g
  resource promotable x --force
  resource delete x
  stonith create f fence_none --force
  stonith update f a=1 --force
  stonith description f text
  stonith meta f priority=1
  stonith disable f --force
  stonith enable f
  stonith op add f start timeout=5
  stonith op delete f start
  stonith level add 1 alpha f
  stonith level add 2 alpha f
  stonith level delete 2
  stonith level clear
  stonith delete f --force
  tag create t a
  tag update t add b
  tag delete t
  cluster node add-guest guest a remote-addr=127.0.0.9 --skip-offline
  cluster node delete-guest guest --skip-offline
  cluster node rename-cib beta gamma --force
  cluster edit
  cluster cib-push DIR/other.xml --config
  cluster cib-upgrade
`);
for (const noun of ['resource', 'resource op', 'stonith', 'stonith op']) {
  const verbs = ['set create id=s meta a=1', 'set update s meta a=2', 'update a=3', 'a=4', 'set delete s'];
  CHANGES.push(...verbs.map((verb) => `${noun} defaults ${verb}`));
}

writeFileSync(file, CLUSTER);
const tested = new Set<PcsCommand | undefined>();

t.test('a dry run shows the change and does not make it', async (t) => {
  for (const line of CHANGES) {
    const before = readFileSync(file, 'utf8');
    for (const variant of new Set([line, line.replace(' delete', ' remove'), `-f ${file} ${line}`])) {
      const { stdout, stderr } = await run(`${variant} --dry-run`);
      t.ok(stdout.includes('Planned changes') && readFileSync(file, 'utf8') === before, `${variant}: ${stderr}`);
      tested.add((await routeOf(NOUNS, variant.split(' '))).command);
    }
    await run(`-f ${file} ${line}`);
    t.not(readFileSync(file, 'utf8'), before, line);
  }
});

t.test('every other command in the table that takes the flag writes nothing', async (t) => {
  const before = readFileSync(file, 'utf8');
  const visit = async (entry: Noun | PcsCommand, path: string): Promise<void> => {
    if (isNoun(entry)) {
      for (const [name, inner] of Object.entries(entry.commands))
        await visit(inner, `${path} ${name.replace(/^<.*/, 'vip')}`);
    } else if (entry.options?.includes('f') && !tested.has(entry)) {
      for (const words of ['', 'vip', 'far 127.0.0.9']) await run(`-f ${file} ${path} ${words} --dry-run`);
      t.equal(readFileSync(file, 'utf8'), before, path);
    }
  };
  for (const [name, { load }] of Object.entries(NOUNS)) await visit(await load(), name);
});

t.test('-f creates a missing file, but no dry run creates one', async (t) => {
  const created = join(directory, 'new.xml');
  t.match(await run('-f DIR/new.xml property set batch-limit=3 --dry-run'), { code: 0, stdout: /batch-limit/ });
  await run('cluster cib DIR/new.xml --dry-run');
  t.notOk(existsSync(created));
  await run('-f DIR/new.xml property set batch-limit=3');
  t.match(readFileSync(created, 'utf8'), 'batch-limit');
});

t.test('a resource whose stop failed is not deleted', async (t) => {
  const blocked = CLUSTER.replace(
    '<operations>',
    '<operations><op id="stop" name="stop" interval="0" on-fail="block"/>',
  )
    .replace('vip_start_0" operation="start"', 'vip_stop_0" operation="stop"')
    .replace('rc-code="0"', 'rc-code="1"');
  writeFileSync(file, blocked);
  t.match(await run('resource delete vip --no-stop'), { code: 1, stderr: /'vip' is not stopped/ });
  t.equal(readFileSync(file, 'utf8'), blocked);
});
