/** A stop that times out gets the node fenced, so it must end whatever the agent's processes do. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { AGENTS, Sandbox, withoutMounts } from './sandbox.js';

t.setTimeout(300_000);

/** The agent is given a short timeout, but only killed after a long one. */
const stop = (sandbox: Sandbox, agent: string): number | null =>
  sandbox.run(['timeout', '15', join(AGENTS, agent), 'stop'], {
    HA_RSCTMP: sandbox.directory,
    OCF_RESKEY_CRM_meta_timeout: '1500',
    OCF_RESKEY_pidfile: sandbox.path('pid'),
    OCF_RESKEY_state: sandbox.write('state', 'unpromoted\n'),
  }).status;

/** A process that both ClusterMon and controld take for theirs. */
async function startDaemon(t: Test, sandbox: Sandbox, onTerm: string) {
  const child = spawn('sh', ['-c', `trap '${onTerm}' TERM; echo; read line`, 'crm_mon', sandbox.path('pid')]);
  t.teardown(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  // Pacemaker pads the number.
  sandbox.write('pid', `   ${child.pid}\n`);
  sandbox.mock('pidof', `grep -qs . /proc/${child.pid}/cmdline && echo ${child.pid}`);
  return child;
}

for (const agent of ['pacemaker/ClusterMon', 'pacemaker/controld'])
  for (const behaviour of ['is suspended', 'ignores SIGTERM'])
    t.test(`${agent} stops a process that ${behaviour}`, async (t) => {
      const sandbox = new Sandbox(t);
      const child = await startDaemon(t, sandbox, behaviour === 'is suspended' ? 'exit' : '');
      if (behaviour === 'is suspended') child.kill('SIGSTOP');
      t.same([stop(sandbox, agent), sandbox.run(['pidof'], {}).stdout], [0, '']);
    });

t.test('controld fails rather than kill a daemon with lockspaces', { skip: withoutMounts }, async (t) => {
  const sandbox = new Sandbox(t);
  await startDaemon(t, sandbox, '');
  sandbox.write('kernel/dlm/shared', '');
  sandbox.mounts.set('/sys/kernel', 'kernel');
  t.same([stop(sandbox, 'pacemaker/controld'), sandbox.run(['pidof'], {}).status], [1, 0]);
});

t.test('ClusterMon does not read a pipe as its PID file', async (t) => {
  const sandbox = new Sandbox(t);
  sandbox.run(['mkfifo', sandbox.path('pid')], {});
  t.equal(stop(sandbox, 'pacemaker/ClusterMon'), 0);
});

t.test('an attribute daemon that hangs fails no stop', async (t) => {
  const sandbox = new Sandbox(t);
  for (const tool of ['attrd_updater', 'crm_attribute']) sandbox.mock(tool, 'exec sleep 60');
  const names = ['ping', 'ifspeed', 'SysInfo', 'HealthCPU', 'HealthIOWait', 'HealthSMART'];
  for (const agent of [...names.map((name) => `pacemaker/${name}`), 'ocf/metronome/Stateful', 'ocf/metronome/Dummy'])
    t.equal(stop(sandbox, agent), 0, agent);
});

t.test("SysInfo monitors and stops an instance of Pacemaker's agent", async (t) => {
  const sandbox = new Sandbox(t);
  const file = sandbox.write('run/SysInfo-a', '');
  const env = { HA_VARRUN: sandbox.path('run'), OCF_RESOURCE_INSTANCE: 'a' };
  const status = (action: string) => sandbox.run([join(AGENTS, 'pacemaker/SysInfo'), action], env).status;
  t.same(['monitor', 'reload-agent', 'stop', 'monitor'].map(status), [0, 0, 0, 7]);
  t.notOk(existsSync(file));
});

t.test('the attribute agent publishes its stop once the attribute daemon is back', async (t) => {
  const sandbox = new Sandbox(t);
  const pipe = sandbox.path('published');
  const hung = sandbox.path('hung');
  execFileSync('mkfifo', [pipe]);
  sandbox.mock('attrd_updater', `[ -e '${hung}' ] || { touch '${hung}'; exec sleep 60; }; echo "$*" > '${pipe}'`);
  if (t.equal(stop(sandbox, 'pacemaker/attribute'), 0))
    t.equal(await readFile(pipe, 'utf8'), '--name opa- --update 0\n');
});
