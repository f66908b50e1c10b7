import t from 'tap';
import { OperatorStory } from './cib-operator-story.js';
import { CibStory } from './cib-story.js';
import { FIRST_SEED as FIRST, simulationSeeds } from './seeds.js';

const SEEDS = simulationSeeds(60, 3);
const MINUTES = Number(process.env['MINUTES'] ?? 0.3);

t.test('the CIBs of a cluster agree, and hold what was acknowledged', async (t) => {
  for (let seed = FIRST; seed < FIRST + SEEDS; seed++) {
    const story = new CibStory(seed);
    try {
      await story.play(MINUTES);
      await story.check();
    } catch (error) {
      t.fail(`SEED=${seed} MINUTES=${MINUTES} tells this story: ${(error as Error).message}`, { told: story.told });
      return;
    }
  }
  t.pass(`seeds ${FIRST} to ${FIRST + SEEDS - 1}`);
});

t.test('the right CIB wins after an operator has changed the files of stopped nodes', async (t) => {
  for (let seed = FIRST; seed < FIRST + SEEDS; seed++) {
    const story = new OperatorStory(seed);
    try {
      await story.play();
    } catch (error) {
      t.fail(`SEED=${seed}: ${(error as Error).message}`, { told: story.told });
      return;
    }
  }
  t.pass(`seeds ${FIRST} to ${FIRST + SEEDS - 1}`);
});
