/** Bun reads engine settings only from the environment at start-up, so a process re-executes itself to change them. */
import { statSync } from 'node:fs';
import { HEAP_CAP, isOvercommitStrict, SMALL_RESERVATIONS } from '../../lib/os/overcommit.js';

const RLIMIT_DATA = 2;
/**
 * The ahead-of-time build commits the first GB of its heap at start-up, and only a heap cap prevents that. If this data
 * limit makes the allocation fail, the runtime commits the heap as it grows. The limit is lifted after start-up.
 */
const START_DATA_LIMIT_BYTES = 512n * 1024n * 1024n;
/** Marks a process that was restarted with limited memory reservations, and holds the soft limit that it had before. */
const SAVED_LIMIT = 'METRONOME_SAVED_DATA_LIMIT';
/** The runtime closes inherited descriptors when it restarts. */
const DESCRIPTOR_PATH = /\/(?:dev|proc\/self)\/fd\//;

const isBounded = liftStartLimit();
const isStrict = isBounded || isOvercommitStrict();

/**
 * Set the soft limit.
 * @returns the previous one
 */
function changeDataLimit(change) {
  const { dlopen } = require('bun:ffi');
  const { prlimit } = dlopen('libc.so.6', { prlimit: { args: ['i32', 'i32', 'ptr', 'ptr'], returns: 'i32' } }).symbols;
  const limits = new BigUint64Array(2);
  prlimit(0, RLIMIT_DATA, null, limits);
  const [previous] = limits;
  limits[0] = change(previous);
  prlimit(0, RLIMIT_DATA, limits, null);
  return previous;
}

/**
 * Children inherit neither the limit nor the settings.
 * @returns whether this process was started with them
 */
function liftStartLimit() {
  const saved = process.env[SAVED_LIMIT];
  if (saved === undefined || !/^\d+$/.test(saved)) return false;
  changeDataLimit(() => BigInt(saved));
  consumeSettings({ ...SMALL_RESERVATIONS, [SAVED_LIMIT]: saved });
  return true;
}

/**
 * @param file the path to execute, which determines the process name
 * @returns only if the process cannot be restarted
 */
export function restartWith(settings, file, ...args) {
  const { env, argv0 } = process;
  if ([env.CIB_file ?? '', ...args].some((arg) => DESCRIPTOR_PATH.test(arg))) return;
  let limit;
  try {
    if (isStrict) {
      consumeSettings(HEAP_CAP);
      limit = changeDataLimit((soft) => (soft < START_DATA_LIMIT_BYTES ? soft : START_DATA_LIMIT_BYTES));
    }
    const bounds = isStrict && { ...SMALL_RESERVATIONS, [SAVED_LIMIT]: String(limit) };
    process.execve?.(file, [argv0, ...args], { ...env, ...settings, ...bounds });
  } catch {
    // Continue with the default settings.
  }
  if (limit !== undefined) changeDataLimit(() => limit);
}

/** With strict overcommit, restart a process that has not been restarted for another reason. */
export function boundReservations() {
  if (!isStrict || isBounded) return;
  let file;
  try {
    file = linkOf(process.argv0);
  } catch {
    // A directory of the PATH cannot be read
  }
  restartWith({}, file ?? process.execPath, ...process.argv.slice(2));
}

/** The link to this executable that `argv0` names, if any. Executing the link preserves the process name. */
export function linkOf(argv0) {
  const directories = argv0.includes('/')
    ? ['']
    : (process.env.PATH ?? '').split(':').map((directory) => `${directory || '.'}/`);
  const self = statSync('/proc/self/exe');
  return directories
    .map((directory) => directory + argv0)
    .find((file) => {
      const status = statSync(file, { throwIfNoEntry: false });
      return status?.ino === self.ino && status.dev === self.dev;
    });
}

/**
 * Removes our settings from the environment, so that children do not inherit them.
 * @returns whether any was set
 */
export function consumeSettings(settings) {
  const { env } = process;
  const isSet = Object.keys(settings).some((setting) => setting in env);
  for (const [setting, value] of Object.entries(settings)) if (env[setting] === value) delete env[setting];
  return isSet;
}
