import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { checksumOf } from '../../../lib/agents/secret-changes.js';
import { type RevealOptions, revealSecrets, SECRET, SecretStore } from '../../../lib/agents/secrets.js';

t.test('a secret that could not be read back is refused, and the old one stays', async (t) => {
  const store = new SecretStore(t.testdir());
  store.set('db', 'password', ' old');
  for (const value of ['new ', 'new\r']) t.throws(() => store.set('db', 'password', value), { code: 'EINVAL' });
  t.equal(store.verify('db', 'password').value, ' old');
});

function nodeWithSecret(t: Test) {
  const env = { PCMK_secrets_dir: join(t.testdir(), 'secrets') };
  const store = SecretStore.of(env);
  const file = store.fileOf('db', 'password');
  store.set('db', 'password', 'old');
  return {
    store,
    file,
    reveal(options?: RevealOptions): string | undefined {
      const values = new Map([['password', SECRET]]);
      return revealSecrets(values, 'db', 'monitor', env, options) ? undefined : values.get('password');
    },
  };
}

t.test('a running resource keeps a removed secret, but not a damaged one', async (t) => {
  const { store, file, reveal } = nodeWithSecret(t);
  reveal();
  writeFileSync(file, 'damaged\n');
  t.equal(reveal({ keepsRemoved: true }), undefined);
  store.remove('db', 'password');
  t.same([reveal({ keepsRemoved: true }), reveal()], ['old', undefined]);
});

t.test('as in Pacemaker, only ASCII white space is trimmed', async (t) => {
  const { file, reveal } = nodeWithSecret(t);
  writeFileSync(file, 'new\u00a0 \t\r\n');
  writeFileSync(`${file}.sign`, `${checksumOf('new\u00a0')}\n`);
  t.equal(reveal(), 'new\u00a0');
});
