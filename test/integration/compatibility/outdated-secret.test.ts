/** Release 0.8.0 wrote the fixture; never edit it. `cibsecret set db password` has missed node2, in an earlier boot. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { outdatedSecretsIn } from '../../../cib/document/outdated-secrets.js';
import { queryCib } from '../../../lib/clients/cib/find.js';
import { DaemonProcess } from '../../daemon/cib/process.js';
import { CHECKOUT } from '../../harness/examples.js';

t.test('the record of an outdated secret outlasts a restart', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'store-'));
  t.teardown(() => rmSync(directory, { recursive: true }));
  cpSync(join(CHECKOUT, 'test/golden/stores/outdated-secret-1'), directory, { recursive: true });
  const daemon = await DaemonProcess.start(directory);
  t.teardown(() => daemon.kill('SIGKILL'));
  const client = await daemon.connect();
  t.teardown(() => client.close());
  const cib = await queryCib(client);
  t.notOk(cib.child('status')?.child('node_state'), 'the rest of the status is discarded');
  t.same(
    outdatedSecretsIn(cib).map(({ xml, resource, node }) => `${xml.name} ${resource} ${node}`),
    ['outdated_secret db node2', 'rsc_location db node2'],
  );
});
