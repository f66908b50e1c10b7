import t from 'tap';
import { openNftables } from '../../../lib/ipvs/open.js';
import { changesBetween, type Table } from '../../../lib/ipvs/table.js';
import { inNamespace } from '../../harness/namespace.js';
import { fc } from '../../harness/property.js';
import { inOrder, tables } from '../../lib/ipvs/tables.js';

if (inNamespace(['nft'])) {
  t.test('nftables reaches any table from any previous one', async (t) => {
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
