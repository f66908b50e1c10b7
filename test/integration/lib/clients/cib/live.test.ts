import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { OperationError } from '../../../../../cib/operations/failure.js';
import { parseXml } from '../../../../../cib/xml/parse.js';
import { openLive } from '../../../../../lib/clients/cib/live.js';
import { DaemonProcess } from '../../../../daemon/cib/process.js';

const LONG_COMMAND = `cibadmin --xml-text ${'x'.repeat(100_000)}`;
const RECORDED = [
  [LONG_COMMAND, LONG_COMMAND.slice(0, 1000)],
  ['crm test --live --probe hunter2', 'crm test --live --probe'],
  ['crm resource param secret set port 80', 'crm resource param secret set port 80'],
];

t.test('a connection to the daemon', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'metronome-live-'));
  const daemon = await DaemonProcess.start(directory);
  t.teardown(async () => {
    await daemon.kill('SIGTERM');
    rmSync(directory, { recursive: true });
  });

  await t.test('the journal records a truncated command line, without a probe', async (t) => {
    for (const [command, recorded] of RECORDED) {
      const client = await openLive({ METRONOME_DIR: directory }, 'test', { command });
      await client.call({ operation: 'bump' });
      t.equal((await client.history({ last: 1 }))[0]?.command, recorded);
      await client.close();
    }
  });

  await t.test('a failed creation names the element', async (t) => {
    const client = await daemon.connect();
    const request = { operation: 'create', section: 'nodes', input: parseXml('<node id="1" uname="n"/>') } as const;
    await client.call(request);
    const error: unknown = await client.call(request).catch((error: unknown) => error);
    t.match(error instanceof OperationError && error.output, '<failed_update id="1"');
    await client.close();
  });
});
