import t from 'tap';
import { Gathering } from '../../../daemon/attributes/gathering.js';
import type { Contribution } from '../../../daemon/attributes/messages.js';
import { memberKey } from '../../../lib/clients/membership/membership.js';

t.test('a new member that is left alone during its first synchronisation finishes it by itself', async (t) => {
  const [self, other] = [
    { node: 1, pid: 1 },
    { node: 2, pid: 1 },
  ];
  const gathering = new Gathering(memberKey(self));
  gathering.change([self, other], [self], 0);
  t.ok(gathering.change([self], [], 1), 'it sends its contribution');
  t.ok(gathering.isUnderWay);
});

t.test('a member that has not noticed a partition does not speak for the other side', async (t) => {
  const [self, other] = [
    { node: 1, pid: 1 },
    { node: 2, pid: 1 },
  ];
  const gathering = new Gathering(memberKey(self));
  gathering.change([self, other], [other], 0);
  const contribution = (covers: (typeof self)[], speaksFor: string[]) =>
    ({ members: gathering.key, covers: covers.map(memberKey), speaksFor }) as unknown as Contribution;
  t.equal(gathering.hear(contribution([self, other], ['one', 'two']), other), undefined);
  t.same(
    gathering.hear(contribution([self], ['one']), self)?.map(({ speaksFor }) => speaksFor),
    [['two'], ['one']],
  );
});
