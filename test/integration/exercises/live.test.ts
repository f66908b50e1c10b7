/** The clients run in this process, where their commands are recorded; the daemons are a lab's. */

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import t from 'tap';
import { runCrm } from '../../harness/crm.js';
import { startLab } from '../../harness/lab-shell.js';
import { type Exercise, runExercises } from './exercise.js';
import { FENCE_MOCK } from './fence-mock.js';
import { LIVE } from './live.js';

const lab = await startLab(t, 2);
for (const name of ['fence_mock', 'fence_scsi'])
  writeFileSync(join(lab.env.METRONOME_LAB, 'fence', name), FENCE_MOCK, { mode: 0o755 });
const variables = (await lab.sh('env')).output.matchAll(/^(\w+)=(.*)$/gm);
const env = Object.fromEntries([...variables].map(([, name, value]) => [name, value]));

for (const [title, exercises] of Object.entries(LIVE))
  t.test(title, (t) => runExercises(t, exercises, { env, isLive: true }));

t.test('crm web listens on the given port', async (t) => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  const { output } = await lab.sh(`bash -c 'exec 3< <(exec crm web --port ${port}); head -1 <&3; kill $!'`);
  t.match(output, `http://127.0.0.1:${port}/`);
});

t.test('lab commands, and fencing a running node', async (t) => {
  const run = (...exercises: Exercise[]) => runExercises(t, exercises, { env, isLive: true });
  // These start processes, so they need the product's entry point.
  const crm = async (line: string) => Object.values(await runCrm(lab.env, line.split(' '))).join('');
  const [link = ''] = /http:\S+/.exec(await crm('lab page')) ?? [];
  t.ok((await fetch(link, { redirect: 'manual' })).status < 400, 'lab page');
  await run(['crm lab logs node2', /node2/], 'pcs stonith create power fence_lab --wait');
  await run(['fence_lab --action status --plug node2', /^Status: ON/]);
  await crm('lab add');
  const joined: Exercise[] = [['crm_mon -1', 'crm_mon -1', /Online: \[ node1 node2 node3 \]/], 'crm_resource --wait'];
  await run('pcs stonith delete mock', ...joined);
  await run(['! pcs quorum expected-votes 6', 'corosync-quorumtool', /Quorate: +Yes.*Expected votes: +3/s]);
  await run(['crm -F node fence node2', 'stonith_admin --last node2', /last fenced at/]);
  await run(['crm_mon -1', 'crmadmin --status node2 --timeout 1s', /S_NOT_DC|S_IDLE/], ...joined);
  t.match(await crm('lab fence-demo node3'), /node3.* fenced|fenced node3/);
  await run(
    'pcs property set stonith-enabled=false --force',
    ['crm lab freeze node2', 'crm lab status', /node2: frozen/],
    ['crm lab thaw node2', 'crm lab status', /node2: running/],
  );
});
