/** The tarball's installer, with --destdir. test/system/other-packages.test.ts runs it on hosts. */
import { execFileSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CHECKOUT } from '../harness/examples.js';

const { stageTarball } = await import(join(CHECKOUT, 'build/package/tarball.mjs'));
const AGENTS = 'usr/lib/ocf/resource.d/pacemaker';

t.test('an installation and its upgrade', async (t) => {
  const cwd = t.testdir({ share: {} });
  const run = (script: string) => execFileSync('sh', ['-ec', script], { cwd });
  const build = { id: '1', directory: cwd, commands: ['crm'], arch: 'x64', executable: '/bin/sh', koffi: '/bin/sh' };
  stageTarball(build, join(cwd, 'tarball'));

  run('chmod -R go= tarball; CDPATH=. tarball/install.sh --destdir root');
  const modeOf = (path: string) => statSync(join(cwd, 'root', path)).mode & 0o777;
  t.same(['usr/local/sbin/crm', 'etc/pam.d/pcsd'].map(modeOf), [0o755, 0o644], 'modes do not depend on the umask');

  run(`echo new | tee tarball/system/${AGENTS}/* tarball/prefix/lib/metronome/agents.sha256`);
  run(`echo edited > root/${AGENTS}/Dummy; tarball/install.sh --destdir root`);
  const agent = (name: string) => readFileSync(join(cwd, 'root', AGENTS, name), 'utf8');
  t.same(['ping', 'Dummy'].map(agent), ['new\n', 'edited\n'], 'only our unedited agents are replaced');
});
