import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROTOCOL_VERSIONS } from '../../../lib/os/versions.js';
import { cachedDirectory } from './cache.js';
import { buildPackage, ROOT } from './cluster.js';

/** Release 0.1.0. */
export const RELEASED_COMMIT = '2a00d43';

export const hasReleasedCommit = (commit = RELEASED_COMMIT): boolean =>
  spawnSync('git', ['-C', ROOT, 'cat-file', '-e', `${commit}^{commit}`]).status === 0;

const BUILD_RELEASE = `mkdir source
git -C "$1" archive "$2" | tar -x -C source
(cd source && node build/install.mjs --prefix /usr/local --destdir "$PWD/staged")
tar -cf release.tar -C source/staged/usr/local .
rm -rf source`;

/**
 * Builds the release from git, once; that needs the npm registry.
 * @returns a tar file of its /usr/local
 */
export const releasedBuild = (): string =>
  join(cachedDirectory(`release-${RELEASED_COMMIT}`, BUILD_RELEASE, [ROOT, RELEASED_COMMIT]), 'release.tar');

/** The last release that can share a cluster with this build. */
export const PREVIOUS_COMMIT = 'e2db5cd70';

const BUILD_PREVIOUS = `git clone -q "$1" source
git -C source checkout -q "$2"
(cd source && METRONOME_BYTECODE=1 node build/build.mjs)`;

/**
 * Builds it from git, once, unless `METRONOME_PREVIOUS` names a build of it.
 * @returns its `dist`
 */
export const previousBuild = (): string =>
  process.env['METRONOME_PREVIOUS'] ??
  join(cachedDirectory(`release-${PREVIOUS_COMMIT}`, BUILD_PREVIOUS, [ROOT, PREVIOUS_COMMIT]), 'source', 'dist');

/** A deb of the current sources that also speaks the next protocol version. Its id ends in `.next`. */
export function futurePackage(): string {
  const directory = mkdtempSync('/run/future-');
  const current = JSON.parse(readFileSync(join(ROOT, 'dist', 'build.json'), 'utf8'));
  const identity = { id: `${current.id}.next`, commit: current.commit };
  const protocol = { min: PROTOCOL_VERSIONS.max, max: PROTOCOL_VERSIONS.max + 1 };
  const options = JSON.stringify({ outfile: join(directory, 'metronome'), identity, protocol });
  execFileSync('node_modules/.bin/bun', ['build/bun/compile.js', options], { cwd: ROOT });
  writeFileSync(join(directory, 'build.json'), JSON.stringify({ ...current, ...identity }));
  for (const name of ['koffi', 'share']) symlinkSync(join(ROOT, 'dist', name), join(directory, name));
  return buildPackage('deb', directory);
}
