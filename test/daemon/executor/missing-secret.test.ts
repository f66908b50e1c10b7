import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { hostAgents, type OtherAgents } from '../../../daemon/executor/agents.js';
import { ActionJournal, localJournalHost } from '../../../daemon/executor/journal.js';
import { SecretStore } from '../../../lib/agents/secrets.js';
import type { AgentReference } from '../../../lib/clients/executor/executor.js';

function perform(env: { OCF_ROOT: string }, agent: AgentReference, interval = 0, action = 'monitor') {
  const units = { loginSessions: { begin: (_: unknown) => () => {} } };
  const others = { units, nodes: { watchContainer: (_, running) => running } } as OtherAgents;
  const journal = new ActionJournal(join(env.OCF_ROOT, 'actions'), localJournalHost(env), () => {});
  return hostAgents(env, others, journal).start({
    resource: 'db',
    action,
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
    const { ended } = perform(env, { standard, provider: 'test', type });
    t.has(await ended, { status, exit });
  });

t.test('a recurring action survives the removal of its secret', async (t) => {
  const directory = t.testdir({ 'resource.d': { test: {} } });
  writeFileSync(join(directory, 'resource.d/test/Echo'), '#!/bin/sh\necho $OCF_RESKEY_password\n', { mode: 0o755 });
  const env = { OCF_ROOT: directory, PCMK_secrets_dir: join(directory, 'secrets') };
  const agent = { standard: 'ocf', provider: 'test', type: 'Echo' };
  const store = SecretStore.of(env);
  store.set('db', 'password', 'new');
  t.has(await perform(env, agent).ended, { stdout: 'new\n' });
  store.remove('db', 'password');
  t.has(await perform(env, agent, 1000).ended, { stdout: 'new\n' });
  t.has(await perform(env, agent).ended, { status: 'noSecrets' });
});

t.test('a stop that fails without its secret says so', async (t) => {
  const directory = t.testdir({ 'resource.d': { test: {} } });
  const env = { OCF_ROOT: directory, PCMK_secrets_dir: join(directory, 'secrets') };
  const stop = (type: string, body: string): Promise<unknown> => {
    writeFileSync(join(directory, 'resource.d/test', type), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
    return perform(env, { standard: 'ocf', provider: 'test', type }, 0, 'stop').ended;
  };
  const login = '[ "$OCF_RESKEY_password" = right ]';
  t.has(await stop('Simple', 'true'), { status: 'done', exit: 0 });
  t.has(await stop('Login', login), { status: 'noSecrets', exit: 1, reason: 'Unable to load CIB secrets' });
  const store = SecretStore.of(env);
  store.set('db', 'password', 'right');
  t.has(await stop('Broken', 'false'), { status: 'done', exit: 1 }, 'with the secret, it is an ordinary failure');
  writeFileSync(store.fileOf('db', 'password'), 'damaged');
  t.has(await stop('Login', login), { status: 'done', exit: 0 }, 'a stop gets the secret that was last read');
});
