import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { repository } from '../../harness/repository.js';
import { clusterOf, DATABASE, POWER, service } from '../../lib/scenarios/cluster.js';

t.test('a test file of d352b256 still passes', async (t) => {
  const constraints = [
    'colocation c inf: web dbs:Promoted',
    'order o Mandatory: dbs:promote web:start',
    'rsc_ticket t site: fs',
    'location l fs 50: node1',
  ];
  const { test } = await clusterOf(
    t.testdir(),
    [POWER, DATABASE, service('web'), service('fs'), ...constraints].join('\n'),
  );
  const file = join(repository(import.meta.dirname), 'test/golden/stores/failover-d352b256.test');
  t.match(await test(readFileSync(file, 'utf8')), { ok: true, said: '6 passed, 0 failed' });
});
