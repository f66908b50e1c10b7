/** Builds for another architecture than this machine's. */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { at, findBun } from '../bootstrap.mjs';
import { compileExecutable } from '../compile.mjs';

const TARGETS = {
  x64: { bun: '@oven/bun-linux-x64', machine: 'x86_64', pageSizes: [4096] },
  arm64: { bun: '@oven/bun-linux-aarch64', machine: 'aarch64', pageSizes: [4096, 65536] },
};
export const ARCHITECTURES = Object.keys(TARGETS);

/**
 * Unpacks a package of package-lock.json that npm does not install on this machine.
 * @returns its directory
 */
function fetchLocked(name) {
  const { version, integrity } = JSON.parse(readFileSync(at('package-lock.json'), 'utf8')).packages[
    `node_modules/${name}`
  ];
  const cwd = at('node_modules', '.cache', 'cross', name);
  const directory = join(cwd, version);
  if (existsSync(directory)) return directory;
  mkdirSync(cwd, { recursive: true });
  const packed = execFileSync('npm', ['pack', '--loglevel=error', `${name}@${version}`], { cwd, encoding: 'utf8' });
  const archive = join(cwd, packed.trim());
  if (`sha512-${createHash('sha512').update(readFileSync(archive)).digest('base64')}` !== integrity)
    throw new Error(`${name}@${version} does not match its checksum in package-lock.json`);
  execFileSync('tar', ['-xf', archive], { cwd });
  renameSync(join(cwd, 'package'), directory);
  rmSync(archive);
  return directory;
}

/** The scheduler must calculate the same transition under emulation as the native executable does. */
function smokeTest(native, { arch, executable }) {
  const { machine, pageSizes } = TARGETS[arch];
  const emulator = `qemu-${machine}`;
  const libraries = `/usr/${machine}-linux-gnu`;
  if (spawnSync(emulator, ['--version']).error || !existsSync(libraries)) {
    console.error(`Skipping the ${arch} smoke test: it needs ${emulator} and the C library in ${libraries}`);
    return;
  }
  for (const args of [['--version'], ['crm_simulate', '--simulate', '--xml-file', at('examples', 'lab.xml')]]) {
    const expected = execFileSync(native.executable, args);
    for (const pageSize of pageSizes) {
      const emulated = execFileSync(emulator, ['-p', String(pageSize), '-L', libraries, executable, ...args]);
      if (!emulated.equals(expected))
        throw new Error(`${args[0]} output differs on ${arch} with pages of ${pageSize} bytes:\n${emulated}`);
    }
  }
  console.error(`The ${arch} smoke test passed under ${emulator}, with pages of ${pageSizes.join(' and ')} bytes`);
}

/** @returns the same build for `arch`, with its executable in `scratch` */
export function crossCompile(native, arch, scratch) {
  console.error(`Compiling for ${arch} …`);
  const executable = join(scratch, `metronome-${arch}`, 'metronome');
  const cross = { target: `bun-linux-${arch}`, executablePath: join(fetchLocked(TARGETS[arch].bun), 'bin', 'bun') };
  compileExecutable(findBun(), { outfile: executable, identity: { id: native.id, commit: native.commit }, cross });
  const koffi = join(fetchLocked(`@koromix/koffi-linux-${arch}`), `linux_${arch}`, 'koffi.node');
  const build = { ...native, arch, executable, koffi };
  smokeTest(native, build);
  return build;
}
