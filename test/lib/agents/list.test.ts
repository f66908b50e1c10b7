/** Which files are agents. */

import { readdirSync } from 'node:fs';
import t from 'tap';
import { agentFile, unitFile } from '../../../lib/agents/list.js';

t.test('other programs in /usr/sbin are not fence agents', async (t) => {
  const others = readdirSync('/usr/sbin').filter((name) => !name.startsWith('fence_'));
  t.same(
    others.filter((type) => agentFile({ standard: 'stonith', type }, {})),
    [],
  );
});

t.test('no name leads to another directory', async (t) => {
  for (const type of ['../bin/sh', '..', '.', '', 'fence_/../sh']) {
    for (const standard of ['ocf', 'lsb', 'stonith']) {
      t.equal(agentFile({ standard, provider: 'heartbeat', type }, {}), undefined, `${standard}:${type}`);
    }
  }
});

t.test('an instance of a unit is found by its template', async (t) => {
  const directory = t.testdir({ 'db@.service': '', 'db@own.service': '', 'dump@.timer': '' });
  const found = ['db@9.6-main', 'db@own', 'dump@a.timer', 'db', 'dump@a'].map((name) =>
    unitFile(name, [directory])?.slice(directory.length),
  );
  t.same(found, ['/db@.service', '/db@own.service', '/dump@.timer', undefined, undefined]);
});
