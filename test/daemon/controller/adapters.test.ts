import t from 'tap';
import { equivalentRequests } from '../../../daemon/controller/clients/permission.js';
import { labCopyScheduler } from '../../../daemon/controller/lab-copy.js';
import { openMark } from '../../../daemon/controller/mark.js';
import type { CopyStore } from '../../../lib/agents/stand-ins/store.js';
import { Host } from '../../simulator/host.js';
import { ProcessTable } from '../../simulator/process-table.js';
import { Timeline } from '../../simulator/timeline.js';

t.test('a request needs access to the state of the node that it affects', async (t) => {
  const needs = (body: object) =>
    equivalentRequests(body, 'here').map(({ input }) => input?.child('node_state')?.get('uname') ?? 'read');
  const agent = { standard: 'lsb', type: 'web' };
  const CASES: [object, string][] = [
    [{ kind: 'status', node: 'n2' }, 'read'],
    [{ kind: 'nodes' }, 'read'],
    [{ kind: 'forget', resource: 'a' }, 'here'],
    [{ kind: 'forget', resource: 'a', node: 'n2' }, 'n2'],
    [{ kind: 'fail', resource: 'a', agent, node: 'n2', remote: 'far' }, 'far'],
    [{ kind: 'purge', node: 'n2', removed: 'old' }, 'old'],
  ];
  for (const [body, expected] of CASES) t.same(needs(body), [expected], JSON.stringify(body));
  t.throws(() => needs({ kind: 'shutdown' }), { code: 'EACCES' });
});

t.test('a mark is set and cleared, and a failure is only logged', async (t) => {
  const { files } = new ProcessTable().add(new Host(new Timeline()));
  const log: string[] = [];
  const mark = openMark(files, '/run/mark', (level, text) => log.push(`${level}: ${text}`));
  const states = [false, true, true, false].map((isOn) => {
    mark.set(isOn);
    return mark.isSet();
  });
  t.same(states, [false, true, true, false]);
  files.write = () => {
    throw new Error('ENOSPC');
  };
  mark.set(true);
  t.same(log, ['error: Could not update /run/mark: ENOSPC']);
});

t.test("a lab copy's scheduler waits while it is paused, and can have a frozen clock", async (t) => {
  const conditions: { isPaused: boolean; schedulerTime?: number } = { isPaused: true };
  const scheduler = labCopyScheduler({ conditions } as unknown as CopyStore, {
    schedule: async ({ now }) => ({ graph: `<at="${now}" recheck-by="9">`, inputFile: undefined }),
    onClosed() {},
    close() {},
  });
  const request = { cib: '', now: 1, transition: 0 };
  const paused = scheduler.schedule(request);
  Object.assign(conditions, { isPaused: false, schedulerTime: 5 });
  t.equal((await paused).graph, '<at="5">');
  delete conditions.schedulerTime;
  t.equal((await scheduler.schedule(request)).graph, '<at="1" recheck-by="9">');
});
