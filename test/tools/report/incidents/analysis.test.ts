/** Situations that the recorded reports do not have, as made-up facts. */
import t from 'tap';
import type { ClusterEvent } from '../../../../daemon/host/logging/events.js';
import { Analysis } from '../../../../tools/report/incidents/analysis.js';
import type { Evidence, Fact } from '../../../../tools/report/incidents/evidence.js';
import { survivorsView } from '../../../../tools/report/incidents/membership.js';
import { pacemakerEvents } from '../../../../tools/report/incidents/read/pacemaker-log.js';
import { interruptionText } from '../../../../tools/report/incidents/text.js';

const fact = (second: number, node: string, event: ClusterEvent): Fact => ({
  ...{ at: 1000 * second, time: new Date(1000 * second).toISOString(), node, program: 'test' },
  ...event,
});

/** It ends at that second, and took one. */
const operation = (second: number, target: string, action: string, resource = 'web', more = {}): Fact =>
  fact(second, target, {
    ...{ kind: 'action', resource, action, target, interval: 0, result: 'OK', failed: false, took: 1000 },
    ...more,
  });

const FAILED_MONITOR = { interval: 10_000, failed: true, result: 'Not running' };
const lost = (second: number, node: string, target: string): Fact => fact(second, node, { kind: 'lost', target });
const fencing = (begin: number, end: number, node: string, target: string, succeeded = true): Fact[] => {
  const request = { target, action: 'reboot', client: 'pacemaker-controld.1' };
  return [
    fact(begin, node, { kind: 'fencing', ...request }),
    fact(end, node, { kind: 'fenced', ...request, succeeded, origin: node, id: String(end) }),
  ];
};

function analyse(facts: readonly Fact[], more: Partial<Evidence> = {}): Analysis {
  const rest = { decisions: new Map(), nodesWithoutLog: [], fenceDevices: new Set<string>(), hosts: new Map() };
  const sorted = [operation(1, 'a', 'start'), ...facts].sort((a, b) => a.at - b.at);
  return new Analysis({ facts: survivorsView(sorted), detectionMs: 3000, ...rest, ...more });
}

const why = (analysis: Analysis, resource = 'web') => analysis.last([resource], Number.MAX_SAFE_INTEGER);

t.test('the downtime is split without counting a moment twice', async (t) => {
  const analysis = analyse([lost(10, 'b', 'a'), ...fencing(11, 16, 'b', 'a'), operation(19, 'b', 'start')]);
  t.same(why(analysis)?.downtime, {
    ...{ seconds: 9, detection: 3, fencing: 5, waiting: 3, agents: 1 },
    slowest: { text: 'fencing of a', seconds: 5 },
  });
});

t.test('of two quorate partitions, the one that is fenced was lost', async (t) => {
  const split = [operation(2, 'b', 'start', 'mail'), lost(10, 'a', 'b'), lost(10.2, 'b', 'a')];
  const incidents = analyse([...split, ...fencing(11, 12, 'b', 'a'), operation(14, 'b', 'start')]).incidents();
  t.match(incidents, [
    { cause: { text: 'a was lost' }, interruptions: [{ resource: 'web', downtime: { seconds: 4 } }] },
  ]);
  t.same([incidents.length, incidents[0]?.interruptions.length], [1, 1]);
});

t.test('a move that rebalances the survivors belongs to the loss of the node', async (t) => {
  const order = { coordinator: 'term', transition: 1 };
  const transition = fact(13, 'b', { kind: 'transition', ...order, input: 'pe-input-1', reasons: [], actions: 2 });
  const move = { resource: 'mail', origin: 'b', destination: 'c', interrupts: true, follows: [], placement: [] };
  const decision = { configuration: { revision: '0.1' }, previousRevision: '0.1', changes: [move] };
  const facts = [
    ...[operation(2, 'b', 'start', 'mail'), lost(10, 'b', 'a'), ...fencing(11, 12, 'b', 'a'), transition],
    ...[operation(15, 'b', 'stop', 'mail', order), operation(16, 'c', 'start', 'mail', order)],
  ];
  const found = why(analyse(facts, { decisions: new Map([[transition, decision]]) as never }), 'mail');
  t.same([found?.cause.text, found?.chain], ['a was lost', ['mail was placed anew without that node']]);
});

t.test('failed fencing explains why a resource is still down', async (t) => {
  const found = why(analyse([lost(10, 'b', 'a'), ...fencing(11, 71, 'b', 'a', false)]));
  t.same(
    [found?.change, found?.chain, found?.downtime],
    ['stop', ['web was running on a', 'fencing of a failed'], undefined],
  );
});

t.test('these interrupt no service', async (t) => {
  const migration = analyse([
    operation(10, 'a', 'migrate_to'),
    operation(11, 'b', 'migrate_from'),
    operation(12, 'a', 'stop'),
  ]);
  t.match(why(migration), { change: 'migration', to: 'b', downtime: undefined });
  const instance = analyse([operation(2, 'b', 'start'), lost(10, 'b', 'a')]);
  t.match(why(instance), { partial: true });
  const device = analyse([lost(10, 'b', 'a')], { fenceDevices: new Set(['web']) });
  const maintenance = analyse([fact(9, 'a', { kind: 'stopping' }), lost(10, 'b', 'a')]);
  for (const each of [migration, instance, device, maintenance]) t.same(each.incidents(), []);
});

t.test('a guest or a fenced remote node goes down with the resource that provides it', async (t) => {
  for (const isGuest of [true, false]) {
    const facts = [
      operation(2, 'guest', 'start', 'mail'),
      operation(10, 'a', 'monitor', 'web', FAILED_MONITOR),
      ...(isGuest ? [] : fencing(11, 12, 'a', 'guest')),
      operation(15, 'guest', 'start', 'mail'),
    ];
    const found = why(analyse(facts, { hosts: new Map([['guest', { resource: 'web', isGuest }]]) }), 'mail');
    t.match(found, { cause: { kind: 'failure', resource: 'web' }, downtime: { seconds: 5, detection: 12 } });
  }
});

t.test('a probe that finds a resource stopped gives neither a cause nor a bound', async (t) => {
  const found = why(
    analyse([operation(50, 'a', 'monitor', 'web', { result: 'Not running' }), operation(52, 'a', 'start')]),
  );
  t.match(found && interruptionText(found), /Cause: +unknown\nDowntime: +2.0s, plus an unknown time before detection/);
});

t.test('an exit reason cannot control the terminal', async (t) => {
  const found = why(analyse([operation(10, 'a', 'monitor', 'web', { ...FAILED_MONITOR, reason: 'a\n\x1b[2Jb' })]));
  t.match(found && interruptionText(found), '(a [2Jb)\n');
});

t.test("results in other forms of Pacemaker's log", async (t) => {
  const results = [
    ['start operation for web on a: 0 (ok)', { result: 'ok', failed: false }],
    ['probe operation for web on a: 7 (not running) | call=5', { action: 'monitor', interval: 0, failed: false }],
    ['monitor operation for web on a: Not running', { failed: true, interval: Number.POSITIVE_INFINITY }],
    [
      'stop operation for web on a: Timed Out after 20s (too slow)\r',
      { result: 'Timed Out after 20s', reason: 'too slow' },
    ],
  ] as const;
  for (const [text, expected] of results) {
    const lines = [`2026-03-22T10:00:06.5+00:00 a pacemaker-controld[4]:  notice: Result of ${text}`];
    t.match(
      pacemakerEvents([{ node: '', lines }], new Date(2026, 11, 31)),
      [{ node: 'a', target: 'a', ...expected }],
      text,
    );
  }
});
