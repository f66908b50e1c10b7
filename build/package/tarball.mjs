/** The tarball, whose install.sh takes any prefix. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { at } from '../bootstrap.mjs';
import { ALERTS, contents, shellScript, stage, toolsContents } from './contents.mjs';
import { EXECUTABLE_LICENCE } from './licences.mjs';

const licenceStatement = (
  directory,
) => `The executable is under ${EXECUTABLE_LICENCE}, and metronome's own source under GPL-2.0-or-later.
See ${directory}/copyright, and the licence texts beside it.
`;

export const installScript = () => shellScript(readFileSync(at('build', 'package', 'scripts', 'install.sh'), 'utf8'));

/** Lets install.sh distinguish our `ocf:pacemaker` and alert agents from Pacemaker's, and from edited ones. */
function agentChecksums(entries) {
  const lines = entries
    .filter(({ path }) => path.includes('/resource.d/pacemaker/') || path.startsWith(ALERTS))
    .map(({ source }) => `${createHash('sha256').update(readFileSync(source)).digest('hex')}  ${basename(source)}\n`);
  return { path: 'lib/metronome/agents.sha256', content: lines.join('') };
}

/** Writes the unpacked tarball. */
export function stageTarball(build, directory) {
  // install.sh fills in the prefix
  const entries = contents(build, { sbin: '@SBIN@' });
  stage([...entries, agentChecksums(entries)], join(directory, 'system'), join(directory, 'prefix'));
  const extras = [
    { path: '/install.sh', content: installScript(), mode: 0o755 },
    { path: '/LICENSE', content: licenceStatement('prefix/share/doc/metronome') },
  ];
  stage(extras, directory);
}

function pack(name, { scratch, output, fast }) {
  const file = join(output, fast ? `${name}.tar` : `${name}.tar.gz`);
  execFileSync('tar', ['--owner=0', '--group=0', '--sort=name', '-C', scratch, '-caf', file, name]);
  return file;
}

export function writeTarball(build, options) {
  const name = `metronome-${build.id}-linux-${build.arch}`;
  stageTarball(build, join(options.scratch, name));
  return pack(name, options);
}

/** It needs no installation: `bin/mcrm` runs where it is unpacked. */
export function writeToolsTarball(build, options) {
  const name = `metronome-tools-${build.id}-linux-${build.arch}`;
  const directory = join(options.scratch, name);
  stage(
    [...toolsContents(build, {}), { path: 'LICENSE', content: licenceStatement('share/doc/metronome-tools') }],
    directory,
    directory,
  );
  return pack(name, options);
}
