/** Never edit the fixture. Its daemon was killed with a trial and a lease pending, whose deadlines were then moved to 2100. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { leaseContent } from '../../../lib/clients/cib/trial.js';
import { DaemonProcess } from '../../daemon/cib/process.js';
import { fixture } from './fixture.js';

const { copyFixture } = fixture('leases-1');
const TRIAL = '0.1.0';
const LEASE = '0.2.0';

async function start(t: Test, directory: string) {
  const daemon = await DaemonProcess.start(directory);
  t.teardown(() => daemon.kill('SIGKILL'));
  const client = await daemon.connect();
  t.teardown(() => client.close());
  return { daemon, client };
}

t.test('a stored lease has lost its owner, and is reverted', async (t) => {
  const { client } = await start(t, copyFixture(t));
  await new Promise<void>((resolve, reject) => {
    const check = async () => !(await client.queryText({ operation: 'query' })).includes('leased') && resolve();
    client
      .subscribe(() => void check().catch(reject))
      .then(check)
      .catch(reject);
  });
  const comments = (await client.history({ configuration: true })).map(({ comment }) => comment);
  t.ok(comments.includes(`rollback of ${LEASE}: its command has ended`));
});

t.test('after a change by a release that knows no leases, only the trial is pending', async (t) => {
  const directory = copyFixture(t);
  const file = join(directory, 'cib/leases');
  const stored = readFileSync(file);
  // Like that release, this daemon neither reads nor writes the file.
  rmSync(file);
  const older = await start(t, directory);
  const input = parseXml('<node id="9" uname="later"/>');
  await older.client.call({ operation: 'create', section: 'nodes', input });
  await older.daemon.kill('SIGKILL');
  writeFileSync(file, stored);
  const { client } = await start(t, directory);
  t.equal(await leaseContent(client, LEASE), undefined);
  t.ok(await leaseContent(client, TRIAL));
  t.notOk(existsSync(file));
  t.match(await client.queryText({ operation: 'query' }), 'leased');
});
