import { spawnSync } from 'node:child_process';
import { accessSync } from 'node:fs';

const INSIDE = 'METRONOME_TEST_NAMESPACE';

/**
 * Run the test file that calls this a second time, in a network and mount namespace of its own with
 * nothing but a loopback interface, so that a daemon with fixed places finds them free.
 * @param programs that it needs
 * @param prepare runs first, with this machine's network
 * @returns whether this is that second run; otherwise what it said has been passed on, or why there is none
 */
export function inNamespace(programs: readonly string[], prepare?: () => void): boolean {
  if (process.env[INSIDE]) return true;
  const missing = process.getuid?.() === 0 ? ['unshare', 'ip', ...programs].find((name) => !isInstalled(name)) : 'root';
  if (missing) {
    process.stdout.write(`TAP version 14\n1..0 # SKIP needs ${missing}\n`);
    return false;
  }
  prepare?.();
  const enter = 'ip link set lo up && mount -t tmpfs tmpfs /dev/shm && mount -t tmpfs tmpfs /run && exec "$@"';
  const args = ['-n', '-m', 'sh', '-c', enter, 'sh', process.execPath, process.argv[1] as string];
  // Each connection to a Corosync takes a thread.
  const env = { ...process.env, [INSIDE]: '1', UV_THREADPOOL_SIZE: '32' };
  const { status } = spawnSync('unshare', args, { stdio: 'inherit', env });
  process.exitCode = status ?? 1;
  return false;
}

function isInstalled(name: string): boolean {
  return (process.env['PATH'] ?? '').split(':').some((folder) => {
    try {
      accessSync(`${folder}/${name}`);
      return true;
    } catch {
      return false;
    }
  });
}
