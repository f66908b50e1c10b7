import t from 'tap';
import { decide } from '../../../../lib/scheduler/schedule.js';
import { cluster, dummy, type Entry } from '../../../cib/cluster/small.js';

const START: Entry = { task: 'start', age: 600 };
const MIGRATION: Entry = { task: 'migrate_to', more: 'migrate_source="n1" migrate_target="n2"' };
const FAILURE: Entry = { task: 'monitor', interval: 10_000, exit: 1, age: 30 };

/** Whether the policy forbids n1 to start a resource with this history, while n2 is lost. */
function isFrozen(entries: Entry[]): boolean {
  const { actions } = decide(
    cluster({
      quorum: false,
      options: { 'no-quorum-policy': 'freeze', 'fencing-enabled': 'true' },
      states: { n2: 'in_ccm="false" crmd="offline" join="member" expected="member"' },
      resources: dummy('A') + dummy('fence', '', 'class="stonith" type="fence_dummy"'),
      history: { n1: { A: entries }, n2: { A: [{ task: 'monitor', exit: 7, age: 700 }] } },
    }),
  );
  return actions.some(({ key, runnable, reason }) => key === 'A_start_0' && !runnable && reason === 'quorum freeze');
}

t.test('a frozen partition does not restart what may have migrated to a lost node', async (t) => {
  t.ok(isFrozen([START, MIGRATION]));
  t.notOk(isFrozen([START, FAILURE]));
  t.notOk(isFrozen([MIGRATION, START, FAILURE]), 'an earlier migration does not count');
});
