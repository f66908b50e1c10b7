// @ts-check
/** npm run release: checks the checkout, and writes the packages with their checksums to dist/release. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { at, root, run } from '../bootstrap.mjs';
import { writeLicences } from '../package/licences.mjs';
import { latestSection, releaseProblems } from './checks.mjs';

const OUTPUT = at('dist', 'release');
/** The Debian package of each program. */
const PROGRAMS = { git: 'git', 'dpkg-deb': 'dpkg', rpmbuild: 'rpm', tar: 'tar' };

/** @param {string} file */
const read = (file) => readFileSync(at(file), 'utf8');

/**
 * @param {string[]} args
 * @returns undefined if it fails
 */
function git(...args) {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

/** @param {string[]} problems */
function exitOnProblems(problems) {
  for (const problem of problems) console.error(`npm run release: ${problem}`);
  if (problems.length > 0) process.exit(1);
}

function checksums() {
  return readdirSync(OUTPUT, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join(OUTPUT, name)).isFile())
    .sort()
    .map(
      (name) =>
        `${createHash('sha256')
          .update(readFileSync(join(OUTPUT, name)))
          .digest('hex')}  ${name}\n`,
    )
    .join('');
}

exitOnProblems(
  process.argv.slice(2).map((word) => `unexpected argument '${word}': the version comes from package.json`),
);
exitOnProblems(
  Object.entries(PROGRAMS)
    .filter(([program]) => spawnSync(program, ['--version']).error)
    .map(([program, name]) => `${program} is missing: install the package ${name}`),
);
const { version } = JSON.parse(read('package.json'));
const changelog = read('CHANGELOG.md');
const tagged = git('rev-parse', '--verify', `refs/tags/v${version}^{commit}`);
const copies = {
  'package-lock.json': JSON.parse(read('package-lock.json')).version,
  'cib/document/product.ts': /METRONOME_VERSION = '(.*)'/.exec(read('cib/document/product.ts'))?.[1],
};
const lastRelease = /OLDEST_UPGRADABLE = '(.*)'/.exec(read('lib/setup/upgrade/builds.ts'))?.[1] ?? version;
const isClean = git('status', '--porcelain') === '';
const isTaggedElsewhere = tagged !== undefined && tagged !== git('rev-parse', 'HEAD');
exitOnProblems(releaseProblems({ version, copies, lastRelease, changelog, isClean, isTaggedElsewhere }));

rmSync(OUTPUT, { recursive: true, force: true });
const env = { ...process.env, METRONOME_BYTECODE: '' };
run(process.execPath, [at('build', 'package', 'main.mjs'), '--output', OUTPUT], { env });
// The release directory has no manual to link to.
const notes = latestSection(changelog).notes.replace(/\[([^\]]+)\]\((docs\/[^)]+)\)/g, '$1 ($2)');
writeFileSync(join(OUTPUT, 'NOTES.md'), `# metronome ${version}\n\n${notes}\n`);
writeLicences(OUTPUT);
writeFileSync(join(OUTPUT, 'SHA256SUMS'), checksums());
const next = version.endsWith('-dev') ? 'This is a development build.' : `Tag it with: git tag v${version}`;
console.log(`metronome ${version} is in ${OUTPUT}. ${next}`);
