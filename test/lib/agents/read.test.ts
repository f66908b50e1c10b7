import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { readAgent } from '../../../lib/agents/read.js';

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
