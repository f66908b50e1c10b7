/** Release 0.5.0 wrote the fixture; never edit it. It saved `cluster.crm` with `batch-limit=1`, and applied it with 2. */
import { createHash } from 'node:crypto';
import { cpSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { runCommandLine } from '../../harness/command-line.js';
import { CHECKOUT } from '../../harness/examples.js';

t.test('the last apply of a saved file', async (t) => {
  const HOME = realpathSync(t.testdir());
  cpSync(join(CHECKOUT, 'test/golden/stores/release-91ce7dac'), HOME, { recursive: true });
  const cib = join(HOME, 'cib.xml');
  const file = join(HOME, 'cluster.crm');
  const record = join(HOME, 'saved.json');
  const key = createHash('sha256').update(JSON.stringify([cib, file]));
  cpSync(record, join(HOME, `crm/saved/${key.digest('hex').slice(0, 16)}.json`));
  // The record expires after a week.
  const now = new Date(JSON.parse(readFileSync(record, 'utf8')).time);
  const configure = (line: string) =>
    runCommandLine(`crm configure ${line}`, { env: { HOME, XDG_STATE_HOME: HOME, CIB_file: cib }, now });
  const plan = () => configure(`apply ${file} --plan`);

  t.match(await plan(), { code: 0 });
  writeFileSync(file, readFileSync(file, 'utf8').replace('batch-limit=2', 'batch-limit=3'));
  t.match(await plan(), { code: 2, stderr: /^Plan id: .*\n$/ }, "the file's own change causes no warning");
  await configure('property batch-limit=9');
  t.match((await plan()).stderr, /overwrites changes made since it was applied/);
});
