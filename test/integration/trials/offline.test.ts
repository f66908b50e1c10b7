import t from 'tap';
import { installAgents, put } from '../docs/help/site.js';
import { FILE_TRIALS } from './on-files.js';
import { runTrials } from './trial.js';

for (const { files, setup = [], tables } of FILE_TRIALS) {
  for (const [title, trials] of Object.entries(tables)) {
    t.test(title, async (t) => {
      const HOME = t.testdir();
      put(HOME, files);
      const env = {
        ...installAgents(HOME),
        HOME,
        CIB_file: `${HOME}/cib.xml`,
        CIB_shadow_dir: HOME,
        METRONOME_DIR: HOME,
        PCMK_secrets_dir: `${HOME}/secrets`,
      };
      await runTrials(t, [...setup, ...trials], { env });
    });
  }
}
