import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import t from 'tap';
import { setLocalZone } from '../../../cib/time/local.js';
import { parsePosixZone } from '../../../cib/time/zone.js';
import { NEEDS_CASES, repository } from '../../harness/repository.js';
import { comparable, expected, findSuite, OUTPUTS, produced } from './cases.js';

const root = repository(dirname(fileURLToPath(import.meta.url)));
const suite = findSuite();
const skip = suite === undefined && NEEDS_CASES;

// Allows for a busy machine.
const timeout = 300_000;
t.setTimeout(timeout);

t.test("Pacemaker's scheduler cases", { timeout, skip }, async (t) => {
  if (!suite) return;
  const known = new Set(
    readFileSync(join(root, 'test/lib/scheduler/known-failures.txt'), 'utf8').split('\n').filter(Boolean),
  );
  const passed: Record<string, number> = Object.fromEntries(OUTPUTS.map((output) => [output, 0]));
  const failed: string[] = [];
  for (const name of suite.names) {
    // Yield, so that the runner receives the timeout.
    await setImmediate();
    let wrong: string[];
    try {
      const got = await produced(suite, name);
      wrong = OUTPUTS.filter((output) => {
        const same = comparable(output, got[output]).join('\n') === expected(suite, name, output).join('\n');
        if (same) passed[output] = (passed[output] ?? 0) + 1;
        return !same;
      });
    } catch (error) {
      wrong = [String(error)];
    }
    if (wrong.length === 0) continue;
    failed.push(name);
    if (!known.has(name)) t.fail(`${name}: ${wrong.join(', ')}`);
  }
  const counts = OUTPUTS.map((output) => `${output} ${passed[output]}`).join(', ');
  // Printed directly, because reporters hide comments.
  console.error(`${suite.names.length - failed.length} of ${suite.names.length} cases pass (${counts})`);
  const mended = [...known].filter((name) => !failed.includes(name));
  t.same(mended, [], 'what is mended is to be struck off known-failures.txt');
});

t.test('cases with dates in another time zone', { skip }, async (t) => {
  if (!suite) return;
  t.teardown(() => setLocalZone(() => undefined));
  const dated = suite.names.filter((name) =>
    readFileSync(join(suite.folder, 'xml', `${name}.xml`), 'utf8').includes('<date_'),
  );
  t.not(dated.length, 0);
  for (const zone of ['NZST-12NZDT,M9.5.0,M4.1.0/3', 'PST8PDT', '<+0545>-5:45']) {
    setLocalZone(() => parsePosixZone(zone));
    for (const name of dated) {
      const got = await produced(suite, name);
      for (const output of OUTPUTS) {
        t.same(comparable(output, got[output]), expected(suite, name, output), `${zone}: ${name}: ${output}`);
      }
    }
  }
});
