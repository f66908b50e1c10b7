import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { METRONOME_VERSION } from '../../cib/document/product.js';
import { OLDEST_UPGRADABLE } from '../../lib/setup/upgrade/builds.js';
import { CHECKOUT, readPage } from '../harness/examples.js';

const { releaseProblems } = await import(join(CHECKOUT, 'build/release/checks.mjs'));
const { noticeProblems } = await import(join(CHECKOUT, 'build/package/bun-notices.mjs'));
const { billOfMaterials, npmLicences } = await import(join(CHECKOUT, 'build/package/licences.mjs'));
const { requireReviewedVariables, unreviewedVariables } = await import(join(CHECKOUT, 'build/runtime-variables.mjs'));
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

t.test('the SBOM lists Bun and each bundled package once', async (t) => {
  const purls: string[] = billOfMaterials().components.map(({ purl }: { purl: string }) => purl);
  const noticed = npmLicences().map((text: string) => text.replace(/^=+\n(\S+) (\S+).*/s, 'pkg:npm/$1@$2'));
  t.same(purls.map(decodeURIComponent), [`pkg:npm/bun@${manifest.devDependencies.bun}`, ...new Set(noticed)]);
  t.ok(purls.some((purl) => purl.startsWith('pkg:npm/%40xmldom/xmldom@')));
});

t.test('the build refuses a variable of Bun that is not reviewed', async (t) => {
  const known = 'BUN_OPTIONSHotReload\0BUN_PORTBUN_ENVprocess\0BUN_SHOW_BUN_STACKFRAMES\0BUN_JSC_useJIT\0';
  t.same(unreviewedVariables(Buffer.from(known)), []);
  for (const name of [
    'BUN_PRELOAD',
    'BUN_PORT_FILE',
    'BUN_PORTAL',
    'BUN_INSTALL_HOOK',
    'BUN_POR',
    'BUN_GC_LOG',
    'BUN_S3_KEY',
  ])
    for (const before of ['', 'BUN_ENV', 'OTHER'])
      t.throws(() => requireReviewedVariables(Buffer.from(`${known}${before}${name}\0`)), new RegExp(`: ${name}$`));
  t.throws(() => requireReviewedVariables(Buffer.from(known)), /BUN_BE_BUN .* not found in the executable/);
});
