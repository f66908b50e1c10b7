import assert from 'node:assert/strict';
import t from 'tap';
import { inHashOrder } from '../../../../cib/order/hash.js';
import { sortAsList } from '../../../../cib/order/sort.js';
import { fc } from '../../../harness/property.js';

const orderOf = (...keys: string[]): string[] => inHashOrder(keys.map((key) => [key, 0] as const)).map(([key]) => key);

t.test("the iteration order of Pacemaker's hash tables", (t) => {
  // As crm_simulate -U lists utilization
  t.same(orderOf('disk', 'memory', 'cpu'), ['cpu', 'disk', 'memory']);
  t.same(orderOf('hv_memory', 'cpu'), ['cpu', 'hv_memory']);
  t.end();
});

t.test('the result is a permutation at every size', (t) => {
  fc.assert(
    fc.property(fc.uniqueArray(fc.string(), { maxLength: 100 }), (keys) => {
      assert.deepEqual(orderOf(...keys).sort(), [...keys].sort());
    }),
    { numRuns: 50 },
  );
  t.end();
});

t.test('sorting is stable, and matches Array.sort for a total order', (t) => {
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(5), fc.nat())), (items) => {
      const compare = (a: readonly number[], b: readonly number[]): number => (a[0] as number) - (b[0] as number);
      assert.deepEqual(sortAsList([...items], compare), [...items].sort(compare));
    }),
    { numRuns: 50 },
  );
  t.end();
});

t.test('an intransitive comparison sorts as in Pacemaker', (t) => {
  const beats: Record<string, string> = { rock: 'scissors', scissors: 'paper', paper: 'rock' };
  const compare = (a: string, b: string): number => (a === b ? 0 : beats[a] === b ? -1 : 1);
  // The second half is [scissors, paper]; rock beats the first of it
  t.same(sortAsList(['rock', 'paper', 'scissors'], compare), ['rock', 'scissors', 'paper']);
  t.end();
});
