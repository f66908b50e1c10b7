/** Both npm routes of docs/install.md give a `crm` whose labs work outside the checkout. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { ROOT } from '../harness/debian/cluster.js';

/** @param source a shell word for what to install */
function installAndRunLab(t: Test, source: string): void {
  const cwd = mkdtempSync(join(tmpdir(), 'npm-'));
  const env = { ...process.env, ROOT, METRONOME_LAB: join(cwd, 'lab') };
  const sh = (script: string) => execFileSync('sh', ['-ec', script], { cwd, env, encoding: 'utf8', stdio: 'pipe' });
  t.teardown(() => {
    sh('bin/crm lab down || true');
    rmSync(cwd, { recursive: true });
  });
  sh(`npm install -g --prefer-offline --prefix "$PWD" ${source}`);
  t.match(sh('bin/metronome --version'), /^metronome \d/);
  sh('bin/crm lab up 3');
  sh('bin/crm lab sh node1 crm configure primitive power stonith:fence_lab');
  sh('bin/crm lab sh node1 crm -w configure primitive one ocf:metronome:Dummy');
  t.match(sh('bin/crm lab sh node1 crm_mon -1'), /metronome.*Online: \[ node1 node2 node3 \].*one.*Started/s);
}

// Without scripts: other tests are using dist, which must not be rebuilt
t.test('from npm pack', async (t) => installAndRunLab(t, '"./$(npm pack --silent --ignore-scripts "$ROOT")"'));

t.test('from git', { skip: !existsSync(join(ROOT, '.git')) && 'this is not a git checkout' }, async (t) =>
  installAndRunLab(t, '"git+file://$ROOT"'),
);
