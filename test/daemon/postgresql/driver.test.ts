/** The keeper's I/O, on plain files and fakes of PostgreSQL's programs. */

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { Actions } from '../../../daemon/postgresql/actions.js';
import type { Ledger, Office } from '../../../daemon/postgresql/core/view.js';
import { Bulletin } from '../../../daemon/postgresql/keeper/cluster.js';
import { Disk } from '../../../daemon/postgresql/keeper/disk.js';
import { Fetcher } from '../../../daemon/postgresql/keeper/fetch.js';
import { Keeper } from '../../../daemon/postgresql/keeper/keeper.js';
import { runRepair } from '../../../daemon/postgresql/keeper/repair.js';
import { settingsOf } from '../../../daemon/postgresql/parameters.js';
import { recordDirectory, runFilesOf } from '../../../daemon/postgresql/residence.js';
import { RunFiles, type Settings, sinceBoot } from '../../../daemon/postgresql/run-files.js';
import { Backlog } from '../../../daemon/postgresql/server/archive.js';
import { type Control, readControl } from '../../../daemon/postgresql/server/control.js';
import { canStartAsPrimary, checkLevel, launchServer } from '../../../daemon/postgresql/server/launch.js';
import { ServerLog } from '../../../daemon/postgresql/server/log.js';
import {
  awaitsOnlyArchiver,
  childrenOf,
  identify,
  isAlive,
  serverProcesses,
  waitUntil,
} from '../../../daemon/postgresql/server/processes.js';
import { WalReader } from '../../../daemon/postgresql/server/records.js';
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
    const orders = { run: 'run', settings, attempt: { id: 'a', deadline: 0 } };
    files.order(orders);
    files.report({ run: 'run', at: 0, isStarted: true, server, promoted: 'a' });
    const published = new Map<string, unknown>([
      ['db-report', 'primary'],
      ['master-db', 1010],
    ]);
    const attributes = {
      query: async () => [],
      update: async (updates: AttributeUpdate[]) => updates.map(({ name, value }) => published.set(name, value)),
    } as unknown as Attributes;
    const cib = { call: async () => ({}) } as unknown as CibClient;
    const recorded: unknown[] = [];
    const record = async (reason: string) => void recorded.push([reason, published.get('master-db')]);
    const keeper = new Keeper(files, orders, new Bulletin(attributes, 'db', 'n1'), cib, record);
    await keeper.run(() => files.status('run')?.at === 0);
    t.same(recorded, failure ? [[files.status('run')?.failure, 1010]] : [], 'the failure is recorded before its score');
    if (failure) t.match(files.status('run')?.failure, failure);
    else t.equal(files.status('run')?.failure, undefined);
    t.equal(published.get('db-report'), failure ? undefined : 'primary', 'only a failed node withdraws its report');
  });

t.test('a recurring monitor repeats a recorded failure only if no recovery follows', async (t) => {
  const { root, settings } = nodeWith(t, { 'run/keeper/status.json': '' });
  const files = new RunFiles(join(root, 'run'));
  files.order({ run: 'run', settings, attempt: { id: 'a', deadline: 0 } });
  files.noteKeeper(identify(process.pid));
  const monitor = async (interval: string, recordedAt?: number): Promise<number> => {
    files.report({ run: 'run', at: sinceBoot(), promoted: 'a', failure: 'it has exited', recordedAt });
    return (await new Actions(files, { METRONOME_DIR: root, OCF_RESKEY_CRM_meta_interval: interval }).monitor()).exit;
  };
  t.equal(await monitor('5000', sinceBoot()), 8);
  t.equal(await monitor('0', sinceBoot()), 9, 'a probe reports it');
  t.equal(await monitor('5000', sinceBoot() - 11_000), 9);
  t.equal(await monitor('5000'), 9);
});

const SESSION_ERROR = 'FATAL:  password authentication failed for user "app"\n';
const EXITS: [cause: string, log: string, files?: Record<string, string>][] = [
  ['its postmaster has crashed, or was killed', SESSION_ERROR, { 'data/postmaster.pid': '' }],
  ['checkpointer process (PID 7) was terminated by signal 9: Killed', `LOG:  CAUSE\n${SESSION_ERROR}`],
  ['received fast shutdown request', `${SESSION_ERROR}LOG:  CAUSE\n`],
  ['could not write to file', 'PANIC:  CAUSE\nLOG:  WAL writer process (PID 7) was terminated by signal 6: Aborted\n'],
  [
    'could not load pg_hba.conf: invalid connection type "hots" in line 9 of configuration file "/pg_hba.conf"',
    `[7] LOG:  invalid connection type "hots"\n[7] CONTEXT:  line 9 of configuration file "/pg_hba.conf"
[7] FATAL:  could not load pg_hba.conf\n`,
  ],
];

for (const [cause, log, files] of EXITS)
  t.test(`the cause of an exit: ${cause}`, async (t) => {
    const text = `LOG:  received smart shutdown request\nmetronome: launch\n${log.replace('CAUSE', cause)}`;
    const { settings } = nodeWith(t, { ...files, 'data.metronome/server.log': text });
    t.equal(new ServerLog(settings.layout).exitCause(), cause);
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

for (const [name, launch, segments, expected, error] of [
  ['adds only the missing bytes', '7', { '01': 'xxxxABCD', '02': 'EFGHxxxx' }, 'ownsABCD EFG\0\0\0\0\0', undefined],
  ['takes nothing from a server that has restarted', '8', { '01': 'xxxxABCD' }, 'owns....', /has restarted/],
  ['leaves no hole', '7', { '01': 'xxxxAB', '02': 'EFGHxxxx' }, 'owns....', /is incomplete/],
] as const)
  t.test(`a fetch ${name}`, async (t) => {
    const { root, settings, disk } = nodeWith(t, {
      'data/global/pg_control': name,
      'data/pg_wal/000000010000000000000001': 'owns....',
      ...Object.fromEntries(
        Object.entries(segments).map(([end, bytes]) => [`donor/0000000100000000000000${end}`, bytes]),
      ),
      'bin/pg_controldata': 'echo Bytes per WAL segment: 8',
      'bin/psql': `set -- $(echo "$4" | sed -En "1s/.*pg_wal.(\\w+)', ([0-9]+), ([0-9]+).*/\\1 \\2 \\3/p")
        echo "$(tail -c +$(($2 + 1)) $(dirname $0)/../donor/$1 | head -c $3 | base64)|$(printf '${launch}\\n/\\n9' | base64)"`,
    });
    const donor = { host: 'n2', port: 5432, id: '7 9' };
    const place = { settings, disk, passfile: '', log: new ServerLog(settings.layout) };
    const fetcher = new Fetcher();
    const done = fetcher.fetch(place, { kind: 'fetch', donor, timeline: 1, from: 12, to: 19 }, 'a', async () => {});
    await (error ? t.rejects(done, error) : done);
    const wal = join(root, 'data/pg_wal');
    t.equal(
      readdirSync(wal)
        .sort()
        .map((file) => readFileSync(join(wal, file), 'latin1'))
        .join(' '),
      expected,
    );
    t.equal(fetcher.withoutFailedDonor([{ node: 'n2', listener: donor, isDonor: true }])[0]?.isDonor, !error);
  });

t.test("an archive command finds its file's mark, and its output goes only to the server's log", async (t) => {
  const { root, settings } = nodeWith(t, { 'data/PG_VERSION': '', 'data.metronome/unarchived/05': '' });
  const backlog = new Backlog(settings.layout);
  const mark = '$(dirname %p)/archive_status/%f.ready';
  backlog.drain(async () => `test -e ${mark} && echo hunter2 was refused >&2; false`);
  await waitUntil(() => String(backlog.warnings()).includes('exit status'), 60_000);
  const log = new ServerLog(settings.layout).path;
  t.match(backlog.warnings(), [new RegExp(`lacks 05, .* exit status 1: see ${log}$`)]);
  t.equal(readFileSync(log, 'utf8'), 'hunter2 was refused\n');
  const again = new Backlog(settings.layout);
  again.drain(async () => `test -e ${mark}`);
  t.ok(await waitUntil(() => readdirSync(join(root, 'data.metronome/unarchived')).length === 0, 60_000));
});

t.test('WAL of an unknown version is refused', async (t) => {
  const { root, settings } = nodeWith(t, { 'data/pg_wal/000000010000000000000000': '' });
  const check = (magic: number) => () => {
    writeFileSync(
      join(root, 'data/pg_wal/000000010000000000000000'),
      Buffer.concat([Buffer.from(Uint16Array.of(magic).buffer)], 8192),
    );
    new WalReader(settings.layout, { pageBytes: 8192, segmentBytes: 2 ** 20 } as Control).checkFormat(40);
  };
  t.doesNotThrow(check(0xd122));
  t.throws(check(0xd123), /unknown WAL format D123/);
});

t.test('a launch creates the directories that a boot has removed', async (t) => {
  const { root, settings } = nodeWith(t, {
    'data/global/pg_control': '12345678',
    'bin/pg_controldata': '',
    'bin/postgres':
      'case $2 in stats_temp*) echo "$4/../run/stats" ;; unix*) echo "@abstract, $4/../run/sockets" ;; esac',
  });
  await launchServer(settings.layout, '', new ServerLog(settings.layout));
  t.same(readdirSync(join(root, 'run')).sort(), ['sockets', 'stats']);
});

t.test('data that last ran with wal_level=minimal is refused', async (t) => {
  const { settings } = nodeWith(t, {
    'data/global/pg_control': '',
    'bin/pg_controldata': 'echo wal_level setting: minimal',
  });
  const control = await readControl(settings.layout);
  t.throws(() => checkLevel(control), /start and stop it once by hand/);
});

for (const [version, isSafe] of Object.entries({ '15.12': false, '15.13': true, '17.4': false, '18.0': true }))
  t.test(`version ${version} ${isSafe ? 'starts' : 'never starts'} as a primary`, async (t) => {
    const { settings } = nodeWith(t, { 'bin/postgres': `echo 'postgres (PostgreSQL) ${version} (Debian 19.9)'` });
    t.equal(await canStartAsPrimary(settings.layout), isSafe);
  });

t.test("a resource keeps its directory, and stops no other resource's server", async (t) => {
  const { root, settings } = nodeWith(t, {
    'data/PG_VERSION': '15',
    'data.metronome/ledger.json': '',
    'bin/postgres': 'echo ready; read line',
  });
  const { layout } = settings;
  const env = { METRONOME_DIR: root, HA_RSCTMP: join(root, 'run'), OCF_RESOURCE_INSTANCE: 'db:0' };
  recordDirectory(env, 'db', layout);
  t.match(settingsOf(env), { layout: { datadir: layout.datadir }, wasFounded: true });
  t.match(settingsOf({ ...env, OCF_RESKEY_datadir: '/new' }), { layout: { datadir: '/new' }, wasFounded: true });

  const files = runFilesOf(env, 'db');
  mkdirSync(files.directory, { recursive: true });
  files.order({ run: 'run', settings });
  const server = spawn(join(root, 'bin/postgres'), [], { cwd: layout.datadir });
  t.teardown(() => server.stdin.end());
  await once(server.stdout, 'data');
  const second = {
    ...env,
    OCF_RESOURCE_INSTANCE: 'other',
    OCF_RESKEY_datadir: layout.datadir,
    OCF_RESKEY_user: 'no such user',
  };
  const actions = new Actions(runFilesOf(env, 'other'), second);
  t.same([(await actions.monitor()).exit, (await actions.stop()).exit], [7, 0]);
  t.same(serverProcesses(layout.datadir), [server.pid]);
});

const SHUTDOWNS: Record<string, [children: string[], state: number, isDone: boolean]> = {
  'before version 18': [['logger', 'archiver'], 1, true],
  'from version 18': [['checkpointer', 'io worker 0', 'archiver'], 1, true],
  'during its checkpoint': [['checkpointer', 'archiver'], 3, false],
  'while it sends WAL': [['archiver', 'walsender'], 1, false],
};

for (const [name, [children, state, isDone]] of Object.entries(SHUTDOWNS))
  t.test(`a shutdown ${name} ${isDone ? 'awaits only' : 'needs more than'} the archiver`, async (t) => {
    const control = Buffer.from(Int32Array.of(0, 0, 0, 0, state).buffer).toString();
    const { datadir } = nodeWith(t, { 'data/global/pg_control': control }).settings.layout;
    const script = 'for title; do (exec -a "postgres: $title" cat) <&0 & done; wait';
    const server = spawn('bash', ['-c', script, 'bash', ...children]);
    t.teardown(() => server.stdin.end());
    const pid = server.pid as number;
    await waitUntil(
      () => childrenOf({ pid }).filter(({ title }) => children.includes(title)).length === children.length,
      60_000,
    );
    t.equal(awaitsOnlyArchiver(datadir, pid), isDone);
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
