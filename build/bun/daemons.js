/**
 * In the executable only, before anything else: a daemon wakes for a moment, again and again, all its life. Bun's
 * allocator takes each rest of a tenth of a second for the time to tidy up, and whoever wakes it meanwhile has to
 * wait: that was a quarter of what a change of the cluster took of the processors. Once in two seconds is enough.
 */
import { basename } from 'node:path';
import { linkOf, restartWith, takeBack } from './restart.js';
import { trimMemoryWhenIdle } from './trim-memory.js';

const DAEMONS = /^(?:corosync|pacemakerd|pacemaker-(?:attrd|based|controld|execd|fenced|remoted|schedulerd)|pcsd)$/;
/** They only tell something, and end. */
const TOLD = new Set(['metadata', 'version']);
const SETTINGS = {
  // In milliseconds
  MIMALLOC_PURGE_HOLES_MIN_INTERVAL: '2000',
  MIMALLOC_PURGE_DELAY: '500',
  // Reserves and helper threads that only pay for a large, busy heap
  MIMALLOC_PURGE_HOLES_LARGE_FLOOR: '0',
  BUN_JSC_useWarmUpMarkedBlocks: '0',
  BUN_JSC_numberOfGCMarkers: '1',
  // The heap size at which garbage is first collected; commands keep the default of 8 MiB
  BUN_JSC_largeHeapSize: String(1024 * 1024),
  // As on Node. The default is one thread per CPU, and a hung disk blocks up to three: log, journal and checkpoint
  UV_THREADPOOL_SIZE: '4',
};

function begin() {
  const { argv, argv0 } = process;
  const words = argv.slice(2);
  if (!DAEMONS.test(basename(argv0)) || TOLD.has(words[0] ?? '')) return;
  // The embedded engine must not pause.
  if (basename(argv0) !== 'corosync') trimMemoryWhenIdle();
  if (takeBack(SETTINGS)) return;
  const file = linkOf(argv0);
  if (file !== undefined) restartWith(SETTINGS, file, ...words);
}

try {
  begin();
} catch {
  // Then it goes on as it is
}
