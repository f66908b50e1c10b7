import t from 'tap';
import { openNftables } from '../../../daemon/director/engines/open.js';
import { changesBetween, type Table } from '../../../daemon/director/table.js';
import { inOrder, tables } from '../../daemon/director/tables.js';
import { inNamespace } from '../../harness/namespace.js';
import { fc } from '../../harness/property.js';

if (inNamespace(['nft'])) {
  t.test('the packet filter holds the table that it was given, from whatever it held before', async (t) => {
    t.setTimeout(300_000);
    const engine = openNftables(process.env);
    await fc.assert(
      fc.asyncProperty(tables, async (wanted: Table) => {
        await engine.apply(changesBetween(await engine.read(), wanted));
        const held = inOrder(await engine.read());
        if (held !== inOrder(wanted)) throw new Error(held);
      }),
      { numRuns: 10 },
    );
  });
}
