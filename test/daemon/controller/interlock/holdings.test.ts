import t from 'tap';
import type { ActionResult } from '../../../../daemon/clients/executor/executor.js';
import { roleAfter } from '../../../../daemon/controller/interlock/evidence.js';
import { Holdings, type Role } from '../../../../daemon/controller/interlock/holdings.js';

const [ONE, TWO] = [
  { node: '1', boot: 'first' },
  { node: '2', boot: 'other' },
];

function report(holdings: Holdings, sender: typeof ONE, resource: string, role: Role): void {
  holdings.apply({ kind: 'report', node: sender.node, resource, role }, sender);
}

t.test('a late fencing result does not release a later boot', async (t) => {
  const holdings = new Holdings();
  const heldAfterFencing = (boot: string): string[] => {
    holdings.apply({ kind: 'down', node: '1', boot }, TWO);
    return holdings.nodesOf('a');
  };
  report(holdings, { node: '1', boot: 'earlier' }, 'a', 'started');
  report(holdings, ONE, 'a', 'started');
  t.same([heldAfterFencing('earlier'), heldAfterFencing('unknown')], [['1'], ['1']]);
  holdings.lose('1');
  t.same(heldAfterFencing('earlier'), ['1']);
  t.same(heldAfterFencing('unknown'), [], 'a lost node may have rebooted unseen');
});

t.test(
  "a remote node's holdings outlive the host of its connection, and a guest's end with its launcher",
  async (t) => {
    const holdings = new Holdings();
    report(holdings, ONE, 'vm', 'started');
    holdings.apply({ kind: 'report', node: 'far', resource: 'r', role: 'started' }, ONE);
    holdings.apply({ kind: 'report', node: 'guest', resource: 'r', role: 'started', launcher: 'vm' }, ONE);
    report(holdings, TWO, 'vm', 'started');
    holdings.apply({ kind: 'down', ...ONE }, TWO);
    t.same(holdings.nodesOf('r'), ['far', 'guest'], 'the guest has migrated');
    report(holdings, TWO, 'vm', 'stopped');
    t.same(holdings.nodesOf('r'), ['far']);
  },
);

t.test('the source of a migration is no obstacle, but a third copy is', async (t) => {
  const holdings = new Holdings();
  const claim = { node: '3', resource: 'vm', role: 'started', limit: 1, source: '1' } as const;
  report(holdings, ONE, 'vm', 'started');
  t.same(holdings.obstacles(claim), []);
  report(holdings, TWO, 'vm', 'started');
  t.same(holdings.obstacles(claim), [{ node: '2', resource: 'vm' }]);
});

t.test('the role after a result', async (t) => {
  const cases: readonly (readonly [Role, action: string, result: number | string, Role, onFail?: string])[] = [
    ['promoted', 'stop', 0, 'stopped'],
    ['promoted', 'stop', 1, 'promoted'],
    ['promoted', 'stop', 'timeout', 'promoted'],
    ['promoted', 'stop', 1, 'stopped', 'ignore'],
    ['promoted', 'demote', 0, 'started'],
    ['promoted', 'demote', 1, 'promoted'],
    ['promoted', 'demote', 7, 'stopped'],
    ['stopped', 'start', 'timeout', 'started'],
    ['stopped', 'start', 'cancelled', 'stopped'],
    ['started', 'promote', 1, 'promoted'],
    ['started', 'migrate_to', 0, 'started'],
    ['stopped', 'monitor', 190, 'started'],
    ['stopped', 'monitor', 9, 'promoted'],
    ['stopped', 'monitor', 1, 'stopped'],
    ['started', 'monitor', 1, 'started'],
    ['started', 'monitor', 1, 'stopped', 'ignore'],
    ['started', 'monitor', 5, 'stopped'],
    ['started', 'monitor', 'notInstalled', 'stopped'],
  ];
  for (const [before, action, outcome, after, onFail] of cases) {
    const request = { action, interval: 0, parameters: onFail ? { CRM_meta_on_fail: onFail } : {} };
    const end =
      typeof outcome === 'number' ? { status: 'done', exitStatus: outcome } : { status: outcome, exitStatus: 0 };
    t.equal(roleAfter({ request, ...end } as ActionResult, before), after, `${before}, ${action}: ${outcome}`);
  }
});

t.test('a report during a merge does not keep what its node stopped in the other partition', async (t) => {
  const holdings = new Holdings();
  report(holdings, ONE, 'a', 'started');
  holdings.lose('1');
  holdings.beginMerge();
  report(holdings, ONE, 'b', 'started');
  holdings.finishMerge([holdings.testimonies, []], [ONE, TWO]);
  t.same(holdings.resourcesOn('1'), ['b']);
});

t.test("a guest ends with a fenced host whose report of the guest's launcher was lost", async (t) => {
  const holdings = new Holdings();
  holdings.apply({ kind: 'report', node: 'guest', resource: 'r', role: 'started', launcher: 'vm' }, ONE);
  holdings.apply({ kind: 'down', ...ONE }, TWO);
  t.same(holdings.nodesOf('r'), []);
});
