import t from 'tap';
import { OrderingFlag } from '../../../../cib/cluster/model/action.js';
import { orderResourceActions } from '../../../../lib/scheduler/orderings/order.js';
import { meta, primitive } from '../../../harness/cib.js';
import { unpacked } from '../placed.js';

/** The orderings derived from one between two primitives, as `FIRST THEN`. `?` marks those that a migration skips. */
function implied(migratable: readonly string[], first: string, then: string): string[] {
  const make = (id: string): string => primitive(id, meta(id, { 'allow-migrate': String(migratable.includes(id)) }));
  const cluster = unpacked({ resources: make('a') + make('b') });
  const [a, b] = cluster.resources;
  if (!a || !b) throw new Error('resources are missing');
  const before = cluster.orderings.length;
  orderResourceActions(a, first, b, then, OrderingFlag.ordered | OrderingFlag.firstImpliesThen);
  return cluster.orderings
    .slice(before + 1)
    .map(
      ({ firstTask, thenTask, flags }) =>
        `${firstTask} ${thenTask}${(flags & OrderingFlag.ifFirstUnmigratable) !== 0 ? '?' : ''}`,
    );
}

t.test('start and stop orderings also apply to migrations', (t) => {
  const cases: readonly (readonly [string[], string, string, string[]])[] = [
    [[], 'start', 'start', []],
    [['a'], 'start', 'start', []],
    [['b'], 'start', 'start', ['start migrate_to']],
    [['a', 'b'], 'start', 'start', ['migrate_from migrate_to', 'start migrate_to?']],
    [['a'], 'stop', 'stop', []],
    [['b'], 'stop', 'stop', ['stop migrate_to']],
    [['a', 'b'], 'stop', 'stop', ['stop migrate_to?']],
    [['b'], 'promote', 'start', ['promote migrate_to']],
    [['b'], 'demote', 'stop', ['demote migrate_to']],
    [['a', 'b'], 'start', 'stop', []],
  ];
  for (const [migratable, first, then, orderings] of cases) {
    t.same(implied(migratable, first, then), orderings, `${first} then ${then} with ${migratable}`);
  }
  t.end();
});
