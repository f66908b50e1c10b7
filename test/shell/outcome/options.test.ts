import t from 'tap';
import { parseCommandLine } from '../../../shell/options.js';
import { shop } from './cluster.js';

t.test('--soak and --probe imply --follow', async (t) => {
  t.match(parseCommandLine(['--soak', '2min']).options, { follow: true, soakMs: 120_000 });
  t.match(parseCommandLine(['--prob', 'true']).options, { follow: true, probe: 'true' });
  t.match(parseCommandLine(['--prof', 'file', '--sc', 'dir']), { profile: 'file', options: { scripts: 'dir' } });
  t.throws(() => parseCommandLine(['--probe', ' ']), /Expected a command/);
});

t.test('an invalid soak changes nothing', async (t) => {
  const cluster = shop(t);
  const before = cluster.configuration;
  t.match(await cluster.run('crm resource stop web --soak soon'), { status: 1, output: /invalid duration 'soon'/ });
  t.equal(cluster.configuration, before);
});
