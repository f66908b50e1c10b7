/** The keeper's I/O, on plain files and fakes of PostgreSQL's programs. */

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import type { Ledger, Office } from '../../../daemon/postgresql/core/view.js';
import { Bulletin } from '../../../daemon/postgresql/keeper/cluster.js';
import { Disk } from '../../../daemon/postgresql/keeper/disk.js';
import { Keeper } from '../../../daemon/postgresql/keeper/keeper.js';
import { runRepair } from '../../../daemon/postgresql/keeper/repair.js';
import { RunFiles, type Settings } from '../../../daemon/postgresql/run-files.js';
import { launchServer } from '../../../daemon/postgresql/server/launch.js';
import { ServerLog } from '../../../daemon/postgresql/server/log.js';
import { identify, isAlive, serverProcesses, waitUntil } from '../../../daemon/postgresql/server/processes.js';
import type { Attributes, AttributeUpdate } from '../../../lib/clients/attributes/attributes.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import type { ProcessId } from '../../../lib/os/processes/process.js';

function nodeWith(t: Test, files: Readonly<Record<string, string>>): { root: string; settings: Settings; disk: Disk } {
  const root = t.testdir();
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), path.startsWith('bin/') ? `#!/bin/sh\n${text}\n` : text, { mode: 0o755 });
  }
  const layout = { datadir: join(root, 'data'), bindir: join(root, 'bin'), config: '' };
  const policy = { waitsForStandby: true, excluded: [] };
  const disk = new Disk(layout);
  disk.create();
  return { root, disk, settings: { resource: 'db', node: 'n1', host: 'n1', user: 'postgres', layout, policy } };
}

const DISK_FAULTS: Record<string, [ledger: string, server: ProcessId, failure: string | undefined]> = {
  'an I/O error fails the resource': ['/proc/self/mem', identify(process.pid), 'EIO'],
  'another error does not hide that the server has exited': ['/', { pid: process.pid, start: '0' }, 'has exited'],
  'another error does not fail a running server': ['/', identify(process.pid), undefined],
};

for (const [name, [ledger, server, failure]] of Object.entries(DISK_FAULTS))
  t.test(`with an unreadable ledger, ${name}`, async (t) => {
    const { root, settings, disk } = nodeWith(t, { 'run/keeper/status.json': '' });
    symlinkSync(ledger, join(disk.home, 'ledger.json'));
    const files = new RunFiles(join(root, 'run'));
    const orders = { run: 'run', settings };
    files.order(orders);
    files.report({ run: 'run', at: 0, isStarted: true, server });
    const published = new Map<string, unknown>([['db-report', 'primary']]);
    const attributes = {
      query: async () => [],
      update: async (updates: AttributeUpdate[]) => updates.map(({ name, value }) => published.set(name, value)),
    } as unknown as Attributes;
    const cib = { call: async () => ({}) } as unknown as CibClient;
    await new Keeper(files, orders, new Bulletin(attributes, 'db', 'n1'), cib).run(() => files.status('run')?.at === 0);
    if (failure) t.match(files.status('run')?.failure, failure);
    else t.equal(files.status('run')?.failure, undefined);
    t.equal(published.get('db-report'), failure ? undefined : 'primary', 'only a failed node withdraws its report');
  });

t.test('a server starts with the limits of its last primary, where they are higher', async (t) => {
  const { root, settings } = nodeWith(t, {
    'data/global/pg_control': '12345678',
    'bin/pg_controldata': `echo 'max_connections setting:              300
max_worker_processes setting:         8
max_wal_senders setting:              10
max_prepared_xacts setting:           0
max_locks_per_xact setting:           128'`,
    'bin/postgres': 'if [ "$1" = -C ]; then echo 100; else echo "$@"; fi',
  });
  const log = new ServerLog(settings.layout);
  const server = await launchServer(settings.layout, join(root, 'conf'), log);
  await waitUntil(() => !isAlive(server), 60_000);
  const output = readFileSync(log.path, 'utf8');
  t.same(output.match(/(?<=-c )max_\S+/g), ['max_connections=300', 'max_locks_per_transaction=128']);
  t.match(output, 'max_connections is 300, not 100');
});

t.test('a node that no longer has the WAL since its fork keeps its database', async (t) => {
  const { settings, disk } = nodeWith(t, {
    'data/global/pg_control': '12345678',
    'data/pg_wal/000000010000000000000009': 'x'.repeat(1024),
    'bin/psql': 'echo 1',
    'bin/pg_rewind': 'exit 1',
    'bin/pg_basebackup': 'for target; do :; done; mkdir "$target"',
  });
  const term = { epoch: 1, number: 2, id: 'a' };
  const ledger: Ledger = { database: '', promised: term, lineage: [], membership: { term, serial: 0, lists: [] } };
  const office = { host: 'n2', port: 5432, term } as Office;
  const place = { settings, disk, passfile: '', log: new ServerLog(settings.layout) };
  await runRepair(place, { kind: 'rewind', fork: 5000, office, ledger, before: ledger }, async () => {});
  const kept = readdirSync(disk.home).find((name) => name.startsWith('data-')) ?? '';
  t.ok(existsSync(join(disk.home, kept, 'global/pg_control')));
});

const IN_CONTAINER = ['--map-root-user', '--pid', '--kill-child'];
const skip = spawnSync('unshare', [...IN_CONTAINER, 'true']).status !== 0 && 'needs namespaces';

t.test("a container's server with the same path is not this node's", { skip }, async (t) => {
  const { root, settings } = nodeWith(t, { 'data/PG_VERSION': '15', 'bin/postgres': 'echo ready; read line' });
  const { datadir } = settings.layout;
  const program = join(root, 'bin/postgres');
  const own = spawn(program, [], { cwd: datadir });
  const other = spawn('unshare', [...IN_CONTAINER, program], { cwd: datadir });
  t.teardown(() => [own, other].map(({ stdin }) => stdin.end()));
  await Promise.all([own, other].map(({ stdout }) => once(stdout, 'data')));
  t.same(serverProcesses(datadir), [own.pid]);
});
