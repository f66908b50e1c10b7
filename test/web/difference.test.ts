/** Applying a difference gives the same result as sending the whole view. */

import assert from 'node:assert/strict';
import t from 'tap';
import { difference, withDifference } from '../../web/view/difference.js';
import type { ClusterView } from '../../web/view/view.js';
import { fc } from '../harness/property.js';

const AS_PARSED = { noNullPrototype: true };
const entry = fc.record({ id: fc.constantFrom('a', 'b', 'c', '1', '2', 'constructor'), state: fc.nat(2) }, AS_PARSED);
const list = fc.uniqueArray(entry, { selector: ({ id }) => id });
const view = fc.record({ nodes: list, resources: list }, AS_PARSED) as unknown as fc.Arbitrary<ClusterView>;

t.test('a difference transforms one view into the other', async () => {
  fc.assert(
    fc.property(view, view, (before, after) => {
      const change = difference(before, after);
      assert.deepEqual(change ? withDifference(before, JSON.parse(JSON.stringify(change))) : before, after);
    }),
  );
});

t.test('a difference contains only the changed entries', async (t) => {
  const a = { id: 'a', state: 1 };
  const b = { id: 'b', state: 1 };
  const before = { nodes: [a, b], resources: [a] } as unknown as ClusterView;
  const after = { nodes: [a, { ...b, state: 2 }], resources: [a] } as unknown as ClusterView;
  t.same(difference(before, after), { nodes: { entries: [{ id: 'b', state: 2 }] } });
});
