/** Rare options of the tools that need daemons. The clients run on Node.js, against a lab. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import t from 'tap';
import { systemClock } from '../../../lib/os/time/clock.js';
import { exporterServer } from '../../../tools/crm_exporter/server.js';
import { startLab } from '../../harness/lab-shell.js';
import { runExercises } from './exercise.js';

const MAIN = fileURLToPath(new URL('../../../main.js', import.meta.url));
const lab = await startLab(t, 1);
const HOME = lab.env.METRONOME_LAB;
const variables = (await lab.sh('env')).output.matchAll(/^(\w+)=(.*)$/gm);
const env = { ...Object.fromEntries([...variables].map(([, name, value]) => [name, value])), HOME };
const world = { env, isLive: true };

t.test('attributes and nodes', (t) =>
  runExercises(
    t,
    [
      'crm_attribute -n stonith-enabled -v false',
      ['attrd_updater -n x -U 1 --lifetime reboot --quiet', 'attrd_updater -n x', /value="1"/],
      'crm_attribute -l reboot -n x -v 2 --wait cluster',
      ['attrd_updater -n x', /value="2"/],
      ['crm_node --name --quiet --corosync', /^node1\n$/],
      [
        `cibadmin -C -o resources -X '<primitive id="café" class="ocf" provider="metronome" type="Dummy"/>'`,
        'crm_mon -1',
        /Started node1/,
      ],
    ],
    world,
  ),
);

t.test('cts-exec-helper', (t) => {
  const call = 'cts-exec-helper --rsc-id x --timeout 60000 --api-call';
  const state = '--param-key state --param-val $HOME/x';
  const stopped = 'NEW_EVENT event_type:exec_complete rsc_id:x action:monitor rc:not running op_status:Done';
  return runExercises(
    t,
    [
      [
        `${call} register_rsc --class ocf --provider metronome --type Dummy`,
        `${call} get_rsc_info`,
        /class:ocf provider:metronome type:Dummy/,
      ],
      `${call} exec --action monitor ${state} --listen "${stopped}"`,
      [
        `${call} exec --action start ${state} --start-delay 1 --notify-orig`,
        `${call} exec --action monitor ${state} -V`,
        /rc:OK/i,
      ],
      `${call} exec --action monitor ${state} --interval 1h --notify-changes --no-wait`,
      `${call} cancel --action monitor --interval 1h`,
      `! ${call} cancel --action monitor --interval 1h`,
      'pcs resource create same ocf:metronome:Dummy state=$HOME/x --wait',
      'cts-exec-helper --is-running --rsc-id same',
      '! cts-exec-helper --is-running --rsc-id missing',
    ],
    world,
  );
});

t.test('a daemonized crm_mon notifies its agent of fencing', async (t) => {
  const script = `#!/bin/sh\necho $CRM_notify_recipient $CRM_notify_task $CRM_notify_node $CRM_notify_rc >>${HOME}/events\n`;
  writeFileSync(`${HOME}/agent`, script, { mode: 0o755 });
  writeFileSync(`${HOME}/events`, '');
  const options =
    '--daemonize --pid-file pid --output-to status --watch-fencing --external-agent ./agent --external-recipient me';
  execFileSync(process.execPath, [MAIN, 'crm_mon', ...options.split(' ')], {
    cwd: HOME,
    env: { ...process.env, ...env },
  });
  t.teardown(() => void process.kill(Number(readFileSync(`${HOME}/pid`, 'utf8'))));
  await runExercises(
    t,
    [
      ['crm_mon -1', 'cat $HOME/status', /Online/],
      ['! stonith_admin --confirm gone', /unknown node 'gone'/],
      ['stonith_admin --confirm gone --force', 'cat $HOME/events', /^me st_notify_fence gone 0$/m],
      ['stonith_admin --history gone --quiet', /^\d{10}\n$/],
      ['! crm_mon --daemonize --as-html=$HOME/missing/page', /No such file/],
    ],
    world,
  );
});

t.test('stonith_admin', (t) =>
  runExercises(
    t,
    [
      ['! stonith_admin --register-level node1 --device d', /requires an --index/],
      ['! stonith_admin --fence unknown --timeout 4000000', /No such device/],
      [
        'stonith_admin --register d --agent fence_lab --env-option pcmk_host_list',
        'stonith_admin --list far',
        /^d\n1 fence device/,
      ],
    ],
    { ...world, env: { ...env, OCF_RESKEY_pcmk_host_list: 'far' } },
  ),
);

t.test('the exporter checks a percent-encoded id for a user under ACLs', async (t) => {
  await runExercises(
    t,
    ['pcs acl role create viewer read xpath /cib', 'pcs acl user create nobody viewer', 'pcs acl enable'],
    world,
  );
  const server = exporterServer({ ...env, CIB_user: 'nobody' }, systemClock, (text) => t.fail(text));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/resources/caf%C3%A9/started`;
  // A slow read also gives 503.
  const deadline = performance.now() + 30_000;
  let body = '';
  while (body !== 'started\n' && performance.now() < deadline) body = await (await fetch(url)).text();
  t.equal(body, 'started\n');
});

t.test('cibadmin --user has only the rights of that user', async (t) => {
  const create = `cibadmin --create --scope constraints --xml-text '<rsc_location id="l" rsc-pattern="x" node="n" score="1"/>'`;
  t.match(await lab.sh('cibadmin --query --user nobody'), { status: 0 });
  t.match(await lab.sh('cibadmin --query --user stranger'), { status: 4 });
  t.match(await lab.sh(`${create} --user nobody`), { status: 4, output: /Permission denied/ });
  t.match(await lab.sh(create), { status: 0 });
});

t.test('cibadmin --user can be forced without quorum', async (t) => {
  const three = await startLab(t, 3);
  for (const node of ['node3', 'node2']) await three.lab('stop', node);
  t.match(await three.sh('crm expect no quorum --timeout 1min'), { status: 0 });
  const create = `cibadmin --user hacluster --create --scope nodes --xml-text '<node id="9" uname="far"/>'`;
  t.match(await three.sh(create), { output: /requires quorum/ });
  t.match(await three.sh(`${create} --force`), { status: 0 });
});

t.test('pacemakerd --shutdown', (t) =>
  runExercises(
    t,
    [['pacemakerd --shutdown --foreground --pid-file unused', 'crmadmin --pacemakerd', /Connection refused/]],
    world,
  ),
);
