/** Reads every kind of package with its own tools. The bundler, not the lock file, says which libraries ship. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import t from 'tap';
import { buildPackages } from '../harness/debian/cluster.js';
import { CHECKOUT } from '../harness/examples.js';

const missing = ['dpkg-deb', 'rpmbuild', 'rpm2archive'].find((tool) => spawnSync(tool, ['--version']).error);
const skip = missing !== undefined && `${missing} is missing`;
const words = (text: string): string => text.replace(/\s+/g, ' ').trim();
const read = (...path: string[]): string => words(readFileSync(resolve(CHECKOUT, ...path), 'utf8'));
const standard = (name: string): string => read('/usr/share/common-licenses', name);

const RUNTIME_NOTICES = [
  'To relink Bun',
  'Apple Inc',
  'UNICODE LICENSE',
  'the Brotli Authors',
  'Cloudflare, Inc.',
  'LiteSpeed Technologies',
  'Tim Kientzle',
  'Independent JPEG Group',
  'Evan Wallace',
  'Daniel Veillard',
];

/** The name and version, and each licence file, of every package from which the bundle has code. */
function bundledNotices(bundle: string): string[] {
  const directories = new Set(bundle.match(/(?<=^\/\/ )\S*node_modules\/(?:@[^/]+\/)?[^/]+/gm));
  return [...directories].flatMap((directory) => {
    const { name, version } = JSON.parse(read(directory, 'package.json'));
    const files = readdirSync(resolve(CHECKOUT, directory)).filter((file) => /licen[cs]e|notice/i.test(file));
    return [`${name} ${version}`, ...files.map((file) => read(directory, file))];
  });
}

t.test('every package carries the licences of what its executable contains', { skip }, async (t) => {
  const OUT = mkdtempSync(join(tmpdir(), 'licences-'));
  t.teardown(() => rmSync(OUT, { recursive: true }));
  const env = { ...process.env, OUT };
  const sh = (script: string, cwd = CHECKOUT): string =>
    execFileSync('sh', ['-ec', script], { cwd, env, encoding: 'utf8', stdio: 'pipe', maxBuffer: 2 ** 28 });
  const bundled = bundledNotices(
    sh(
      'node_modules/.bin/bun build --target=bun --outdir "$OUT/js" main.ts web/page/main.tsx >&2; find "$OUT/js" -name "*.js" -exec cat {} +',
    ),
  );
  for (const name of ['libxml2-wasm', 'preact', 'pg-protocol'])
    t.ok(
      bundled.some((text) => text.startsWith(`${name} `)),
      name,
    );
  const expected = [...bundled, ...RUNTIME_NOTICES, ...['Apache-2.0', 'LGPL-2', 'LGPL-2.1'].map(standard)];
  sh('npm pack --silent --ignore-scripts --pack-destination "$OUT"');
  const packageOf = (format: 'deb' | 'rpm' | 'tar', kind: string) => `'${buildPackages(format, undefined, kind)[0]}'`;

  for (const [unpack, directory] of [
    [`dpkg-deb -x ${packageOf('deb', 'full')} .`, 'usr/share/doc/metronome'],
    [`dpkg-deb -x ${packageOf('deb', 'tools')} .`, 'usr/share/doc/metronome-tools'],
    [`rpm2archive -n - <${packageOf('rpm', 'full')} | tar -x`, 'usr/share/licenses/metronome'],
    [`rpm2archive -n - <${packageOf('rpm', 'tools')} | tar -x`, 'usr/share/licenses/metronome-tools'],
    [`tar --strip-components=1 -xf ${packageOf('tar', 'full')}`, 'prefix/share/doc/metronome'],
    [`tar --strip-components=1 -xf ${packageOf('tar', 'tools')}`, 'share/doc/metronome-tools'],
    ['tar -xf ../*.tgz', 'package/dist/licences'],
  ] as const) {
    const root = mkdtempSync(join(OUT, 'root-'));
    sh(unpack, root);
    const notices = read(root, directory, 'third-party-licences');
    t.same(
      expected.filter((text) => !notices.includes(text)),
      [],
      unpack,
    );
    const { components } = JSON.parse(read(root, directory, 'sbom.cdx.json'));
    const listed = components.map(({ name, version }: Record<string, string>) => `${name} ${version}`);
    t.same(
      bundled.filter((text) => /^\S+ [\d.]+\S*$/.test(text) && !listed.includes(text)),
      [],
      'the SBOM',
    );
    t.ok(read(root, directory, 'GPL-2') === read('LICENSE'), 'GPL-2');
    t.ok(read(root, directory, 'GPL-3') === standard('GPL-3'), 'GPL-3');
    t.match(read(root, directory, 'copyright'), /executable as a whole .* version 3 or any later/);
    rmSync(root, { recursive: true });
  }
  for (const file of [packageOf('rpm', 'full'), packageOf('rpm', 'tools')]) {
    t.equal(sh(`rpm -qp --queryformat '%{LICENSE}' ${file}`), 'GPL-3.0-or-later');
    t.match(sh(`rpm -qp --licensefiles ${file}`), /third-party-licences/);
  }
});
