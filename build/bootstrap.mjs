/** Installs the dependencies of package-lock.json if they are missing or outdated. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, lstatSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { step } from './progress.mjs';

export const root = dirname(dirname(fileURLToPath(import.meta.url)));
export const at = (...parts) => join(root, ...parts);

/** Run a command in the root of the project; exits with its status if it fails. */
export function run(command, args, options = {}) {
  const { status, error, signal } = spawnSync(command, args, { cwd: root, stdio: 'inherit', ...options });
  if (error) throw error;
  if (status !== 0) {
    if (signal) console.error(`${command}: terminated by ${signal}`);
    process.exit(status ?? 1);
  }
}

const marker = at('node_modules', '.metronome');

/** The marker holds this digest of the lock file that was last installed. */
function lockDigest() {
  const hash = createHash('sha256');
  hash.update(readFileSync(at('package-lock.json')));
  return hash.digest('hex');
}

/** Install missing dependencies. Output goes to stderr, so that stdout can be piped. */
export function bootstrap() {
  if (existsSync(marker) && readFileSync(marker, 'utf8') === lockDigest()) return;
  // A symlinked node_modules belongs to another work tree, and `npm ci` would empty it.
  if (lstatSync(at('node_modules'), { throwIfNoEntry: false })?.isSymbolicLink()) return;
  const options = ['--no-audit', '--no-fund', '--no-progress', '--loglevel=error'];
  step('Installing dependencies', () => run('npm', ['ci', ...options], { stdio: ['ignore', 2, 2] }));
  writeFileSync(marker, lockDigest());
}

/** Bun's executable, or undefined where there is none for this machine. */
export function findBun() {
  const candidates = [
    at('node_modules', 'bun', 'bin', 'bun.exe'),
    at('node_modules', '@oven', `bun-linux-${process.arch}`, 'bin', 'bun'),
    at('node_modules', '@oven', `bun-linux-${process.arch}-baseline`, 'bin', 'bun'),
    'bun',
  ];
  return candidates.find((candidate) => spawnSync(candidate, ['--version'], { stdio: 'ignore' }).status === 0);
}

/**
 * Bun's compiler and our patches to its executable are tested only with the pinned version.
 * @throws if another version is installed
 */
export function requirePinnedBun() {
  const { version } = JSON.parse(readFileSync(at('package-lock.json'), 'utf8')).packages['node_modules/bun'];
  const bun = findBun();
  const found = bun && spawnSync(bun, ['--version'], { encoding: 'utf8' }).stdout.trim();
  if (found !== version)
    throw new Error(`packages need Bun ${version} of package-lock.json, found ${found ?? 'none'}: run npm ci`);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) bootstrap();
