// @ts-check
/** Runs one test process, confined, because mutated code may signal, connect or write where it should not. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { root } from '../../../build/bootstrap.mjs';
import { argumentsFor } from '../run.mjs';
import { LOG } from './probe.mjs';

const UNSHARE = ['--net', '--pid', '--mount-proc', '--fork', '--kill-child'];
/** The shell stays as PID 1, so that orphans are reaped and signals have their usual effect. */
const CONFINE = `set -e
  ip link set lo up
  for path in /run /dev/shm; do mount -t tmpfs -o size=512m tmpfs $path; done
  for path in /proc/sysrq-trigger /dev/watchdog*; do [ ! -e $path ] || mount --bind /dev/null $path; done
  mkdir -m 1777 /run/t
  TMPDIR=/run/t "$@"`;
const NODE_OPTIONS = ['--max-old-space-size=2048', `--import=${new URL('./probe.mjs', import.meta.url)}`];
const POLL_MS = 500;
const FAILED_ASSERTION = /^\s*not ok (?!.*# (?:SKIP|TODO))/;

/** @returns {import('./probe.mjs').Entry[]} */
const readLog = () =>
  readFileSync(LOG, 'utf8')
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line));

/**
 * @param {readonly string[]} files
 * @param {boolean} bails
 */
function start(files, bails) {
  writeFileSync(LOG, `${JSON.stringify({ began: files[0], time: Date.now() })}\n`);
  // Tests start processes as other users.
  chmodSync(LOG, 0o666);
  const user = process.getuid?.() === 0 ? [] : ['--map-root-user'];
  const node = [process.execPath, ...NODE_OPTIONS, ...argumentsFor(files)];
  return spawn('unshare', [...user, ...UNSHARE, 'sh', '-c', CONFINE, 'sh', ...node], {
    cwd: root,
    env: { ...process.env, METRONOME_QUICK: '1', TAP_TIMEOUT: '3600', TAP_BAIL: bails ? '1' : '0' },
    stdio: ['ignore', 'pipe', 'ignore'],
  });
}

/**
 * @param {readonly string[]} files compiled tests
 * @param {{ bails: boolean, timeoutSeconds: (file: string) => number }} options
 * @returns the log, the files that began, and the failure of the last of them
 */
export async function runBatch(files, { bails, timeoutSeconds }) {
  const child = start(files, bails);
  /** @type {string | undefined} */
  let failure;
  const kill = () => child.kill('SIGKILL');
  process.on('exit', kill);
  /** @param {string} reason */
  const stop = (reason) => {
    failure ??= reason;
    kill();
  };
  createInterface(child.stdout).on('line', (line) => {
    if (bails && FAILED_ASSERTION.test(line)) stop(line.trim());
  });
  const watch = setInterval(() => {
    const { began = '', time = 0 } = readLog().findLast((entry) => entry.began) ?? {};
    if (Date.now() - time > timeoutSeconds(began) * 1000) stop('timeout');
  }, POLL_MS);
  const [status] = await once(child, 'close');
  clearInterval(watch);
  process.off('exit', kill);
  if (status !== 0) failure ??= `exit status ${status}`;
  const log = readLog();
  return { log, begun: files.filter((file) => log.some(({ began }) => began === file)), failure };
}
