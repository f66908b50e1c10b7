import t from 'tap';
import type { Session } from '../../../shell/session.js';
import { loadTables, table } from '../../../shell/terminal/table.js';

const ROWS = [
  ['0.1.0', 'root', 'cibadmin -B'],
  ['0.12.0', 'hacluster', 'crm'],
];

t.test('tables have headings only on a terminal', async (t) => {
  await loadTables({ console: {}, audience: {} } as Session);
  t.equal(table(['A', 'B', 'C'], ROWS), '0.1.0   root       cibadmin -B\n0.12.0  hacluster  crm\n');
  t.equal(table(['A', 'B'], []), '');
  await loadTables({ console: {}, audience: {} } as Session);
  t.equal(table(['A'], [['x']]), 'x\n', 'a script gets no headings');
  await loadTables({ console: { ask: async () => true } } as unknown as Session);
  t.equal(
    table(['A', 'B', 'C'], ROWS),
    'A       B          C\n0.1.0   root       cibadmin -B\n0.12.0  hacluster  crm\n',
  );
  // A pipe, later in the same session.
  await loadTables({ console: {}, audience: {} } as Session);
  t.equal(table(['A'], [['x']]), 'x\n', 'a script gets no headings');
});
