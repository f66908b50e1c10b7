/** Options of the health check, of patching and of `pcs cluster` that need a running cluster. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { built } from '../../harness/crm.js';
import { startLab } from '../../harness/lab-shell.js';
import { butNot, type Exercise, type Exercises, runExercises } from './exercise.js';

const lab = await startLab(t, 2);
const variables = (await lab.sh('env')).output.matchAll(/^(\w+)=(.*)$/gm);
const env = {
  ...Object.fromEntries([...variables].map(([, name, value]) => [name, value])),
  EDITOR: 'sed -i s/Stopped/Started/',
};

const PATCH = 'crm cluster patch --dry-run';
const EXERCISES: Exercises = {
  'cluster edit waits for the change': [
    'pcs property set stonith-enabled=false --force',
    'pcs resource create vm ocf:metronome:Dummy --disabled',
    'pcs cluster edit scope=resources --wait=60',
    ['crm_resource --locate -r vm', /running on: node/],
  ],
  "a node's facts": [
    ['crm cluster health --facts=node1', /^\{"node":"node1".*"agent":"ocf:metronome:Dummy","state":"installed"/],
    ['! crm cluster health --facts=node9', /Unknown node 'node9'/],
  ],
  'readiness commands': [
    'pcs resource create db ocf:pacemaker:Stateful promotable --wait',
    ['crm_resource --wait', 'crm_mon -1', /Promoted: \[ node/],
    [`! ${PATCH} --ready 'db=printenv PRIMARY; exit 3' true`, /not ready: .*exited with 3 \(node\d\)/],
    [`! ${PATCH} --ready db=false --ready db=true true`, /Duplicate --ready for 'db'/],
    [`! ${PATCH} --ready vm=true true`, /Invalid resource 'vm' in --ready/],
    [`${PATCH} --ready db=true true`, /db: a replica is ready if your --ready command succeeds/],
  ],
};

for (const [title, exercises] of Object.entries(EXERCISES))
  t.test(title, (t) => runExercises(t, exercises, { env, isLive: true }));

/** @returns its port */
async function startRemoted(t: Test, name: string): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  const directory = join(lab.directory, name);
  mkdirSync(directory);
  const [program = '', ...args] = built('pacemaker-remoted');
  const daemon = spawn(program, [...args, '--port', String(port)], {
    env: { ...env, METRONOME_DIR: directory, PCMK_remote_address: '127.0.0.1' },
    stdio: 'ignore',
  });
  t.teardown(() => daemon.kill('SIGKILL'));
  return port;
}

t.test('--wait for remote and guest nodes', async (t) => {
  writeFileSync(lab.env.PCMK_authkey_location, 'key');
  const guest = await startRemoted(t, 'guest');
  const remote = await startRemoted(t, 'far');
  const node = (words: string): string => `pcs cluster node ${words} --skip-offline --wait=60`;
  const exercises: Exercise[] = [
    'pcs resource delete db',
    node(`add-guest guest vm remote-addr=localhost remote-port=${guest}`),
    ['crm_mon -1', /GuestOnline: \[ guest/],
    node('delete-guest guest'),
    ['crm_mon -1 --inactive', butNot(/vm/, /guest/)],
    node(`add-remote far localhost port=${remote}`),
    ['crm_mon -1', /RemoteOnline: \[ far/],
    'pcs cluster node delete-remote far --skip-offline',
  ];
  await runExercises(t, exercises, { env, isLive: true });
});
