/** Release 0.9.0 wrote the fixture; never edit it. Its daemon crashed after `db password` had got its second value. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { readSecrets } from '../../../lib/clients/cib/secrets.js';
import { DaemonProcess } from '../../daemon/cib/process.js';
import { CHECKOUT } from '../../harness/examples.js';

async function valuesAfter(t: Test, damage: (directory: string) => void): Promise<string[] | undefined> {
  const directory = mkdtempSync(join(tmpdir(), 'store-'));
  t.teardown(() => rmSync(directory, { recursive: true }));
  cpSync(join(CHECKOUT, 'test/golden/stores/secrets-1'), directory, { recursive: true });
  damage(join(directory, 'cib'));
  const daemon = await DaemonProcess.start(directory);
  t.teardown(() => daemon.kill('SIGKILL'));
  const client = await daemon.connect();
  t.teardown(() => client.close());
  return (await readSecrets(client, { step: 'get', resource: 'db' })).secrets?.map(({ value }) => value);
}

const filesIn = (directory: string, prefix: string): string[] =>
  readdirSync(directory).flatMap((name) => (name.startsWith(prefix) ? join(directory, name) : []));

t.test('the journal names its set', async (t) => {
  t.same(await valuesAfter(t, () => {}), ['second']);
});

t.test('a set whose record is torn does not count', async (t) => {
  const tear = (directory: string): void => {
    const [journal = ''] = filesIn(directory, 'journal-');
    truncateSync(journal, readFileSync(journal).lastIndexOf('secretSet'));
  };
  t.same(await valuesAfter(t, tear), ['first']);
});

t.test("after a damaged set, the node's files count", async (t) => {
  const damage = (directory: string): void => {
    for (const file of filesIn(directory, 'secrets-')) truncateSync(file, 40);
  };
  t.equal(await valuesAfter(t, damage), undefined);
});
