import t from 'tap';
import type { Effect } from '../../../lib/editing/impact.js';
import { deviationsFrom } from '../../../lib/outcome/placement.js';
import { primitive } from '../../harness/cib.js';
import { unpacked } from '../scheduler/placed.js';

function deviations(node: string, more: Partial<Effect>): string[] {
  const move = {
    what: 'Move',
    subject: 'a',
    from: 'n1',
    to: 'n2',
    blocked: false,
    interrupts: true,
    ...more,
  } as Effect;
  const cluster = unpacked({ resources: primitive('a'), active: { a: node } });
  return deviationsFrom({ effects: [move], interrupts: true, unknown: 'a doubt' }, cluster, [], () => true);
}

t.test('the verdict names any other node than the planned one', async (t) => {
  t.same(deviations('n2', { alternatives: ['n3'] }), []);
  t.same(deviations('n3', { alternatives: ['n3'] }), ['a is running on n3, not on n2']);
  t.same(deviations('n1', {}), ['a is running on n1, not on n2']);
  t.same(deviations('n1', { uncertain: true }), [], 'a possible move need not happen');
});
