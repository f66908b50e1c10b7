import t from 'tap';
import { MIGRATION_SOURCE } from '../../../../cib/cluster/history/order.js';
import type { ResourceAction } from '../../../../daemon/clients/executor/executor.js';
import type { OperationResult } from '../../../../daemon/controller/operations/entry.js';
import { NodeHistory, type NodeKind } from '../../../../daemon/controller/operations/node-history.js';
import type { GraphAction } from '../../../../daemon/controller/transition/graph.js';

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
  t.equal(history.of('vm')?.migrationSource, '1');
  history.endMigrationsFrom('1');
  t.equal(history.of('vm')?.migrationSource, undefined);
});
