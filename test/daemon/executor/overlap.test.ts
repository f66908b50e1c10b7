import t from 'tap';
import { ExecutorCore } from '../../../daemon/executor/core.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';

const actionOf = (resource: string, action: string): ResourceAction => ({
  resource,
  action,
  agent: { standard: 'ocf', provider: 'heartbeat', type: 'Filesystem' },
  interval: 0,
  timeout: 20_000,
  startDelay: 0,
  parameters: {},
  userData: '',
});

for (const [resource, action, exitStatus, isRepeated] of [
  ['fs', 'stop', 0, true],
  ['fs', 'monitor', 7, true],
  ['fs', 'stop', 1, false],
  ['fs', 'monitor', 0, false],
  ['other', 'stop', 0, false],
] as const)
  t.test(`an unkillable start of fs exits during a ${action} of ${resource} that returns ${exitStatus}`, async (t) => {
    const core = new ExecutorCore();
    const survivor = { action: actionOf('fs', 'start'), timeLeftMs: 0, isIdentified: true };
    const outcome = { status: 'done', exitStatus, exitReason: '', output: '' } as const;
    const end = (run: number) =>
      core
        .step({ kind: 'ended', run, outcome, startedAt: 1, endedAt: 2 }, 8000)
        .flatMap(({ kind }) => (kind === 'mark' ? [] : kind));
    core.step({ kind: 'survivor-found', survivor }, 0);
    core.step({ kind: 'tick' }, 5000);
    core.step({ kind: 'execute', client: 1, call: 1, options: {}, action: actionOf(resource, action) }, 6000);
    core.step({ kind: 'survivor-exited', survivor }, 7000);
    t.same(end(1), [isRepeated ? 'run' : 'report']);
    if (isRepeated) t.same(end(2), ['report']);
  });

for (const [name, event] of [
  ['is cleaned up', { kind: 'forget', resource: 'fs' }],
  ['gets another agent', { kind: 'register', resource: 'fs', agent: { standard: 'systemd', type: 'srv.mount' } }],
] as const)
  t.test(`an overlapped stop is repeated although its resource ${name}`, async (t) => {
    const core = new ExecutorCore();
    const survivor = { action: actionOf('fs', 'start'), timeLeftMs: 0, isIdentified: true };
    const action = actionOf('fs', 'stop');
    const outcome = { status: 'done', exitStatus: 0, exitReason: '', output: '' } as const;
    const end = (run: number) => core.step({ kind: 'ended', run, outcome, startedAt: 1, endedAt: 2 }, 8000);
    core.step({ kind: 'survivor-found', survivor }, 0);
    core.step({ kind: 'tick' }, 5000);
    core.step({ kind: 'execute', client: 1, call: 1, options: {}, action }, 6000);
    core.step(event, 6500);
    core.step({ kind: 'survivor-exited', survivor }, 7000);
    t.same(end(1), [{ kind: 'run', run: 2, call: 1, action }]);
    t.match(end(2).at(-1), { kind: 'report', result: outcome });
    t.same(core.agentOf('fs'), event.kind === 'register' ? event.agent : undefined);
  });
