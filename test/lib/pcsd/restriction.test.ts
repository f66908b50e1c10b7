/** With ACLs, pcsd's default permission changes no host. */
import t from 'tap';
import type { Exchange } from '../../../lib/pcsd/exchange.js';
import { PATHS, type PcsdHost } from '../../../lib/pcsd/host.js';
import { runIfAllowed } from '../../../lib/pcsd/remote.js';
import { ROUTES } from '../../../lib/pcsd/routes/table.js';
import { FakeHost } from '../../harness/pcsd-host.js';

const NOT_CONNECTED = 102;
const FULL = { permissions: { local_cluster: [{ type: 'user', name: 'alice', allow: ['full'] }] } };

interface Situation {
  readonly live?: string;
  readonly stored?: string;
  readonly settings?: object;
  readonly name?: string;
}

async function isRefused(path: string, { live, stored, settings, name = 'alice' }: Situation): Promise<boolean> {
  const fake = new FakeHost();
  if (settings) fake.write(PATHS.settings, JSON.stringify(settings));
  if (stored) fake.write(`${PATHS.state}/cib.xml`, '');
  const host: PcsdHost = {
    ...fake,
    async run(program, args, options) {
      if (program !== 'crm_attribute') return fake.run(program, args, options);
      const value = options?.cibFile ? stored : live;
      return { status: value ? 0 : NOT_CONNECTED, output: `${value}\n` };
    },
  };
  const route = { ...(ROUTES[path] as (typeof ROUTES)[string]), run: () => ({ status: 200, body: '' }) };
  const user = { name, groups: ['haclient'] };
  return (await runIfAllowed({ host, path } as Exchange, route, new Map(), user)).status === 403;
}

for (const path of ['cluster_stop', 'cluster_disable', 'manage_services', 'sbd_disable', 'remove_nodes_from_cib']) {
  t.test(path, async (t) => {
    t.ok(await isRefused(path, { live: 'true' }), 'with ACLs');
    t.ok(await isRefused(path, { stored: 'yes' }), 'on a stopped node with ACLs');
    t.notOk(await isRefused(path, { live: 'false', stored: 'true' }), 'without ACLs');
    t.notOk(await isRefused(path, {}), 'on a host without a cluster');
    t.notOk(await isRefused(path, { live: 'true', settings: FULL }), 'with the full permission');
    t.notOk(await isRefused(path, { live: 'true', name: 'hacluster' }), 'as hacluster');
  });
}

t.test('a restricted user can still start the cluster', async (t) => {
  t.notOk(await isRefused('cluster_start', { stored: 'true' }));
});
