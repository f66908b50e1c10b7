import t from 'tap';
import { Action, OrderingFlag } from '../../../../cib/cluster/model/action.js';
import { orderActions } from '../../../../lib/scheduler/orderings/order.js';
import { fc } from '../../../harness/property.js';

const action = (id: number): Action => new Action(id, undefined, `a${id}`, `a${id}`, 0, undefined, 0);

t.test('orderings that add no relation', (t) => {
  const a = action(1);
  t.notOk(orderActions(a, a, OrderingFlag.ordered), 'an action and itself');
  t.notOk(orderActions(a, action(2), OrderingFlag.none), 'no flags');
  t.notOk(orderActions(undefined, a, OrderingFlag.ordered), 'nothing');
  t.same(a.after, []);
  t.end();
});

t.test('a relation is new if it shares no flag with one of the same actions', (t) => {
  const pairs = fc.array(fc.tuple(fc.integer({ min: 1, max: 15 }), fc.integer({ min: 0, max: 40 })), { maxLength: 80 });
  fc.assert(
    fc.property(pairs, (list) => {
      const first = action(0);
      const others = Array.from({ length: 41 }, (_, i) => action(i + 1));
      const known = new Map<number, number>();
      let count = 0;
      for (const [flags, at] of list) {
        const isNew = ((known.get(at) ?? 0) & flags) === 0;
        if (orderActions(first, others[at], flags) !== isNew) return false;
        if (!isNew) continue;
        count++;
        known.set(at, (known.get(at) ?? 0) | flags);
      }
      return first.after.length === count && others.reduce((sum, { before }) => sum + before.length, 0) === count;
    }),
  );
  t.end();
});
