/**
 * Tunes the runtime for daemons, before anything else loads. Bun's allocator purges after each 100 ms of idle time,
 * which delays the next wake-up and took a quarter of the CPU time of a cluster change. Every 2 s is enough.
 */
import { basename } from 'node:path';
import { consumeSettings, linkOf, restartWith } from './restart.js';
import { trimMemoryWhenIdle } from './trim-memory.js';

const DAEMONS = /^(?:corosync|pacemakerd|pacemaker-(?:attrd|based|controld|execd|fenced|remoted|schedulerd)|pcsd)$/;
/** These print information and exit. */
const INFO_COMMANDS = new Set(['metadata', 'version']);
const SETTINGS = {
  // In milliseconds
  MIMALLOC_PURGE_HOLES_MIN_INTERVAL: '2000',
  MIMALLOC_PURGE_DELAY: '500',
  // Disable memory reserves and helper threads, which benefit only a large, busy heap
  MIMALLOC_PURGE_HOLES_LARGE_FLOOR: '0',
  BUN_JSC_useWarmUpMarkedBlocks: '0',
  BUN_JSC_numberOfGCMarkers: '1',
  // The heap size at which garbage is first collected; commands keep the default of 8 MiB
  BUN_JSC_largeHeapSize: String(1024 * 1024),
  // As on Node. The default is one thread per CPU, and a hung disk blocks up to three: log, journal and checkpoint
  UV_THREADPOOL_SIZE: '4',
};

function tuneRuntime() {
  const { argv, argv0 } = process;
  const args = argv.slice(2);
  if (!DAEMONS.test(basename(argv0)) || INFO_COMMANDS.has(args[0] ?? '')) return;
  // The embedded engine must not pause.
  if (basename(argv0) !== 'corosync') trimMemoryWhenIdle();
  if (consumeSettings(SETTINGS)) return;
  const file = linkOf(argv0);
  if (file !== undefined) restartWith(SETTINGS, file, ...args);
}

try {
  tuneRuntime();
} catch {
  // Continue with the default settings.
}
