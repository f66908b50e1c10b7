/** The three test suites: which files each one runs, and how. Paths are relative to test/. */
import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';

const isSystem = (path) => /^(?:system|companions)\//.test(path);
const isLong = (path) => path.startsWith('long/');
const isSeeded = (source) => /from '[^']*\/(?:property|seeds)\.js'/.test(source);
const MUTANTS = 'simulator/breaks.test.js';

/** One more than there are processors: some tests wait more than they compute. */
const JOBS = availableParallelism() + 1;

export const SUITES = {
  default: {
    command: 'npm test',
    includes: (path) => !isSystem(path) && !isLong(path),
    jobs: JOBS,
    fileTimeoutSeconds: 600,
    env: {},
  },
  system: {
    command: 'npm run test:system',
    includes: isSystem,
    jobs: JOBS,
    fileTimeoutSeconds: 1800,
    env: {},
  },
  long: {
    command: 'npm run test:long',
    includes: (path, source) => isLong(path) || path === MUTANTS || (!isSystem(path) && isSeeded(source)),
    jobs: availableParallelism(),
    fileTimeoutSeconds: 4 * 3600,
    env: { METRONOME_LONG: '1', BREAKS: 'all', FIRST_SEED: String(randomInt(1, 1_000_000_000)) },
  },
};
