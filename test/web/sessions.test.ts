import t from 'tap';
import { Sessions } from '../../web/sessions.js';

t.test('a session expires after the configured time without use', async (t) => {
  const [sessions, user] = [new Sessions(1000), { name: 'ann', groups: [] }];
  const secret = sessions.begin(user, 0);
  t.same(
    [1000, 2000, 3001].map((now) => sessions.find(secret, now)),
    [user, user, undefined],
  );
});
