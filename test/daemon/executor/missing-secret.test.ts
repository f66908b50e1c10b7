import { renameSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { hostAgents, type OtherAgents } from '../../../daemon/executor/agents.js';
import { ActionJournal, localJournalHost } from '../../../daemon/executor/journal.js';
import { checksumOf } from '../../../lib/agents/secret-changes.js';
import { SecretStore } from '../../../lib/agents/secrets.js';
import type { AgentReference } from '../../../lib/clients/executor/executor.js';

function monitor(env: { OCF_ROOT: string }, agent: AgentReference, interval = 0) {
  const units = { loginSessions: { begin: (_: unknown) => () => {} } };
  const others = { units, nodes: { watchContainer: (_, running) => running } } as OtherAgents;
  const journal = new ActionJournal(join(env.OCF_ROOT, 'actions'), localJournalHost(env), () => {});
  return hostAgents(env, others, journal).start({
    resource: 'db',
    action: 'monitor',
    agent,
    interval,
    timeout: 20_000,
    startDelay: 0,
    parameters: { password: 'lrm://' },
    userData: '',
  });
}

for (const [standard, type, status, exit] of [
  ['ocf', 'Installed', 'noSecrets', 1],
  ['ocf', 'Absent', 'notInstalled', 5],
  ['lsb', 'not-on-this-node', 'notInstalled', 5],
] as const)
  t.test(`a probe of ${standard}:${type} without its secret ends as ${status}`, async (t) => {
    const directory = t.testdir({ 'resource.d': { test: { Installed: '' } } });
    const env = { OCF_ROOT: directory, PCMK_secrets_dir: join(directory, 'secrets') };
    const { ended } = monitor(env, { standard, provider: 'test', type });
    t.has(await ended, { status, exit });
  });

t.test('an action waits for a checksum, and a recurring one survives the removal of its secret', async (t) => {
  const directory = t.testdir({ 'resource.d': { test: {} } });
  writeFileSync(join(directory, 'resource.d/test/Echo'), '#!/bin/sh\necho $OCF_RESKEY_password\n', { mode: 0o755 });
  const env = { OCF_ROOT: directory, PCMK_secrets_dir: join(directory, 'secrets') };
  const agent = { standard: 'ocf', provider: 'test', type: 'Echo' };
  const store = SecretStore.of(env);
  const file = store.fileOf('db', 'password');
  store.set('db', 'password', 'old');
  utimesSync(`${file}.sign`, 1, 1);
  writeFileSync(`${file}.new`, 'new');
  renameSync(`${file}.new`, file);
  const waiting = monitor(env, agent);
  const cancelled = monitor(env, agent);
  cancelled.kill();
  writeFileSync(`${file}.sign`, checksumOf('new'));
  t.has([await waiting.ended, await cancelled.ended], [{ stdout: 'new\n' }, { status: 'cancelled' }]);
  store.remove('db', 'password');
  t.has(await monitor(env, agent, 1000).ended, { stdout: 'new\n' });
  t.has(await monitor(env, agent).ended, { status: 'noSecrets' });
});
