import t from 'tap';
import { LeaseWatch, type WatchEffect } from '../../../daemon/cib/lease-watch.js';
import type { PendingConfirmation } from '../../../lib/store/pending-confirmation.js';

const TRIAL: PendingConfirmation = {
  sequence: 1,
  version: { adminEpoch: 0, epoch: 2, numUpdates: 0 },
  deadline: 1000,
  inverse: '',
  user: 'root',
  stage: 'followed',
};
const ALONE = { trial: TRIAL, leases: [] };
const LEADER = { node: 'n1', leads: true, hasReplica: (node: string) => node !== 'n3' };

const ticks = (count: number, tick: () => WatchEffect[]): WatchEffect[] => Array.from({ length: count }, tick).flat();

t.test('only the loss of a connection or of its CIB manager abandons a trial', async (t) => {
  const watch = new LeaseWatch(7);
  const abandoned = (owner: string, count = 100) =>
    ticks(count, () => watch.tick({ trial: { ...TRIAL, owner }, leases: [] }, LEADER, 0)).length > 0;
  const own = watch.nameOf(1, 'n1');
  t.notOk(abandoned(own));
  t.notOk(abandoned('7-1@n2'));
  t.notOk(abandoned('7-1@n3', 4), 'a short absence');
  t.ok(abandoned('7-1@n3'));
  t.ok(abandoned('6-1@n1'), 'a connection to an earlier daemon');
  watch.gone(1, ALONE);
  t.ok(abandoned(own));
});

t.test('the leader runs one rollback at a time, and gives up after five', async (t) => {
  const watch = new LeaseWatch(7);
  t.same(
    ticks(100, () => watch.tick(ALONE, { ...LEADER, leads: false }, 1000)),
    [],
  );
  for (let attempt = 0; attempt < 5; attempt++) {
    t.same(
      ticks(100, () => watch.tick(ALONE, LEADER, 1000)),
      [{ kind: 'start', revision: '0.2.0' }],
    );
    watch.ended('0.2.0');
  }
  t.match(
    ticks(5, () => watch.tick(ALONE, LEADER, 1000)),
    [{ lease: { step: 'fail', revision: '0.2.0' } }],
  );
});

t.test('a rollback that waits delays no other, and every member stands in for a leader without leases', async (t) => {
  const watch = new LeaseWatch(7);
  const both = { trial: TRIAL, leases: [{ ...TRIAL, version: { ...TRIAL.version, epoch: 3 } }] };
  t.match(watch.tick(both, LEADER, 1000), [{ revision: '0.2.0' }, { revision: '0.3.0' }]);
  const member = new LeaseWatch(7);
  const tick = () => member.tick(both, { ...LEADER, leads: false }, 1000);
  t.same(ticks(15, tick), []);
  t.same(ticks(100, tick), [{ kind: 'start', revision: '0.3.0' }]);
});
