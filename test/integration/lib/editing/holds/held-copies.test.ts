/** A copy of the configuration that was made during a restart does not stop the resources when it is restored. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { serialize } from '../../../../../cib/xml/serialize.js';
import { meta, primitive } from '../../../../harness/cib.js';
import { onlineCib, SteppedCluster } from '../../../../harness/stepped-cluster.js';
import { bench } from '../../../../shell/harness.js';

const directory = t.testdir();
const file = join(directory, 'copy');
const resources = primitive('a', meta('a', { 'target-role': 'Started' })) + primitive('b');

async function restarted(whileHeld: (cluster: SteppedCluster) => Promise<unknown>): Promise<SteppedCluster> {
  const cluster = new SteppedCluster(directory, onlineCib({ resources }));
  let interruption: Promise<unknown> | undefined;
  const step = async (): Promise<void> => {
    if (cluster.configuration.includes('STOPPED')) interruption ??= whileHeld(cluster);
    await interruption;
  };
  t.match(await cluster.run('crm resource restart a b', { step }), { status: 0 });
  return cluster;
}

for (const [save, restore] of [
  [`crm configure save ${file}`, `crm configure load update ${file}`],
  [`crm configure save xml ${file}`, `crm configure load xml replace ${file}`],
  [`pcs cluster cib ${file}`, `crm configure load xml replace ${file}`],
  [`pcs cluster cib ${file}`, `pcs cluster cib-push ${file} --config`],
  [`pcs cluster cib ${file} scope=resources`, `pcs cluster cib-push ${file} scope=resources`],
] as const) {
  const cluster = await restarted((held) => held.run(save));
  t.match(await cluster.run(restore), { status: 0 }, restore);
  cluster.finish();
  t.equal(cluster.running.size, 2, restore);
}

for (const line of [
  'crm configure show',
  'crm configure show xml a',
  'crm configure show flat',
  'pcs resource config --output-format=cmd',
  'pcs resource config --output-format=json',
  'pcs config',
])
  await restarted(async (held) => {
    const { status, output } = await held.run(line);
    t.equal(status, 0, line);
    t.notMatch(output, /STOPPED|held-for/, `${line} omits the holds`);
    t.match(output, 'Started', 'and has the earlier role');
    t.match(output, /temporary stop of a, b is not shown/);
  });

t.test('the hold that a killed restart of 0.8.0 has left is shown, so that loading it starts nothing', async (t) => {
  const pair = '<nvpair id="p.held-for-restart-4-was-unset" name="target-role" value="STOPPED"/>';
  const held = primitive('a', `<meta_attributes id="m">${pair}</meta_attributes>`);
  const cluster = new SteppedCluster(directory, onlineCib({ resources: held }));
  for (const line of ['crm configure show', 'pcs resource config'])
    t.match((await cluster.run(line)).output, 'STOPPED');
  writeFileSync(file, serialize(cluster.root));
  const empty = new SteppedCluster(directory, onlineCib({ resources: '' }));
  t.match(await empty.run(`crm configure load xml replace ${file}`), { status: 0 });
  t.match(empty.configuration, 'STOPPED');
});

const pushed = await restarted(async (held) => {
  await held.run(`pcs cluster cib ${file}`);
  await held.run(`pcs cluster cib-push ${file} --config`);
  t.match(held.configuration, /STOPPED/, 'a hold that is still in force stays');
  await held.run(`pcs -f ${file} resource disable a`);
});
await pushed.run(`pcs cluster cib-push ${file} --config`);
pushed.finish();
t.match([...pushed.running].join(), /^b@n\d$/, 'a stop in the copy takes effect');

for (const [name, mode] of [
  ['restored', ''],
  ['replaced', 'replace'],
]) {
  const crm = (line: string) => bench(directory, { env: { CIB_file: file, CIB_shadow_dir: directory } }).run(line);
  const { root } = await restarted(async (held) => {
    writeFileSync(file, serialize(held.root));
    t.ok(await crm(`cib new ${name}`));
  });
  writeFileSync(file, serialize(root));
  t.ok(await crm(`cib commit ${name} ${mode}`));
  t.notMatch(readFileSync(file, 'utf8'), /STOPPED/, `a shadow copy is ${name}`);
}
