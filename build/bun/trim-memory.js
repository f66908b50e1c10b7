/** Daemons work in bursts, after which the runtime would keep garbage and compiled code for minutes. */

const FIRST_TRIM_MS = 3000;
const CHECK_INTERVAL_MS = 10_000;
/** A daemon that has used less CPU time than this in an interval counts as idle, so garbage can be collected. */
const IDLE_CPU_MICROSECONDS = 200_000;
/**
 * The growth that triggers a trim, as a fraction of the resident size. Most of that size is the shared executable, so
 * this is about 5 % of a small daemon's private memory.
 */
const MIN_GROWTH = 0.01;

/** Return memory to the system after start-up, and whenever the daemon has grown and is idle again. */
export function trimMemoryWhenIdle() {
  let lastCpu = 0;
  /** The smallest size since the last trim. */
  let smallest = 0;
  const check = () => {
    const { user } = process.cpuUsage();
    const size = residentBytes();
    if (user - lastCpu < IDLE_CPU_MICROSECONDS && size > smallest * (1 + MIN_GROWTH)) {
      // Deprecated, but `Bun.gc` keeps decoded bytecode: 6 MB more per node in a bytecode build.
      Bun.shrink();
      smallest = size;
    }
    smallest = Math.min(smallest, size);
    lastCpu = user;
    setTimeout(check, CHECK_INTERVAL_MS).unref();
  };
  setTimeout(check, FIRST_TRIM_MS).unref();
}

function residentBytes() {
  try {
    return process.memoryUsage.rss();
  } catch {
    // Reading the size fails if the process has run out of file descriptors.
    return 0;
  }
}
