import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { ActionResult } from '../../../../lib/clients/executor/executor.js';
import { connectExecutor } from '../../../../lib/clients/executor/live.js';
import { startTimeOf } from '../../../../lib/os/processes/process.js';
import { built, MAIN } from '../../../harness/crm.js';
import { eventually } from '../../../harness/eventually.js';

/** Its service stays in the agent's process group. Everything exits when the directory is removed. */
const AGENT = `#!/bin/sh
cd "$METRONOME_DIR"
case $1 in
start)
  while [ -e ocf ]; do sleep 0.1; done &
  echo $! >pid; mv pid service
  while [ -e hold ]; do sleep 0.05; done
  [ ! -e verbose ] || echo 'Waiting for the service'
  touch started ;;
monitor) [ -e started ] || exit 7 ;;
esac
`;

function setUp(t: Test, [program, ...args] = built('pacemaker-execd')) {
  const directory = mkdtempSync(join(tmpdir(), 'survivors-'));
  const at = (name: string) => join(directory, name);
  t.teardown(() => rmSync(directory, { recursive: true, force: true, maxRetries: 5 }));
  mkdirSync(at('ocf/resource.d/test'), { recursive: true });
  writeFileSync(at('ocf/resource.d/test/Slow'), AGENT, { mode: 0o755 });
  writeFileSync(at('hold'), '');
  const env = { PATH: process.env['PATH'], METRONOME_DIR: directory, OCF_ROOT: at('ocf') };
  const launch = async () => {
    const daemon = spawn(program, args, { env, stdio: 'ignore' });
    t.teardown(() => daemon.kill('SIGKILL'));
    const connect = () => connectExecutor(env, 'test');
    await eventually('the executor listens', () =>
      connect()
        .then((client) => client.close())
        .then(
          () => true,
          () => false,
        ),
    );
    const executor = await connect();
    const result = new Promise<ActionResult>((resolve) => executor.onResult(resolve));
    const execute = (action: string, timeout = 600_000) => {
      const agent = { standard: 'ocf', provider: 'test', type: 'Slow' };
      const parameters = { CRM_meta_timeout: String(timeout) };
      return executor.execute({
        resource: 'r',
        agent,
        action,
        interval: 0,
        timeout,
        startDelay: 0,
        parameters,
        userData: '',
      });
    };
    const crash = () => Promise.all([once(daemon, 'exit'), daemon.kill('SIGKILL')]);
    return { daemon, executor, result, execute, crash };
  };
  const crashDuringStart = async (timeout?: number) => {
    const first = await launch();
    await first.execute('start', timeout);
    await eventually('the start has begun', () => existsSync(at('service')));
    // A reply shows that the executor has recorded the agent's process.
    await first.executor.unreported();
    await first.crash();
  };
  const isServiceRunning = () => startTimeOf(readFileSync(at('service'), 'utf8').trim()) !== undefined;
  return { at, launch, crashDuringStart, isServiceRunning };
}

for (const hasJournal of [true, false])
  t.test(
    `a probe waits for a start that has outlived two executors, ${hasJournal ? 'with' : 'without'} a journal`,
    async (t) => {
      const { at, launch, crashDuringStart, isServiceRunning } = setUp(t);
      await crashDuringStart();
      if (!hasJournal) rmSync(at('run/actions'), { recursive: true });
      await (await launch()).crash();
      const { executor, execute, result } = await launch();
      t.match(await executor.unreported(), [{ resource: 'r', action: 'start' }]);
      await execute('monitor');
      rmSync(at('hold'));
      t.match(await result, { status: 'done', exitStatus: 0 });
      t.ok(isServiceRunning());
    },
  );

t.test('a surviving agent is killed at its timeout, with its process group', async (t) => {
  const { launch, crashDuringStart, isServiceRunning } = setUp(t);
  await crashDuringStart(3000);
  const { execute, result } = await launch();
  await execute('monitor');
  t.match(await result, { status: 'error', exitStatus: 1 });
  await eventually('the group has exited', () => !isServiceRunning());
});

t.test('a start that dies of its closed output does not leave its service counted as stopped', async (t) => {
  const { at, launch, crashDuringStart, isServiceRunning } = setUp(t);
  await crashDuringStart();
  writeFileSync(at('verbose'), '');
  rmSync(at('hold'));
  const { execute, result } = await launch();
  await execute('monitor');
  t.match(await result, { status: 'error', exitStatus: 1 });
  t.ok(isServiceRunning());
});

t.test('the service of a start that has ended without an executor keeps running', async (t) => {
  const { at, launch, crashDuringStart, isServiceRunning } = setUp(t);
  await crashDuringStart();
  rmSync(at('hold'));
  await eventually('the start has ended', () => existsSync(at('started')));
  const { execute, result } = await launch();
  await execute('monitor');
  t.match(await result, { status: 'done', exitStatus: 0 });
  t.ok(isServiceRunning());
});

t.test("on Node.js, a daemon ignores Pacemaker's debugging signals", async (t) => {
  const { daemon, execute, result } = await setUp(t, [process.execPath, MAIN, 'pacemaker-execd']).launch();
  for (const signal of ['SIGUSR1', 'SIGUSR2', 'SIGTRAP'] as const) daemon.kill(signal);
  await execute('monitor');
  t.match(await result, { exitStatus: 7 });
});
