import t from 'tap';
import { installAndRunLab } from './npm-install.js';

// Without scripts: other tests are using dist, which must not be rebuilt
t.test('from npm pack', async (t) => installAndRunLab(t, '"./$(npm pack --silent --ignore-scripts "$ROOT")"'));
