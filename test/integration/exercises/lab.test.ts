/** The options of `crm lab` and `crm test --lab`, run on Node.js so that they are recorded. */
import { existsSync, mkdirSync, readdirSync, symlinkSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { runStandIn } from '../../../lib/agents/stand-ins/resource.js';
import { CopyStore } from '../../../lib/agents/stand-ins/store.js';
import { runBuiltCrm, runCrm } from '../../harness/crm.js';
import { prepare } from '../lib/lab/copy/bench.js';

const CONFIGURATION = 'node 1: n1\nprimitive a ocf:acme:app\nprimitive power stonith:fence_acme\n';

t.test('test --lab', async (t) => {
  const { env, file } = await prepare(t, CONFIGURATION, 'scenario s\nexpect a started on n1\n');
  t.match((await runCrm(env, ['test', '--lab', file])).stdout, /^PASS s/);
});

t.test('lab up --from, and lab fail for each operation', async (t) => {
  const { HOME, CIB_file } = (await prepare(t, CONFIGURATION, '')).env;
  const store = new CopyStore(join(HOME, 'lab'));
  const lab = (...words: string[]) => runCrm({ HOME, METRONOME_LAB: store.lab }, ['lab', ...words]);
  const agent = { standard: 'ocf', provider: 'acme', type: 'app' };
  try {
    await lab('up', '--from', CIB_file);
    t.equal(store.roleOf('n1', 'a'), 'started');
    for (const action of ['start', 'stop', 'promote', 'demote', 'migrate_to', 'migrate_from']) {
      await lab('fail', action, 'a');
      t.has(await runStandIn({ store, node: 'n1', agent, resource: 'a', action, parameters: {} }), { exit: 1 }, action);
    }
    const migration = { store, node: 'n1', agent, resource: 'crashed', action: 'migrate_to', parameters: {} };
    t.has(await runStandIn(migration), { exit: 7 }, 'only a running instance migrates');
    await lab('fail', 'fence', 'power');
    t.has(store.conditions.faults.at(-1), { resource: 'power', action: 'fence' });
  } finally {
    await lab('down');
  }
});

t.test('a lab behind a symlink repairs its links to agents, and can be deleted', async (t) => {
  const { HOME } = (await prepare(t, CONFIGURATION, '')).env;
  const env = { HOME, METRONOME_LAB: join(HOME, 'lab') };
  const agents = join(HOME, 'lab/ocf/resource.d/metronome');
  mkdirSync(join(HOME, 'real'), { mode: 0o700 });
  symlinkSync('real', env.METRONOME_LAB);
  try {
    await runBuiltCrm(env, ['lab', 'up', '1']);
    unlinkSync(agents);
    symlinkSync(join(HOME, 'moved'), agents);
    await runCrm(env, ['lab', 'up', '--engine', 'embedded']);
    t.ok(existsSync(agents));
  } finally {
    await runBuiltCrm(env, ['lab', 'down', '--delete']);
  }
  t.same(readdirSync(join(HOME, 'real')), []);
});
