import t from 'tap';
import { Gathering } from '../../../daemon/attributes/gathering.js';
import { memberKey } from '../../../daemon/clients/membership/membership.js';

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
