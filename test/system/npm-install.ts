/** Both npm routes of docs/install-reference.md give a `crm` whose labs work, and the library, outside the checkout. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Test } from 'tap';
import { ROOT } from '../harness/debian/cluster.js';
import { testExamples } from '../harness/library-examples.js';

/** @param source a shell word for what to install */
export async function installAndRunLab(t: Test, source: string): Promise<void> {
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

  // Packing the installed copy spares a second build of the git URL.
  sh(`mkdir project; cd project; echo {} >package.json
    npm install --prefer-offline --no-audit "./$(npm pack --silent --ignore-scripts ../lib/node_modules/metronome)"`);
  t.match(sh(`cd project; "$(node -p 'require.resolve("metronome/dist/metronome")')" --version`), /^metronome \d/);
  await testExamples(t, { cwd: join(cwd, 'project'), crm: join(cwd, 'bin', 'crm'), env });
}
