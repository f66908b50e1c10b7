/**
 * Runs test files one after the other in this process: `node test/runner/process.mjs FILE…`.
 *
 * To load tap and what is tested takes longer than most tests do. So that files know nothing of each
 * other, `t` is to each of them a test of its own, and not tap's single one.
 */
import { channel } from 'node:diagnostics_channel';
import { relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { t as all } from 'tap';
import { at, root } from '../../build/bootstrap.mjs';
import { begin } from './file.mjs';

// Each file has its time, all together have none.
const timeout = Number(process.env['TAP_TIMEOUT'] ?? 30) * 1000;
all.setTimeout(0);
// Removed from argv, which the product records in the journal as its command line.
for (const file of process.argv.splice(2)) {
  const name = relative(root, file);
  await all.test(name, { timeout }, async (t) => {
    // Tap would name it after all files.
    t.testdirName = at('.tap', 'fixtures', name.replaceAll('/', '-'));
    begin(t);
    // For mutate/probe.mjs.
    channel('test-file').publish(file);
    await import(pathToFileURL(file).href);
  });
}
