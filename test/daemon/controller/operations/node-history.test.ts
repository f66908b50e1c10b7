import t from 'tap';
import { MIGRATION_SOURCE } from '../../../../cib/cluster/history/order.js';
import type { OperationResult } from '../../../../daemon/controller/operations/entry.js';
import { NodeHistory, type NodeKind } from '../../../../daemon/controller/operations/node-history.js';
import type { GraphAction } from '../../../../daemon/controller/transition/graph.js';
import { NO_TERM } from '../../../../daemon/controller/transition/key.js';
import type { ResourceAction } from '../../../../lib/clients/executor/executor.js';

/** @returns the migration source that the pending entry of an action writes; undefined leaves the CIB's value */
function sourceWritten(kind: NodeKind, action: string): string | undefined {
  let source: string | undefined;
  const history = new NodeHistory({ id: 'far', name: 'far' }, kind, (effect) => {
    if (effect.kind === 'record') source = effect.resource.get(MIGRATION_SOURCE);
  });
  const agent = { standard: 'lsb', type: 'vm' };
  const request = { resource: 'vm', agent, action, interval: 0, parameters: {}, userData: '' } as ResourceAction;
  history.begin(request, { parameters: {}, lockedAt: 0 } as GraphAction);
  history.record({ request, call: -1, status: 'pending' } as OperationResult, undefined);
  return source;
}

t.test("a connection's new host ends a migration that only the CIB knows of", async (t) => {
  t.equal(sourceWritten('inherited', 'stop'), '');
  t.equal(sourceWritten('inherited', 'monitor'), undefined, 'a probe may come before the migration has ended');
  t.equal(sourceWritten('remote', 'stop'), undefined);
});

t.test('a migration ends with the fencing of its source, or its next loss would restart the resource', async (t) => {
  const history = new NodeHistory({ id: '2', name: 'n2' }, 'cluster', () => {});
  const request = { resource: 'vm', agent: { standard: 'lsb', type: 'vm' }, action: 'monitor', interval: 0 };
  history.begin(request as ResourceAction, { parameters: {}, lockedAt: 0 } as GraphAction);
  history.supersedeMigration({ kind: 'migration-obsolete', resource: 'vm', target: 'n2', source: '1' });
  history.endMigrationsFrom('3');
  t.equal(history.get('vm')?.migrationSource, '1');
  history.endMigrationsFrom('1');
  t.equal(history.get('vm')?.migrationSource, undefined);
});

t.test('a resource is probed again when its only entry is a monitor that was cancelled', async (t) => {
  const effectsAfter = (kind: NodeKind, intervals: readonly number[]) => {
    const effects: string[] = [];
    const history = new NodeHistory({ id: 'far', name: 'far' }, kind, (effect) => effects.push(effect.kind));
    for (const interval of intervals) {
      const agent = { standard: 'lsb', type: 'a' };
      const request = { resource: 'a', agent, action: 'monitor', interval, parameters: {}, userData: '' };
      history.record({ request, call: 1, status: 'done', exitStatus: 0 } as OperationResult, undefined, false);
    }
    history.eraseMonitor('a', 'a_monitor_1000', { key: '', exitStatus: 0 });
    return effects;
  };
  t.ok(effectsAfter('remote', [1000]).includes('forget'));
  t.same(effectsAfter('remote', [0, 1000]), ['erase']);
  t.same(effectsAfter('inherited', [1000]), ['erase'], 'the CIB may have more entries');
});

t.test('a failed stop says whether its instance may still be promoted', async (t) => {
  let kind: NodeKind = 'cluster';
  const isMarkedAfter = (...steps: readonly (readonly [string, number, string?])[]) => {
    const history = new NodeHistory({ id: '1', name: 'n1' }, kind, () => {});
    for (const [action, exitStatus, exitReason = ''] of [...steps, ['stop', 1] as const]) {
      const agent = { standard: 'lsb', type: 'db' };
      const parameters = { CRM_meta_clone_max: '3' };
      const request = {
        resource: 'db',
        agent,
        action,
        interval: 0,
        timeout: 0,
        startDelay: 0,
        parameters,
        userData: '',
      };
      history.record(
        { request: request as ResourceAction, call: 1, status: 'done', exitStatus, exitReason } as OperationResult,
        undefined,
      );
    }
    return history.get('db')?.entries.get('db_last_0')?.get('may-be-promoted') === 'true';
  };
  t.notOk(isMarkedAfter(['monitor', 1]), 'a failed probe of an instance that never ran');
  t.ok(
    isMarkedAfter(['monitor', 2, 'Unable to load CIB secrets']),
    'a probe that could not look, after a restart in maintenance mode',
  );
  t.ok(isMarkedAfter(['promote', 0], ['monitor', 1]), 'a failed probe of a primary');
  t.ok(isMarkedAfter(['monitor', 8], ['demote', 1]), 'a failed demotion');
  t.ok(isMarkedAfter(['start', 0], ['promote', 1], ['demote', 1]));
  t.notOk(isMarkedAfter(['promote', 0], ['demote', 0]));
  t.notOk(isMarkedAfter(['monitor', 7], ['start', 1]));
  kind = 'remote';
  t.ok(isMarkedAfter(['monitor', 1]), 'a failed probe on a node whose past is unknown');
});

t.test('a resource that a probe finds running is stopped with the parameters of that probe', async (t) => {
  const parameters = { pgdata: '/srv/db' };
  const rememberedAfter = (exitStatus: number) => {
    const history = new NodeHistory({ id: '1', name: 'n1' }, 'cluster', () => {});
    const agent = { standard: 'lsb', type: 'db' };
    const request = { resource: 'db', agent, action: 'monitor', interval: 0, parameters, userData: '3:1:7:term' };
    history.begin(request as unknown as ResourceAction, { parameters: {}, lockedAt: 0 } as GraphAction);
    const result = { request, call: 1, status: 'done', exitStatus, exitReason: '' };
    history.record(result as unknown as OperationResult, undefined);
    return history.get('db')?.parameters;
  };
  t.same(rememberedAfter(0), parameters, 'running');
  t.same(rememberedAfter(8), parameters, 'promoted');
  t.same([190, 191].map(rememberedAfter), [parameters, parameters], 'degraded');
  t.equal(rememberedAfter(6), undefined, 'invalid parameters would make the stop fail too');
});

t.test('a failed stop erases the monitor of the promoted role only if the instance has left that role', async (t) => {
  /** @param steps ACTION=EXIT_STATUS, after a promotion and its monitor */
  const erasedAfter = (...steps: readonly string[]) => {
    const erased: string[] = [];
    const history = new NodeHistory({ id: '1', name: 'n1' }, 'cluster', (effect) => {
      if (effect.kind === 'erase') erased.push(effect.xpath.split("'").at(-2) ?? '');
    });
    for (const step of ['promote=0', 'monitor=8', ...steps]) {
      const [action, exit] = step.split('=');
      const [interval, userData] = action === 'monitor' ? [1000, `1:1:8:${NO_TERM}`] : [0, ''];
      const agent = { standard: 'lsb', type: 'db' };
      const request = { resource: 'db', agent, action, interval, parameters: { CRM_meta_clone_max: '3' }, userData };
      const result = { request, call: 1, status: 'done', exitStatus: Number(exit), exitReason: '' };
      history.record(result as unknown as OperationResult, undefined);
    }
    return erased;
  };
  t.same(erasedAfter('demote=0', 'stop=1'), ['db_monitor_1000']);
  t.same(erasedAfter('demote=1', 'stop=0', 'start=0', 'stop=1'), ['db_monitor_1000']);
  t.same(erasedAfter('demote=0', 'stop=0'), [], 'that would abort the transition');
  t.same(erasedAfter('demote=1', 'stop=1'), []);
  t.same(erasedAfter('reload-agent=0', 'demote=1', 'stop=1'), []);
  t.same(erasedAfter('demote=0', 'promote=1', 'demote=1', 'stop=1'), []);
});
