/** The guide's CI job must not take a usage error, which also exits with 2, for a plan with changes. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { MAIN } from '../../harness/crm.js';
import { repository } from '../../harness/repository.js';

const SNAPSHOT = `<cib validate-with="pacemaker-3.10" admin_epoch="0" epoch="1" num_updates="0"><configuration>
  <crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="f" name="stonith-enabled" value="false"/>
  </cluster_property_set></crm_config><nodes/><resources/><constraints/></configuration><status/></cib>`;

const CASES = [
  ['no change', '', '', true],
  ['a valid change', '', 'rsc_defaults priority=1', true],
  ['a refused change', '', 'group g missing', false],
  ['an unknown option', '--nosuch', '', false],
] as const;

t.test('the job passes only with a valid plan', async (t) => {
  const guide = readFileSync(join(repository(import.meta.dirname), 'docs/configuration-in-git.md'), 'utf8');
  const [, steps] = /^## In CI$.*?^(mcrm configure apply .*?)^```/ms.exec(guide) ?? [];
  const cwd = t.testdir({ 'cluster.xml': SNAPSHOT, conf: {} });
  for (const [title, option, statement, passes] of CASES) {
    writeFileSync(join(cwd, 'conf/a.crm'), `property stonith-enabled=false\n${statement}\n`);
    const script = `set -e; mcrm() { "$NODE" "$MAIN" crm ${option} "$@"; }\n${steps}`;
    const env = { ...process.env, HOME: cwd, NODE: process.execPath, MAIN };
    const { status, stderr } = spawnSync('sh', ['-c', script], { cwd, env, encoding: 'utf8' });
    t.equal(status === 0, passes, title, { stderr });
  }
});
