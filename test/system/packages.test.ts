import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { ROOT } from '../harness/debian/cluster.js';

const missing = (...paths: string[]) =>
  paths.filter((path) => !existsSync(path)).map((path) => `${path} is missing`)[0] ?? false;

const skip = missing('/usr/bin/lintian', '/usr/bin/qemu-aarch64', '/usr/aarch64-linux-gnu/lib/libc.so.6');

t.test('the debs of both architectures pass lintian, and arm64 runs under emulation', { skip }, async (t) => {
  const output = mkdtempSync(join(tmpdir(), 'packages-'));
  t.teardown(() => rmSync(output, { recursive: true }));
  const args = [
    'build/package/main.mjs',
    '--package',
    'full',
    '--format',
    'deb',
    '--fast',
    '--from',
    'dist',
    '--output',
    output,
  ];
  const built = spawnSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8' });
  t.match(built, { status: 0, stdout: /amd64\.deb\n.*arm64\.deb\n/, stderr: /smoke test passed.* 65536 bytes/ });
  // These follow from --fast
  const uncompressed = 'uses-no-compression-for-control-tarball,uses-no-compression-for-data-tarball';
  const options = ['--fail-on', 'error', '--suppress-tags', uncompressed];
  const { status, stdout } = spawnSync('lintian', [...options, ...built.stdout.trim().split('\n')], {
    encoding: 'utf8',
  });
  t.equal(status, 0, 'no errors', { stdout });
});
