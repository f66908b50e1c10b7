import t from 'tap';
import { runCrm } from '../../harness/crm.js';
import { SMALL } from '../../shell/harness.js';

t.test('the edits in a temporary shadow copy survive an exit', async (t) => {
  const directory = t.testdir({ 'cib.xml': SMALL, script: 'cib new\nresource stop vip\n' });
  const env = { HOME: directory, CIB_file: `${directory}/cib.xml`, CIB_shadow_dir: directory };
  await runCrm(env, ['-f', `${directory}/script`]);
  const name = (await runCrm(env, ['cib', 'list'])).stdout.trim();
  t.match((await runCrm(env, ['-c', name, 'configure', 'show', 'vip'])).stdout, 'target-role=Stopped');
});
