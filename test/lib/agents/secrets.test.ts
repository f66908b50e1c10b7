import t from 'tap';
import { SecretStore } from '../../../lib/agents/secrets.js';

t.test('a secret that could not be read back is refused, and the old one stays', async (t) => {
  const store = new SecretStore(t.testdir());
  store.set('db', 'password', ' old');
  for (const value of ['new ', 'new\r']) t.throws(() => store.set('db', 'password', value), { code: 'EINVAL' });
  t.same([store.get('db', 'password'), store.check('db', 'password')], [' old', 'good']);
});
