import { join } from 'node:path';
import t from 'tap';
import { hostAgents, type OtherAgents } from '../../../daemon/executor/agents.js';
import { ActionJournal, localJournalHost } from '../../../daemon/executor/journal.js';

for (const [standard, type, status, exit] of [
  ['ocf', 'Installed', 'noSecrets', 1],
  ['ocf', 'Absent', 'notInstalled', 5],
  ['lsb', 'not-on-this-node', 'notInstalled', 5],
] as const)
  t.test(`a probe of ${standard}:${type} without its secret ends as ${status}`, async (t) => {
    const directory = t.testdir({ 'resource.d': { test: { Installed: '' } } });
    const env = { OCF_ROOT: directory, PCMK_secrets_dir: join(directory, 'secrets') };
    const units = { protectLoginSessions: async () => {} };
    const others = { units, nodes: { watchContainer: (_, running) => running } } as OtherAgents;
    const agents = hostAgents(
      env,
      others,
      new ActionJournal(join(directory, 'actions'), localJournalHost(env), () => {}),
    );
    const { ended } = agents.start({
      ...{ resource: 'db', action: 'monitor', agent: { standard, provider: 'test', type } },
      ...{ interval: 0, timeout: 20_000, startDelay: 0, parameters: { password: 'lrm://' }, userData: '' },
    });
    t.has(await ended, { status, exit });
  });
