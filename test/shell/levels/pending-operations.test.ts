import t from 'tap';
import { primitive } from '../../harness/cib.js';
import { onlineCib, SteppedCluster } from '../../harness/stepped-cluster.js';

t.test("a pending operation is listed in the spelling that Azure's event agents expect", async (t) => {
  for (const [type, word] of [
    ['Dummy', 'Pending'],
    ['azure-events', 'pending'],
    ['azure-events-az', 'pending'],
  ] as const) {
    const resources = `${primitive('db')}<primitive id="events" class="ocf" provider="heartbeat" type="${type}"/>`;
    const cluster = new SteppedCluster(t.testdir(), onlineCib({ resources }));
    for (const entry of cluster.root.walk())
      if (entry.id === 'db_last_0' && entry.get('operation') === 'start') entry.set('op-status', '-1');
    const { output } = await cluster.run('crm_resource --list-operations -r db');
    t.equal(/db_start_0 .* (\w+)$/m.exec(output)?.[1], word, type);
  }
});
