import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { readAgent } from '../../../lib/agents/read.js';
import { systemClock } from '../../../lib/os/time/clock.js';

t.test('a running process sees an agent that is installed or upgraded', async (t) => {
  const root = t.testdir({ 'resource.d': { own: {} } });
  const read = () => readAgent({ standard: 'ocf', provider: 'own', type: 'a' }, { OCF_ROOT: root });
  await t.rejects(read(), { code: 'ENOENT' });
  for (const name of ['first', 'upgraded']) {
    writeFileSync(join(root, 'resource.d/own/a'), `#!/bin/sh\necho '<resource-agent name="${name}"/>'\n`, {
      mode: 0o755,
    });
    t.match(await read(), { name });
  }
});

t.test('an agent whose metadata has failed is run again later', async (t) => {
  const root = t.testdir({ 'resource.d': { own: {} } });
  const read = () => readAgent({ standard: 'ocf', provider: 'own', type: 'a' }, { OCF_ROOT: root });
  let now = 0;
  t.capture(systemClock, 'monotonic', () => now);
  writeFileSync(join(root, 'resource.d/own/a'), '#!/bin/sh\n. "$OCF_ROOT/library"\n', { mode: 0o755 });
  await t.rejects(read(), { code: 'EIO' });
  writeFileSync(join(root, 'library'), `echo '<resource-agent name="repaired"/>'\n`);
  await t.rejects(read(), { code: 'EIO' }, 'not for each resource of one command');
  now += 60_000;
  await t.resolveMatch(read(), { name: 'repaired' });
});
