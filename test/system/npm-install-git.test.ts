import { existsSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { ROOT } from '../harness/debian/cluster.js';
import { installAndRunLab } from './npm-install.js';

t.test('from git', { skip: !existsSync(join(ROOT, '.git')) && 'this is not a git checkout' }, async (t) =>
  installAndRunLab(t, '"git+file://$ROOT"'),
);
