import t from 'tap';
import { exploreReplication, QUICK_STRIDE } from '../../../../daemon/cib/replication/exhaustive.js';

t.test('three replicas survive two faults, each right after an event or once they have settled', async (t) => {
  const runs = exploreReplication(QUICK_STRIDE);
  t.ok(runs > 10_000, `${runs} runs`);
});
