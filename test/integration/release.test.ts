import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { METRONOME_VERSION } from '../../cib/document/product.js';
import { OLDEST_UPGRADABLE } from '../../lib/setup/upgrade/builds.js';
import { CHECKOUT, readPage } from '../harness/examples.js';

const { releaseProblems } = await import(join(CHECKOUT, 'build/release/checks.mjs'));
const { noticeProblems } = await import(join(CHECKOUT, 'build/package/bun-notices.mjs'));
const { npmLicences } = await import(join(CHECKOUT, 'build/package/licences.mjs'));
const manifest = JSON.parse(readPage('package.json'));

const log = (first: string, notes = '- A fix.') => `# Changelog\n\n## ${first}\n\n${notes}\n`;
const READY = {
  version: '0.10.0',
  copies: {},
  lastRelease: '0.9.0',
  changelog: log('0.10.0'),
  isClean: true,
  isTaggedElsewhere: false,
};

t.test('a release is refused for each inconsistency', async (t) => {
  for (const [change, expected] of [
    [{}, /^$/],
    [{ version: '0.10.0-dev', changelog: log('Unreleased') }, /^$/],
    [
      {
        version: manifest.version,
        copies: { product: METRONOME_VERSION },
        lastRelease: OLDEST_UPGRADABLE,
        changelog: readPage('CHANGELOG.md'),
      },
      /^$|lists no change$/,
    ],
    [{ version: '1.0', changelog: log('1.0') }, /invalid version/],
    [{ copies: { lock: '0.9.0' } }, /^lock: the version is 0.9.0/],
    [{ changelog: log('Unreleased') }, /expected '0.10.0'/],
    [{ changelog: log('0.10.0', '### Fixed') }, /lists no change/],
    [{ version: '0.9.0-dev', changelog: log('Unreleased') }, /0.9.0 is already released/],
    [{ isClean: false }, /uncommitted/],
    [{ isTaggedElsewhere: true }, /another commit/],
  ] as const)
    t.match(releaseProblems({ ...READY, ...change }).join('\n'), expected);
});

t.test('the licences cover what ships, and no build tool', async (t) => {
  const names = [
    ...npmLicences()
      .join('')
      .matchAll(/^={79}\n(\S+)/gm),
  ].map(([, name]) => name);
  const sources = ['cib', 'lib', 'daemon', 'tools', 'shell', 'web'].flatMap((folder) =>
    readdirSync(join(CHECKOUT, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.tsx?$/.test(file))
      .map((file) => readPage(join(folder, file))),
  );
  const specifiers = new Set(sources.join('').match(/(?<=(?:from |import[ (])')(?:@[\w-]+\/)?[\w-]+/g));
  const imported = Object.keys(manifest.devDependencies).filter((name) => specifiers.has(name));
  for (const name of [...imported, 'koffi', 'preact', 'xmlchars']) t.ok(names.includes(name), name);
  t.equal(manifest.dependencies, undefined, 'the package loads only its bundles');
  t.notOk(names.includes('typescript'));
  const notices: string[] = npmLicences();
  t.same(
    notices.filter((text) => !/warrant/i.test(text)),
    [],
    'each has the terms, not only their name',
  );
});

t.test('packaging is refused if Bun does not match its notices', async (t) => {
  const bun = JSON.parse(readPage('package-lock.json')).packages['node_modules/bun'].version;
  t.same(noticeProblems({ bun, icu: '79' }), []);
  t.same(noticeProblems({ bun: '99.0.0' }), [`it describes Bun ${bun}, not 99.0.0`]);
  t.same(noticeProblems({ bun, libnew: '1' }), ['it has no notice for libnew']);
  t.same(noticeProblems({ bun }, '| A fork of [`libnew`](url) | MIT |'), ['it has no notice for libnew']);
  t.match(noticeProblems({ bun }, 'Another format').join(), /lists no libraries/);
});
