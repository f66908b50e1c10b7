/** pcsd's requests on a host with stub programs. */
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { systemAccounts } from '../../../lib/os/accounts.js';
import { stopCluster } from '../../../lib/pcsd/cluster.js';
import { ROUTES } from '../../../lib/pcsd/routes/table.js';
import { systemHost } from '../../../lib/pcsd/system.js';

function hostWith(PATH: string, scripts: Readonly<Record<string, string>>) {
  for (const [name, text] of Object.entries(scripts))
    writeFileSync(join(PATH, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  return systemHost({ PATH }, Date.now, () => {});
}

for (const state of ['activating', 'deactivating']) {
  t.test(`stopping the cluster waits for a service that is ${state}`, async (t) => {
    const directory = t.testdir({ calls: '' });
    const systemctl = `echo "$*" >>$PATH/calls; echo LoadState=loaded; echo ActiveState=${state}`;
    await stopCluster(hostWith(directory, { test: '', systemctl }), 'pacemaker');
    t.match(readFileSync(join(directory, 'calls'), 'utf8'), /^stop pacemaker/m);
  });
}

t.test("a command's long answer arrives whole, or is an error", async (t) => {
  const host = hostWith(t.testdir({}), { crm: 'exec /usr/bin/head -c $1 /dev/zero' });
  t.equal((await host.run('crm', ['3000000'])).stdout?.length, 3_000_000);
  const { status, output } = await host.run('crm', ['70000000']);
  t.same([status, output.slice(0, 100)], [127, 'crm: printed more than 64 MiB']);
});

t.test('a warning from a tool does not make the node look offline', async (t) => {
  const host = hostWith(t.testdir({}), {
    crm_node: 'echo n1; echo warning >&2',
    crm_mon: `echo '<r><nodes><node name="n1" online="true"/></nodes></r>'; echo warning >&2`,
  });
  const answer = await ROUTES['pacemaker_node_status']?.run(new Map(), host, { name: 'hacluster', groups: [] });
  t.match(answer?.body, /"online":true/);
});

const skip = process.getuid?.() !== 0 && 'needs root';
t.test("a key's owner can enter the directory that is created for it", { skip }, async (t) => {
  const directory = t.testdir({});
  hostWith(directory, {}).write(join(directory, 'new/authkey'), 'key', 0o400, 'nobody');
  t.equal(statSync(join(directory, 'new')).gid, systemAccounts().byName('nobody')?.gid);
});
