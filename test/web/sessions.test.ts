import t from 'tap';
import { Sessions } from '../../web/sessions.js';

t.test('a session expires after the configured time without use', async (t) => {
  const sessions = new Sessions(1000);
  const user = { name: 'ann', groups: [] };
  const secret = sessions.begin(user, 0);
  t.same(
    [1000, 2000, 3001].map((now) => sessions.find(secret, now)),
    [user, user, undefined],
  );
});

t.test('a look that is no use does not keep a session', async (t) => {
  const sessions = new Sessions(10);
  const secret = sessions.begin({ name: 'ann', groups: [] }, 0);
  t.ok(sessions.find(secret, 9, false));
  t.notOk(sessions.find(secret, 11));
});
