import t, { type Test } from 'tap';
import { resultText } from '../../../daemon/fencer/texts.js';
import type { Fact } from '../../../lib/history/incidents/evidence.js';
import type { LiveContext } from '../../../lib/live-test/context.js';
import { Observer } from '../../../lib/live-test/observer.js';
import { powerOffsIn } from '../../../lib/live-test/power-offs.js';
import { unloggedOperation } from '../../../lib/live-test/records.js';
import { clusterOf, POWER, service, start } from '../scenarios/cluster.js';

const BEGIN = Date.UTC(2026, 0, 1);
const at = (seconds: number): number => BEGIN + 1000 * seconds;
const timeAt = (seconds: number): string => new Date(at(seconds)).toISOString();
const fact = (seconds: number, fields: object): Fact =>
  ({ at: at(seconds), time: timeAt(seconds), node: 'node1', program: 'test', ...fields }) as Fact;
const run = (seconds: number, action: string, node: string): Fact =>
  unloggedOperation('web', action, node, at(seconds));

/** `web` runs on node2. Each update supplies the whole logs. */
async function observe(t: Test, earlier: readonly Fact[] = []) {
  const bench = await clusterOf(t.testdir(), [POWER, service('web'), 'location home web 50: node2'].join('\n'));
  start(bench);
  const state = { seconds: 0, facts: earlier, lines: [] as readonly string[] };
  const now = (): Date => new Date(at(state.seconds));
  const readLogs = async () => ({
    facts: state.facts,
    nodesWithoutLog: [],
    hosts: new Map(),
    powerOffs: powerOffsIn([{ node: 'node3', lines: state.lines }], new Map(), now()),
  });
  const setup = { context: { cib: () => bench.session.cib(), now }, interruption: { check() {} } };
  const observer = await Observer.begin({ setup, readLogs } as unknown as LiveContext);
  const update = (seconds: number, facts: readonly Fact[], lines = state.lines): Promise<void> => {
    Object.assign(state, { seconds, facts, lines });
    return observer.update(observer.cluster);
  };
  return { observer, update };
}

const fencing = (requested: number, confirmed: number): Fact[] => [
  fact(requested, { kind: 'fencing', target: 'node2', action: 'off', client: 'crm' }),
  fact(confirmed, { kind: 'fenced', target: 'node2', action: 'off', succeeded: true, delegate: 'node3', id: 'a' }),
];
const LOST = fact(23, { kind: 'lost', target: 'node2' });

t.test('a node is down from the moment at which its last device has switched it off', async (t) => {
  const { observer, update } = await observe(t);
  const result = (seconds: number, action: string, exitStatus = 0): string => {
    const executed = { action, target: 'node2', device: 'power', client: 'crm' };
    return `${timeAt(seconds)} notice: ${resultText(executed, { status: 'done', exitStatus, reason: '', output: '' })}`;
  };
  observer.beginEvent('fail node2', []);
  const lines = [result(-30, 'off'), result(1.2, 'off'), result(1.5, 'off'), result(2, 'off', 1), result(3, 'on')];
  await update(30, [...fencing(1, 24), LOST, run(28, 'start', 'node3')], lines);
  t.match(await observer.downtimes(), [{ resource: 'web', measured: { atLeast: 26.5, atMost: 27 } }]);
});

t.test('a downtime is not longer than the time since its event', async (t) => {
  const { observer, update } = await observe(t);
  observer.beginEvent('split node2', []);
  await update(30, [LOST, ...fencing(23.5, 25), run(28, 'start', 'node3')]);
  t.match(await observer.downtimes(), [{ measured: { atLeast: 3, atMost: 28 } }]);
});

t.test("the timeline lacks an earlier event that another node's log supplies", async (t) => {
  const join = fact(-37, { kind: 'member', target: 'node3' });
  const { observer, update } = await observe(t, [join]);
  await update(30, [fact(-36.9, { kind: 'member', target: 'node3', node: 'node2' }), LOST]);
  t.same(
    observer.timeline.map(({ time }) => Date.parse(time)),
    [LOST.at],
  );
});

t.test('what a node did before its fencing is not part of the event in which its log returns', async (t) => {
  const { observer, update } = await observe(t);
  const failover = [LOST, ...fencing(23.5, 25), run(28, 'start', 'node3')];
  observer.beginEvent('split node2', []);
  await update(30, failover);
  observer.beginEvent('heal', []);
  await update(60, [run(22, 'demote', 'node2'), ...failover]);
  t.same(observer.facts.activeTwice, []);
  t.match(await observer.downtimes(), [{ event: 'split node2' }]);
});
