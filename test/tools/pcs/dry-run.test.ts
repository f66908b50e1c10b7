import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { cibWith } from '../../harness/cib.js';
import { pcs } from '../../harness/pcs.js';

const CIB = cibWith({ resources: '<primitive id="vip" class="lsb" type="x"/>' });

t.test('a dry run masks a password that a mistyped command would store without its name', async (t) => {
  const file = join(t.testdir(), 'cib.xml');
  writeFileSync(file, CIB);
  for (const line of ['resource update vip password =MadeUp1 --force', 'acl user create password=MadeUp1']) {
    const { stdout } = await pcs(`-f ${file} ${line} --dry-run`);
    t.match(stdout, /^Planned changes:.*\*{6}/s, line);
    t.notMatch(stdout, 'MadeUp1', line);
  }
});
