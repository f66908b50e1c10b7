import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { connectAttributes } from '../../../lib/clients/attributes/live.js';
import { connectFencer } from '../../../lib/clients/fencer/live.js';
import { serve } from '../../../lib/ipc/service.js';
import { systemAccounts } from '../../../lib/os/accounts.js';

/** A daemon that answers each request with what it was asked. */
async function echo(t: Test, name: string): Promise<Record<string, string>> {
  const directory = mkdtempSync(join(tmpdir(), 'clients-'));
  const options = { path: `${directory}/run/${name}`, mode: 0o600, accounts: systemAccounts, log: () => {} };
  const close = await serve({ request: (body) => body }, options);
  t.teardown(() => {
    close();
    rmSync(directory, { recursive: true });
  });
  return { METRONOME_DIR: directory };
}

t.test('requests reach the attribute manager unchanged', async (t) => {
  const attributes = await connectAttributes(await echo(t, 'attributes'), 'test');
  const updates = [{ name: 'pgsql-status', value: 'PRI', node: 'node1', dampening: 5000 }];
  t.same(await attributes.update(updates), { kind: 'update', updates, wait: 'no' });
  t.same(await attributes.query('pgsql-status'), { kind: 'query', name: 'pgsql-status' });
  t.same(await attributes.clearFailures({ resource: 'db' }), { kind: 'clear-failures', filter: { resource: 'db' } });
  t.same(await attributes.forgetNode('node2'), { kind: 'forget-node', node: 'node2', purge: false });
  t.same(await attributes.refresh(), { kind: 'refresh' });
  attributes.close();
});

t.test('requests reach the fencer unchanged', async (t) => {
  const fencer = await connectFencer(await echo(t, 'fencer'), 'test');
  const request = { target: 'node1', action: 'reboot', timeout: 60_000 } as const;
  t.same(await fencer.fence(request), { kind: 'fence', request });
  t.same(await fencer.run('ipmi1', 'status', 5000, 'node1'), {
    kind: 'run',
    device: 'ipmi1',
    action: 'status',
    timeout: 5000,
    target: 'node1',
  });
  t.same(await fencer.history(), { kind: 'history' });
  fencer.close();
});
