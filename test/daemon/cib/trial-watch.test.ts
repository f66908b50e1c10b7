import t from 'tap';
import { TrialWatch, type WatchEffect } from '../../../daemon/cib/trial-watch.js';
import type { PendingConfirmation } from '../../../lib/store/pending-confirmation.js';

const TRIAL: PendingConfirmation = {
  sequence: 1,
  version: { adminEpoch: 0, epoch: 2, numUpdates: 0 },
  deadline: 1000,
  inverse: '',
  user: 'root',
  stage: 'followed',
};
const LEADER = { node: 'n1', leads: true, hasReplica: (node: string) => node !== 'n3' };

const ticks = (count: number, tick: () => WatchEffect | undefined): WatchEffect[] =>
  Array.from({ length: count }, tick).flatMap((effect) => effect ?? []);

t.test('only the loss of a connection or of its CIB manager abandons a trial', async (t) => {
  const watch = new TrialWatch(7);
  const abandoned = (owner: string, count = 100) =>
    ticks(count, () => watch.tick({ ...TRIAL, owner }, LEADER, 0)).length > 0;
  const own = watch.nameOf(1, 'n1');
  t.notOk(abandoned(own));
  t.notOk(abandoned('7-1@n2'));
  t.notOk(abandoned('7-1@n3', 4), 'a short absence');
  t.ok(abandoned('7-1@n3'));
  t.ok(abandoned('6-1@n1'), 'a connection to an earlier daemon');
  watch.gone(1);
  t.ok(abandoned(own));
});

t.test('the leader runs one rollback at a time, and gives up after five', async (t) => {
  const watch = new TrialWatch(7);
  t.same(
    ticks(100, () => watch.tick(TRIAL, { ...LEADER, leads: false }, 1000)),
    [],
  );
  for (let attempt = 0; attempt < 5; attempt++) {
    t.same(
      ticks(100, () => watch.tick(TRIAL, LEADER, 1000)),
      [{ kind: 'start' }],
    );
    watch.ended();
  }
  t.match(
    ticks(5, () => watch.tick(TRIAL, LEADER, 1000)),
    [{ trial: { step: 'fail', revision: '0.2.0' } }],
  );
});
