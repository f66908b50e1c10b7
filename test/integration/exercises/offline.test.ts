import t from 'tap';
import { installAgents, put } from '../docs/help/site.js';
import { runExercises } from './exercise.js';
import { FILE_EXERCISES } from './on-files.js';

for (const { files, setup = [], tables } of FILE_EXERCISES) {
  for (const [title, exercises] of Object.entries(tables)) {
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
      await runExercises(t, [...setup, ...exercises], { env });
    });
  }
}
