/** npm run install-system -- [--prefix DIR] [--destdir DIR]: builds, then runs the tarball's installer. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { at, run } from './bootstrap.mjs';
import { buildRelease } from './compile.mjs';
import { readBuild } from './package/contents.mjs';
import { installScript, stageTarball } from './package/tarball.mjs';

const args = process.argv.slice(2);

if (args.includes('--help') || args.includes('-h')) run('sh', ['-c', installScript(), 'install.sh', '--help']);
else {
  await buildRelease();
  const directory = mkdtempSync(join(tmpdir(), 'metronome-install-'));
  process.on('exit', () => rmSync(directory, { recursive: true }));
  stageTarball(readBuild(at('dist')), directory);
  run('sh', [join(directory, 'install.sh'), ...args]);
}
