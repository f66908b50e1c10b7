import t from 'tap';
import { exploreReplication } from '../daemon/cib/replication/exhaustive.js';

t.test('three replicas survive two faults, each before any step', { timeout: 0 }, async (t) => {
  const runs = exploreReplication(1);
  t.ok(runs > 100_000, `${runs} runs`);
});
