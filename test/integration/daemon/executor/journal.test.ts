import { spawn } from 'node:child_process';
import { once } from 'node:events';
import t from 'tap';
import { alreadyEnded } from '../../../../daemon/agents/execute.js';
import type { SurvivingAgent } from '../../../../daemon/executor/driver.js';
import { ActionJournal } from '../../../../daemon/executor/journal.js';

const START = {
  ...{ resource: 'r', agent: { standard: 'ocf', provider: 'test', type: 'Mount' }, action: 'start' },
  ...{ interval: 0, timeout: 1, startDelay: 0, parameters: {}, userData: '' },
};

t.test('an agent that outlasts its SIGKILL is a survivor, for this executor and the next', async (t) => {
  const directory = t.testdir();
  const newJournal = () => new ActionJournal(directory, {}, () => {});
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
