/**
 * One table of faults against each recipe that runs in containers. `CELLS` is a regular expression that selects
 * cells by their names, such as `postgresql/full-disk`.
 */
import t, { type Test } from 'tap';
import { DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { debianImage } from '../harness/debian/image.js';
import { APACHE } from './faults/apache.js';
import { type Cell, runCell, type Service } from './faults/cell.js';
import { createDisks } from './faults/disks.js';
import { ANSIBLE, GALERA, GALERA_BUNDLE, MARIADB_BUNDLE } from './faults/mariadb.js';
import { POSTGRESQL } from './faults/postgresql.js';
import { FAULTS, type FaultName } from './faults/table.js';

const SERVICES: Readonly<Record<string, Service>> = {
  postgresql: POSTGRESQL,
  apache: APACHE,
  galera: GALERA,
  'bundle-mariadb': MARIADB_BUNDLE,
  'bundle-galera': GALERA_BUNDLE,
  ansible: ANSIBLE,
};

const HOSTS = ['node1', 'node2', 'node3'];
/**
 * Replaces the set-up's device with one for each host, as in docs/first-cluster.md. Their timeouts are far longer than
 * the guide's, so that a recovery cannot succeed by waiting for them.
 */
const CONFIGURE_DEVICES = `for host in ${HOSTS.join(' ')}; do
  crm configure primitive fence-$host stonith:fence_power params plug=$host pcmk_host_list=$host \\
    op start timeout=600s op monitor interval=20s timeout=600s
  crm configure location fence-$host-elsewhere fence-$host -inf: $host
done
crm -w resource stop power
crm -w configure delete power`;
const SELECTED = new RegExp(process.env['CELLS'] ?? '');

type NamedCell = readonly [string, Cell];

function selectedCells(name: string, { outcomes, extraCells, load }: Service): NamedCell[] {
  const common = Object.entries(FAULTS).map(
    ([key, fault]): NamedCell => [key, { fault, ...outcomes[key as FaultName] }],
  );
  const loaded = load ? common.map(([key, cell]): NamedCell => [`bulk-${key}`, { ...cell, load }]) : [];
  return [...new Map([...common, ...loaded, ...Object.entries(extraCells ?? {})])]
    .map(([key, cell]): NamedCell => [`${name}/${key}`, cell])
    .filter(([key]) => SELECTED.test(key));
}

/** Runs cells on one cluster, until one fails. It takes those that it runs from the list. */
async function runOnFreshHosts(t: Test, service: Service, cells: NamedCell[]): Promise<void> {
  const waiting = cells.splice(0);
  const removeDisks = createDisks(HOSTS);
  t.teardown(removeDisks);
  const hosts = await DebianHosts.start(HOSTS.length, service.packages);
  t.teardown(() => hosts.end());
  const client = await service.setUp(hosts);
  t.teardown(() => client.stop());
  await hosts.run('node1', CONFIGURE_DEVICES);
  await service.complete(hosts);
  await client.start();
  await client.served();
  for (const [index, [name, cell]] of waiting.entries()) {
    await t.test(name, (t) => runCell(t, hosts, service, client, cell));
    if (t.passing()) continue;
    cells.push(...waiting.slice(index + 1));
    const serverLogs = await hosts.each((host) => hosts.attempt(host, 'tail -n 80 /var/log/postgresql/*.log'));
    if (service === POSTGRESQL) t.comment(serverLogs.map(({ output }) => output).join('\n'));
    return t.comment(await hosts.logs(200));
  }
}

const selected = Object.entries(SERVICES)
  .map(([name, service]) => ({ name, service, cells: selectedCells(name, service) }))
  .filter(({ cells }) => cells.length > 0);
if (selected.length === 0) throw new Error(`CELLS=${SELECTED.source} matches no cell, such as postgresql/power-cut`);

function buildImages(): void {
  for (const { service } of selected) for (const list of [service.packages, service.clientPackages]) debianImage(list);
}

if (withDebianHosts([], buildImages)) {
  t.test('the table of faults', async (t) => {
    for (const { name, service, cells } of selected)
      while (cells.length > 0) await t.test(name, (t) => runOnFreshHosts(t, service, cells));
  });
}
