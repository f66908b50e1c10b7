import { renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { checksumOf } from '../../../lib/agents/secret-changes.js';
import { type RevealOptions, revealSecrets, SECRET, SecretStore } from '../../../lib/agents/secrets.js';
import type { Clock } from '../../../lib/os/time/clock.js';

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
    async reveal(options?: RevealOptions): Promise<string | undefined> {
      const values = new Map([['password', SECRET]]);
      return (await revealSecrets(values, 'db', 'monitor', env, options)) ? undefined : values.get('password');
    },
    /** The two steps of 0.5.0. */
    copyValue(): void {
      utimesSync(`${file}.sign`, 1, 1);
      writeFileSync(`${file}.new`, 'new\n');
      renameSync(`${file}.new`, file);
    },
    copyChecksum: (): void => writeFileSync(`${file}.sign`, `${checksumOf('new')}\n`),
  };
}

/** A clock that skips each wait, and runs `meanwhile` instead. */
function skippingClock(meanwhile: () => void = () => {}): Clock {
  let now = Date.now();
  return {
    now: () => now,
    monotonic: () => now,
    after(delay, callback) {
      now += delay;
      meanwhile();
      callback();
      return () => {};
    },
  };
}

t.test('a daemon keeps the old secret until 0.5.0 has copied the checksum', async (t) => {
  const node = nodeWithSecret(t);
  t.equal(await node.reveal(), 'old');
  node.copyValue();
  t.equal(await node.reveal(), 'old');
  node.copyChecksum();
  t.equal(await node.reveal(), 'new');
});

t.test('a first read waits for the checksum, but not for ever', async (t) => {
  const node = nodeWithSecret(t);
  const idle = skippingClock();
  const copying = skippingClock(node.copyChecksum);
  node.copyValue();
  t.equal(await node.reveal({ clock: idle }), undefined);
  t.equal(await node.reveal({ clock: copying }), 'new');
});

t.test('a tool waits for the checksum', async (t) => {
  const node = nodeWithSecret(t);
  node.copyValue();
  t.has(await node.store.awaitVerified('db', 'password', skippingClock(node.copyChecksum)), { value: 'new' });
});

t.test('the secret is readable after every step of a sync by 0.5.0', async (t) => {
  const { store, file, reveal } = nodeWithSecret(t);
  new SecretStore(`${store.directory}.part`).set('db', 'password', 'new');
  t.equal(await reveal(), 'old');
  for (const path of [file, `${file}.sign`, store.directory]) {
    rmSync(path, { recursive: true });
    t.equal(await reveal(), 'new');
  }
  store.remove('db', 'password');
  t.equal(await reveal(), undefined);
});

t.test('a running resource keeps a removed secret, but not a damaged one', async (t) => {
  const { store, file, reveal } = nodeWithSecret(t);
  await reveal();
  writeFileSync(file, 'damaged\n');
  t.equal(await reveal({ keepsRemoved: true }), undefined);
  store.remove('db', 'password');
  t.same([await reveal({ keepsRemoved: true }), await reveal()], ['old', undefined]);
});

t.test('as in Pacemaker, only ASCII white space is trimmed', async (t) => {
  const { file, reveal } = nodeWithSecret(t);
  writeFileSync(file, 'new\u00a0 \t\r\n');
  writeFileSync(`${file}.sign`, `${checksumOf('new\u00a0')}\n`);
  t.equal(await reveal(), 'new\u00a0');
});
