/**
 * npm run install-system -- --prefix DIR [--destdir DIR]: lays a build out for a real host.
 *
 *   PREFIX/lib/metronome/     the executable (or, without Bun, the JavaScript and its dependencies)
 *   PREFIX/sbin/NAME          every command
 *   PREFIX/share/             completions and man pages
 *   PREFIX/lib/systemd/system/{pacemaker,pacemaker_remote,pcsd}.service
 */
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { at, bootstrap } from './bootstrap.mjs';
import { buildExecutables, buildJs, generate } from './compile.mjs';

const { values } = parseArgs({
  options: { prefix: { type: 'string', default: '/usr/local' }, destdir: { type: 'string', default: '' } },
});
const below = (...parts) => join(values.destdir, values.prefix, ...parts);

bootstrap();
buildJs();
await buildExecutables();
await generate();

const library = below('lib', 'metronome');
rmSync(library, { recursive: true, force: true });
for (const folder of [library, below('sbin'), below('share')]) mkdirSync(folder, { recursive: true });

const compiled = existsSync(at('dist', 'metronome'));
if (compiled) {
  for (const part of ['metronome', 'koffi']) cpSync(at('dist', part), join(library, part), { recursive: true });
} else
  for (const part of ['dist/js', 'dist/page', 'node_modules', 'package.json'])
    cpSync(at(part), join(library, part), { recursive: true });

cpSync(at('dist', 'agents'), join(library, 'agents'), { recursive: true });

const names = readdirSync(at('dist', 'bin'));
for (const name of names) {
  const file = below('sbin', name);
  rmSync(file, { force: true });
  if (compiled) symlinkSync('../lib/metronome/metronome', file);
  else {
    const main = join(values.prefix, 'lib', 'metronome', 'dist', 'js', 'main.js');
    writeFileSync(file, `#!/bin/sh\nMETRONOME_ARGV0=${name} exec node ${main} "$@"\n`);
    chmodSync(file, 0o755);
  }
}
cpSync(at('dist', 'share'), below('share'), { recursive: true });

const units = below('lib', 'systemd', 'system');
mkdirSync(units, { recursive: true });
for (const name of readdirSync(at('build', 'systemd'))) {
  const unit = readFileSync(at('build', 'systemd', name), 'utf8');
  writeFileSync(join(units, name), unit.replaceAll('@SBIN@', join(values.prefix, 'sbin')));
}
console.log(`${names.length} commands in ${below('sbin')}, completions and man pages in ${below('share')}`);
