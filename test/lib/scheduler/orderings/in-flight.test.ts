import t from 'tap';
import { decide } from '../../../../lib/scheduler/schedule.js';
import { cluster, dummy, type Entry, type Small } from '../../../cib/cluster/small.js';
import { meta } from '../../../harness/cib.js';

const STARTED: Entry[] = [{ task: 'start' }];
const STOPPED: Entry[] = [{ task: 'monitor', exit: 7 }];
const pending = (task: string, more = ''): Entry => ({ task, status: -1, more });
const GROUP = `<group id="g">${dummy('a')}${dummy('b')}</group>${dummy('other')}`;
const LOST = 'in_ccm="false" crmd="offline" join="member" expected="member"';
const FENCING = {
  options: { 'fencing-enabled': 'true' },
  device: dummy('f', meta('f', { 'target-role': 'Stopped' }), 'class="stonith" type="fence_x"'),
};

function actionsOf(small: Small): string[] {
  const { graph } = decide(cluster({ resources: GROUP, isInFlight: true, ...small }));
  const actions = graph?.synapses.map(({ action }) => action).filter(({ pseudo }) => !pseudo) ?? [];
  return actions.map(({ resource, task }) => `${task} ${resource?.id ?? ''}`.trim()).sort();
}

const on = (n1: Record<string, Entry[]>) => ({
  n1: { a: STOPPED, b: STOPPED, other: STOPPED, ...n1 },
  n2: { a: STOPPED, b: STOPPED, other: STOPPED },
});

t.test('only what is ordered after an operation in flight waits for it', async (t) => {
  for (const task of ['start', 'stop'])
    t.same(actionsOf({ history: on({ a: [pending(task)] }) }), ['start other'], task);
});

t.test('an operation in flight does not expire like a failure', async (t) => {
  const defaults = meta('defaults', { 'failure-timeout': '10s' });
  t.same(actionsOf({ defaults, history: on({ a: [pending('stop')] }) }), ['start other']);
});

t.test('a pending entry that its node does not list blocks nothing', async (t) => {
  const history = on({ a: [pending('start')] });
  t.ok(actionsOf({ history, isInFlight: false }).includes('start b'));
});

t.test('a stop and a shutdown wait for a dependant that is still stopping', async (t) => {
  const history = on({ a: STARTED, b: [pending('stop')] });
  t.same(actionsOf({ history, transient: { n1: { shutdown: '1' } } }), ['start other']);
});

t.test('a second copy that is being stopped restarts no dependant of the first', async (t) => {
  const history = { ...on({ a: [pending('stop')] }), n2: { a: STARTED, b: STARTED, other: STOPPED } };
  t.same(actionsOf({ history }), ['start other']);
});

t.test("a migration's target does not shut down", async (t) => {
  const migration = pending('migrate_to', 'migrate_source="n1" migrate_target="n2"');
  const history = on({ a: STARTED, b: STARTED, other: [...STARTED, migration] });
  for (const isInFlight of [true, false])
    t.equal(
      actionsOf({ history, isInFlight, transient: { n2: { shutdown: '1' } } }).includes('do_shutdown'),
      !isInFlight,
    );
});

t.test('fencing ends the operations of a lost node', async (t) => {
  const small = { options: FENCING.options, resources: GROUP + FENCING.device, states: { n1: LOST } };
  const actions = actionsOf({ ...small, history: on({ a: [pending('stop')] }) });
  t.same(actions, ['monitor f', 'start a', 'start b', 'start other', 'stonith']);
});
