import t from 'tap';
import { runCrm } from '../../harness/crm.js';
import { SMALL } from '../../shell/harness.js';

for (const [line, copies] of [
  ['resource stop vip', /^$/],
  ['resource stop missing', /^crmsh_/],
] as const) {
  t.test(`a temporary shadow copy outlives only a failed script: ${line}`, async (t) => {
    const directory = t.testdir({ 'cib.xml': SMALL, script: `cib new\n${line}\n` });
    const env = { HOME: directory, CIB_file: `${directory}/cib.xml`, CIB_shadow_dir: directory };
    t.match((await runCrm(env, ['-f', `${directory}/script`]).catch((error) => error)).stdout, /shadow CIB created/);
    t.match((await runCrm(env, ['cib', 'list'])).stdout, copies);
  });
}
