import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { hostAgents, type OtherAgents } from '../../../daemon/executor/agents.js';
import { ActionJournal, localJournalHost } from '../../../daemon/executor/journal.js';
import type { AgentReference } from '../../../lib/clients/executor/executor.js';

function perform(env: { OCF_ROOT: string }, agent: AgentReference, action: string, secrets = {}) {
  const units = { loginSessions: { begin: (_: unknown) => () => {} } };
  const others = { units, nodes: { watchContainer: (_, running) => running } } as OtherAgents;
  const journal = new ActionJournal(join(env.OCF_ROOT, 'actions'), localJournalHost(env), () => {});
  return hostAgents(env, others, journal).start(
    {
      resource: 'db',
      action,
      agent,
      interval: 0,
      timeout: 20_000,
      startDelay: 0,
      parameters: { password: 'lrm://' },
      userData: '',
    },
    secrets,
  );
}

t.test('an agent runs with its secret, and without it only to stop', async (t) => {
  const directory = t.testdir({ 'resource.d': { test: {} } });
  const run = (action: string, body: string, secrets = {}): Promise<unknown> => {
    writeFileSync(join(directory, 'resource.d/test/Agent'), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
    return perform({ OCF_ROOT: directory }, { standard: 'ocf', provider: 'test', type: 'Agent' }, action, secrets)
      .ended;
  };
  const login = '[ "$OCF_RESKEY_password" = right ]';
  const reason = 'Unable to load CIB secrets';
  t.has(await run('start', login, { password: 'right' }), { status: 'done', exit: 0 });
  for (const action of ['monitor', 'start']) t.has(await run(action, 'true'), { status: 'done', exit: 2, reason });
  t.has(await run('stop', 'true'), { status: 'done', exit: 0 });
  t.has(await run('stop', login), { status: 'noSecrets', exit: 1, reason });
  t.has(await run('stop', login, { password: 'wrong' }), { status: 'done', exit: 1 }, 'an ordinary failure');
});
