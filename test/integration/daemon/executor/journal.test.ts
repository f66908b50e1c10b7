import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { ExecutorDriver, type SurvivingAgent } from '../../../../daemon/executor/driver.js';
import { ActionJournal, localJournalHost } from '../../../../daemon/executor/journal.js';
import { alreadyEnded } from '../../../../lib/agents/execute.js';
import type { ExecutorEvent } from '../../../../lib/clients/executor/live.js';
import type { Caller } from '../../../../lib/ipc/service.js';
import { startTimeOf } from '../../../../lib/os/processes/process.js';
import { localSystem } from '../../../../lib/os/processes/system.js';
import { systemClock } from '../../../../lib/os/time/clock.js';

const START = {
  resource: 'r',
  agent: { standard: 'ocf', provider: 'test', type: 'Mount' },
  action: 'start',
  interval: 0,
  timeout: 1,
  startDelay: 0,
  parameters: {},
  userData: '',
};

t.test('an agent that outlasts its SIGKILL is a survivor, for this executor and the next', async (t) => {
  const directory = t.testdir();
  const newJournal = () => new ActionJournal(directory, localJournalHost({}), () => {});
  const journal = newJournal();
  const abandoned: SurvivingAgent[] = [];
  journal.onAbandoned = (agent) => abandoned.push(agent);
  // It stands in for a process in uninterruptible sleep.
  const agent = spawn('cat');
  t.teardown(() => agent.kill());
  const timeOut = () =>
    journal.track(START, (onSpawn) => {
      onSpawn?.(agent.pid as number);
      return alreadyEnded({ status: 'timeout', exit: 1 });
    }).ended;
  const states = () => [...abandoned, ...newJournal().open()].map((survivor) => survivor.isRunning());
  await timeOut();
  t.same(states(), [true, true]);
  await Promise.all([once(agent, 'exit'), agent.kill()]);
  await timeOut();
  t.same(states(), [false, false], 'an agent that has exited adds none');
});

/** An agent that exits when its input ends. Its child, in the same process group, stands in for a blocked `mount`. */
async function spawnWithChild(t: Test) {
  const agent = spawn('sh', ['-c', 'sleep 600 >/dev/null & echo $!; read _'], { detached: true });
  const child = Number(await once(agent.stdout, 'data'));
  const unblock = async (): Promise<void> => {
    if (startTimeOf(child)) process.kill(child, 'SIGKILL');
    while (startTimeOf(child)) await setImmediate();
  };
  t.teardown(unblock);
  return { pid: agent.pid as number, exit: () => Promise.all([once(agent, 'exit'), agent.stdin.end()]), unblock };
}

t.test('the blocked child of a timed-out agent is a survivor, for this executor and the next', async (t) => {
  const directory = t.testdir();
  const newJournal = () => new ActionJournal(directory, localJournalHost({}), () => {});
  const journal = newJournal();
  const abandoned: SurvivingAgent[] = [];
  journal.onAbandoned = (agent) => abandoned.push(agent);
  const { pid, exit, unblock } = await spawnWithChild(t);
  await exit();
  const end = (status: 'done' | 'timeout', parameters = {}) =>
    journal.track({ ...START, parameters }, (onSpawn) => {
      onSpawn?.(pid);
      return alreadyEnded({ status, exit: 1 });
    }).ended;
  const states = () => [...abandoned, ...newJournal().open()].map((survivor) => survivor.isRunning());
  await end('done');
  await end('timeout', { CRM_meta_on_fail: 'block' });
  t.same(states(), [], 'a child that was not killed may be the service');
  await end('timeout');
  t.same(states(), [true, true]);
  await unblock();
  t.same(states(), [false, false]);
});

t.test("so is the blocked child of a previous executor's agent, once that is killed", async (t) => {
  const directory = t.testdir();
  const host = { ...localJournalHost({}), system: { ...localSystem, kill() {} } };
  const newJournal = () => new ActionJournal(directory, host, () => {});
  const { pid, exit, unblock } = await spawnWithChild(t);
  newJournal().open();
  newJournal().track(START, (onSpawn) => {
    onSpawn?.(pid);
    return { ended: new Promise(() => {}), kill() {} };
  });
  const adopted = newJournal().open();
  const states = () => [...adopted, ...newJournal().open()].map((survivor) => survivor.isRunning());
  for (const survivor of adopted) survivor.kill();
  await exit();
  t.same(states(), [true, true]);
  await unblock();
  t.same(states(), [false, false]);
});

/**
 * Starts an executor on a journal.
 * @returns a function that gives the reported exit status for an agent's own
 */
function respawn(directory: string): (action: string, exit: number) => Promise<number> {
  const unused = (): never => assert.fail('Unexpected call');
  const driver = new ExecutorDriver({
    agents: {
      start: ({ userData }) => alreadyEnded({ status: 'done', exit: Number(userData) }),
      metadata: unused,
      alert: unused,
      executorOf: unused,
    },
    clock: systemClock,
    log() {},
  });
  driver.adopt(new ActionJournal(directory, localJournalHost({ METRONOME_DIR: directory }), () => {}).open());
  return (action, exit) =>
    new Promise((resolve) => {
      const send = (event: ExecutorEvent) => event.kind === 'result' && resolve(event.result.exitStatus);
      const caller = { privileged: true, send } as unknown as Caller;
      driver.request({ kind: 'listen' }, caller);
      driver.request({ kind: 'execute', action: { ...START, action, userData: String(exit) }, options: {} }, caller);
    });
}

function loseStart(directory: string): void {
  const journal = new ActionJournal(directory, localJournalHost({ METRONOME_DIR: directory }), () => {});
  journal.track(START, () => ({ ended: new Promise(() => {}), kill() {} }));
}

t.test('a lost start needs a stop, however often the executor respawns', async (t) => {
  const directory = t.testdir();
  loseStart(directory);
  t.equal(await respawn(directory)('monitor', 7), 1);
  t.equal(await respawn(directory)('monitor', 7), 1, 'after a second crash');
  t.equal(await respawn(directory)('stop', 0), 0);
  t.equal(await respawn(directory)('monitor', 7), 7);
});

t.test('a lost start fails no later probe once the DC has been given the state', async (t) => {
  const directory = t.testdir();
  for (const exit of [0, 2, 5, 8, 190, 191]) {
    loseStart(directory);
    const run = respawn(directory);
    const reported = [await run('monitor', exit), await run('monitor', 7), await respawn(directory)('monitor', 7)];
    t.same(reported, [exit, 7, 7], `exit status ${exit}`);
  }
});
