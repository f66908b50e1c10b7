import t from 'tap';
import { CONF } from '../../shell/levels/cluster/nodes.js';
import { CIB, installAgents, put } from '../docs/help/site.js';
import { OFFLINE } from './offline.js';
import { runTrials } from './trial.js';

for (const [title, trials] of Object.entries(OFFLINE)) {
  t.test(title, async (t) => {
    const HOME = t.testdir();
    put(HOME, { 'cib.xml': CIB, 'corosync.conf': CONF, 'other.xml': CIB.replace('"old"', '"other"') });
    const env = {
      ...installAgents(HOME),
      HOME,
      CIB_file: `${HOME}/cib.xml`,
      CIB_shadow_dir: HOME,
      METRONOME_DIR: HOME,
    };
    await runTrials(t, trials, { env });
  });
}
