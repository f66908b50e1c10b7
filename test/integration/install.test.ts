/** The tarball's installer, with --destdir. test/system/other-packages.test.ts runs it on hosts. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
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

t.test('the uninstaller keeps the files of a running program', async (t) => {
  const cwd = t.testdir({ share: {}, bin: {} });
  const build = { id: '1', directory: cwd, commands: ['crm'], arch: 'x64', executable: '/bin/sh', koffi: '/bin/sh' };
  stageTarball(build, join(cwd, 'tarball'));
  // Only root's installation changes anything outside the prefix.
  writeFileSync(join(cwd, 'bin/id'), '#!/bin/sh\necho 1000', { mode: 0o755 });
  const env = { PATH: `${cwd}/bin:${process.env['PATH']}` };
  const install = (...args: string[]) =>
    spawnSync('tarball/install.sh', ['--prefix', join(cwd, 'prefix'), ...args], { cwd, env, encoding: 'utf8' });
  const library = join(cwd, 'prefix/lib/metronome');
  t.equal(install().status, 0);
  const daemon = spawn(join(library, 'metronome'), ['-c', 'echo ready; read line']);
  await once(daemon.stdout, 'data');
  t.match(install('--uninstall'), { status: 64, stderr: /metronome is running/ });
  daemon.stdin.end();
  await once(daemon, 'exit');
  t.equal(install('--uninstall').status, 0);
  t.notOk(existsSync(join(library, 'metronome')));
});
