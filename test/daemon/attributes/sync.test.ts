import t from 'tap';
import type { Contribution } from '../../../daemon/attributes/messages.js';
import { Synchronisation } from '../../../daemon/attributes/sync.js';
import { memberKey } from '../../../lib/clients/membership/membership.js';

t.test('a new member that is left alone during its first synchronisation finishes it by itself', async (t) => {
  const self = { node: 1, pid: 1 };
  const other = { node: 2, pid: 1 };
  const sync = new Synchronisation(memberKey(self));
  sync.change([self, other], [self], 0);
  t.ok(sync.change([self], [], 1), 'it sends its contribution');
  t.ok(sync.isUnderWay);
});

t.test('a member that has not noticed a partition does not speak for the other side', async (t) => {
  const self = { node: 1, pid: 1 };
  const other = { node: 2, pid: 1 };
  const sync = new Synchronisation(memberKey(self));
  sync.change([self, other], [other], 0);
  const contribution = (covers: (typeof self)[], speaksFor: string[]) =>
    ({ members: sync.key, covers: covers.map(memberKey), speaksFor }) as unknown as Contribution;
  t.equal(sync.receive(contribution([self, other], ['one', 'two']), other), undefined);
  t.same(
    sync.receive(contribution([self], ['one']), self)?.map(({ speaksFor }) => speaksFor),
    [['two'], ['one']],
  );
});
