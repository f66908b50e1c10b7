import t from 'tap';
import type { AttributeTable } from '../../../daemon/attributes/attribute.js';
import { Delays } from '../../../daemon/attributes/delays.js';
import type { Contribution } from '../../../daemon/attributes/messages.js';

t.test("a node's restart ends the delay of a deletion, but not of a value that survives it", async (t) => {
  for (const [value, deadline] of [
    ['0', 5000],
    [undefined, undefined],
  ] as const) {
    const delays = new Delays();
    const table = new Map([['pingd', { values: new Map([['n2', { value }]]) }]]) as unknown as AttributeTable;
    const running = { name: 'pingd', node: 'n2', previous: '1000', value, leftMs: 5000, maxLeftMs: 9000 };
    delays.merge(
      [
        { host: 'n1', delays: [running] },
        { host: 'n2', isFresh: true },
      ] as unknown as Contribution[],
      table,
      table,
      0,
    );
    t.equal(delays.deadline, deadline);
  }
});
