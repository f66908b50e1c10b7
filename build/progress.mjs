// @ts-check
/** Shows the progress of a build on stderr. */
import { isatty } from 'node:tty';
import { Worker } from 'node:worker_threads';

/** Runs in a thread, because steps block. It leaves the cursor before the count, so that other output overwrites it. */
const COUNT_SECONDS = String.raw`
  const isDone = require('node:worker_threads').workerData;
  for (let seconds = 1; Atomics.wait(isDone, 0, 0, 1000) === 'timed-out'; seconds++)
    require('node:fs').writeSync(2, '  ' + seconds + ' s\r');`;

/**
 * Announces a step, counts its seconds on a terminal, and prints how long it took.
 * @param {string} title
 * @param {() => void} work
 */
export function step(title, work) {
  console.error(`${title} …`);
  const startedAt = performance.now();
  const isDone = new Int32Array(new SharedArrayBuffer(4));
  if (isatty(2)) new Worker(COUNT_SECONDS, { eval: true, workerData: isDone, execArgv: [] }).unref();
  try {
    work();
  } finally {
    Atomics.store(isDone, 0, 1);
    Atomics.notify(isDone, 0);
  }
  console.error(`  done in ${((performance.now() - startedAt) / 1000).toFixed(1)} s`);
}
