/** npm run package: writes the packages and prints their paths. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { at, bootstrap, requirePinnedBun } from '../bootstrap.mjs';
import { buildRelease } from '../compile.mjs';
import { requireCurrentNotices } from './bun-notices.mjs';
import { readBuild } from './contents.mjs';
import { ARCHITECTURES, crossCompile } from './cross.mjs';
import { writeDeb, writeDebAliases, writeToolsDeb } from './deb.mjs';
import { writeRpm, writeRpmAliases, writeToolsRpm } from './rpm.mjs';
import { writeTarball, writeToolsTarball } from './tarball.mjs';

const FORMATS = {
  deb: { tool: 'dpkg-deb', full: writeDeb, tools: writeToolsDeb, writeAliases: writeDebAliases },
  rpm: { tool: 'rpmbuild', full: writeRpm, tools: writeToolsRpm, writeAliases: writeRpmAliases },
  tar: { tool: 'tar', full: writeTarball, tools: writeToolsTarball, writeAliases: () => [] },
};

const USAGE = `Usage: npm run package -- [OPTION...]

  --format deb|rpm|tar   only this format; may be repeated
  --arch x64|arm64       only this architecture; may be repeated
  --package full|tools   only metronome, or only metronome-tools
  --fast                 do not compress
  --from DIR             package the build in DIR instead of building
  --output DIR           default: dist/packages`;

const OPTIONS = {
  format: { type: 'string', multiple: true, default: Object.keys(FORMATS) },
  arch: { type: 'string', multiple: true, default: ARCHITECTURES },
  package: { type: 'string', multiple: true, default: ['full', 'tools'] },
  fast: { type: 'boolean' },
  from: { type: 'string' },
  output: { type: 'string', default: at('dist', 'packages') },
  help: { type: 'boolean', short: 'h' },
};

function readOptions() {
  const { values } = parseArgs({ options: OPTIONS });
  for (const name of ['format', 'arch', 'package']) {
    const known = OPTIONS[name].default;
    const invalid = values[name].find((value) => !known.includes(value));
    if (invalid !== undefined) throw new Error(`invalid --${name} '${invalid}': expected ${known.join(' or ')}`);
  }
  if (values.from && !existsSync(join(values.from, 'build.json'))) throw new Error(`no build in '${values.from}'`);
  return values;
}

function isAvailable(format) {
  const { tool } = FORMATS[format];
  const { error } = spawnSync(tool, ['--version']);
  if (error) console.error(`Skipping the ${format} package: ${tool} is not installed`);
  return !error;
}

async function writePackages(options) {
  const formats = options.format.filter(isAvailable);
  bootstrap();
  requirePinnedBun();
  requireCurrentNotices();
  if (!options.from) await buildRelease();
  const native = readBuild(resolve(options.from ?? at('dist')));
  const output = resolve(options.output);
  mkdirSync(output, { recursive: true });
  const temporary = mkdtempSync(join(tmpdir(), 'metronome-package-'));
  process.on('exit', () => rmSync(temporary, { recursive: true }));
  for (const arch of options.arch) {
    const build = arch === native.arch ? native : crossCompile(native, arch, temporary);
    for (const format of formats) {
      for (const kind of options.package) {
        const scratch = mkdtempSync(join(temporary, format));
        // The two packages conflict, so `./metronome*.deb` must not match both.
        const directory = kind === 'tools' ? join(output, 'tools') : output;
        mkdirSync(directory, { recursive: true });
        console.log(FORMATS[format][kind](build, { scratch, output: directory, fast: options.fast }));
        rmSync(scratch, { recursive: true });
      }
    }
  }
  if (!options.package.includes('full')) return;
  for (const format of formats) {
    const scratch = mkdtempSync(join(temporary, format));
    for (const file of FORMATS[format].writeAliases(native, { scratch, output, fast: options.fast })) console.log(file);
  }
}

try {
  const options = readOptions();
  if (options.help) console.log(USAGE);
  else await writePackages(options);
} catch (error) {
  console.error(`npm run package: ${error.message}`);
  process.exitCode = 1;
}
