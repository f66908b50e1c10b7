import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import type { Ledger } from '../../../daemon/postgresql/core/view.js';
import { Disk } from '../../../daemon/postgresql/keeper/disk.js';
import { copyOwn, moveBack, moveOut } from '../../../daemon/postgresql/keeper/own-files.js';
import { SlotCopies } from '../../../daemon/postgresql/keeper/slot-copies.js';
import { findLayout, type Layout } from '../../../daemon/postgresql/layout.js';
import { Backlog } from '../../../daemon/postgresql/server/archive.js';
import { replicationSettings } from '../../../daemon/postgresql/server/configuration.js';
import { slotName } from '../../../daemon/postgresql/server/names.js';
import type { Query } from '../../../daemon/postgresql/server/session.js';
import { flatten } from '../../../daemon/postgresql/server/user-files.js';
import { newestTimeline, releaseTimelines, reserveTimeline } from '../../../daemon/postgresql/server/wal.js';
import { repository } from '../../harness/repository.js';

function put(root: string, files: Readonly<Record<string, string>>): string {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text.replace('ROOT', root));
  }
  return root;
}

const debian = (version: number) => ({
  [`etc/postgresql/${version}/main/postgresql.conf`]: `data_directory = 'ROOT/data/${version}'\t# comment`,
  [`usr/lib/postgresql/${version}/bin/postgres`]: '',
});

const LAYOUTS: Record<string, [files: Record<string, string>, found: string]> = {
  Debian: [debian(15), '/data/15 /usr/lib/postgresql/15/bin /etc/postgresql/15/main/postgresql.conf'],
  'a later version beside the managed one': [
    { ...debian(15), ...debian(17), 'data/15.metronome/stamp': '' },
    '/data/15 /usr/lib/postgresql/15/bin /etc/postgresql/15/main/postgresql.conf',
  ],
  RHEL: [{ 'usr/bin/postgres': '' }, '/var/lib/pgsql/data /usr/bin /var/lib/pgsql/data/postgresql.conf'],
  "the community's RPM": [
    { 'usr/pgsql-17/bin/postgres': '' },
    '/var/lib/pgsql/17/data /usr/pgsql-17/bin /var/lib/pgsql/17/data/postgresql.conf',
  ],
};

for (const [name, [files, found]] of Object.entries(LAYOUTS))
  t.test(`the paths of ${name}`, async (t) => {
    const root = put(t.testdir(), files);
    t.equal(Object.values(findLayout({}, root)).join(' ').replaceAll(root, ''), found);
  });

t.test('no installation is guessed', async (t) => {
  const root = t.testdir();
  t.throws(() => findLayout({}, root), /No PostgreSQL installation/);
  t.throws(() => findLayout({}, put(root, { ...debian(15), ...debian(17) })), /Set datadir to one of/);
});

t.test('any node names give valid and distinct names of standbys and slots', async (t) => {
  const long = 'x'.repeat(70);
  const standbys = ['db-1', 'db_1', 'DB-1', 'db.1', 'any', '1', '*', 'a"b', 'ü', `${long}1`, `${long}2`];
  const settings = replicationSettings(
    { source: undefined, commits: { count: 1, standbys }, slots: undefined },
    'n',
    '',
  );
  const names = /^ANY 1 \((.*)\)$/.exec(settings['synchronous_standby_names'] ?? '')?.[1]?.split(', ') ?? [];
  t.equal(new Set(names.filter((name) => /^"[a-z\d_]{1,63}"$/.test(name))).size, standbys.length);
  for (const node of standbys) t.match(slotName(node, { epoch: 1, number: 1, id: 'a' }), /^[a-z\d_]{1,63}$/);
});

function claimed(t: Test): { disk: Disk; ledger: Ledger; datadir: string } {
  const datadir = put(join(t.testdir(), 'data'), { 'global/pg_control': '12345678', 'standby.signal': '' });
  const disk = new Disk({ datadir, bindir: '', config: '' });
  disk.create();
  const fixture = join(repository(import.meta.dirname), 'test/golden/stores/postgresql-ledger-1.json');
  copyFileSync(fixture, join(disk.home, 'ledger.json'));
  const ledger = disk.ledger() as Ledger;
  disk.claim(ledger);
  return { disk, ledger, datadir };
}

t.test('a ledger of format 1 opens, and a damaged or later one is an error', async (t) => {
  const { disk, ledger } = claimed(t);
  t.match(ledger, { promised: { epoch: 1, number: 7 }, membership: { lists: [['node1', 'node2', 'node3']] } });
  t.ok(disk.data(ledger)?.isStamped);
  for (const text of ['', '{"format":2}']) {
    put(disk.home, { 'ledger.json': text });
    t.throws(() => disk.ledger());
  }
});

const REPLACEMENTS: Record<string, (datadir: string, disk: Disk) => unknown> = {
  'a base backup': (datadir) => put(datadir, { backup_label: '' }),
  "another node's files": (datadir) => put(datadir, { 'metronome.stamp': 'other 9' }),
  'a promotion by hand': (datadir) => rmSync(join(datadir, 'standby.signal')),
  'an earlier snapshot'(datadir, disk) {
    const stamp = readFileSync(join(datadir, 'metronome.stamp'), 'utf8');
    disk.advanceStamp();
    put(datadir, { 'metronome.stamp': stamp });
  },
};

for (const [name, replace] of Object.entries(REPLACEMENTS))
  t.test(`a node does not vouch for its data after ${name}`, async (t) => {
    const { disk, ledger, datadir } = claimed(t);
    replace(datadir, disk);
    t.match(disk.data(ledger), { isStamped: false, isReplaced: true });
    disk.disown();
    t.equal(disk.data(ledger)?.isReplaced, false, 'a copy was requested');
  });

t.test('a promotion counts only if its timeline begins at the elected position', async (t) => {
  const { disk, ledger, datadir } = claimed(t);
  const lineage = [{ term: ledger.promised, begin: 0x3000060 }];
  const elected = { ...ledger, lineage, opening: { timeline: 1, resumes: false } };
  const isStampedAfter = (fork: string): boolean | undefined => {
    put(datadir, { 'pg_wal/00000002.history': `1\t${fork}\tno recovery target specified\n` });
    return disk.data(elected)?.isStamped;
  };
  put(datadir, { 'pg_wal/000000010000000000000003': '', 'pg_wal/000000020000000000000003': '' });
  t.ok(disk.data(elected)?.isStamped, 'a promotion writes its segment before its history');
  t.same(['0/3000060', '0/3000028'].map(isStampedAfter), [true, false]);
});

t.test('a reserved timeline is not the newest, and stays only below a later one', async (t) => {
  const layout = { datadir: put(t.testdir(), { 'pg_wal/00000002.history': '1\t0/1\t' }), bindir: '', config: '' };
  for (const timeline of [2, 3, 5]) reserveTimeline(layout, timeline);
  t.equal(newestTimeline(layout), 2);
  put(layout.datadir, { 'pg_wal/00000004.history': '1\t0/1\t' });
  releaseTimelines(layout);
  t.same(readdirSync(join(layout.datadir, 'pg_wal')).sort(), [
    '00000002.history',
    '00000003.history',
    '00000004.history',
  ]);
});

t.test('the copy of a configuration has the included files in their places', async (t) => {
  const root = put(t.testdir(), {
    'main.conf':
      "a = 1\nINCLUDE = 'it''s.conf' # note\n#include 'b.conf'\ninclude_if_exists 'none'\ninclude_dir 'conf.d'\nz = 1",
    "it's.conf": 'b = 1',
    'conf.d/2.conf': "include '../other'",
    'conf.d/1.conf': 'c = 1',
    'conf.d/3.conf.old': 'x = 1',
    'conf.d/.4.conf': 'x = 1',
    other: "d = '$&'",
  });
  t.same(flatten(join(root, 'main.conf')).match(/^[^#\n].*/gm), ['a = 1', 'b = 1', 'c = 1', "d = '$&'", 'z = 1']);
});

t.test("a rewind and a copy keep the node's own files, and none of the database", async (t) => {
  const own = ['log/a.log', 'pg_log/a.log', 'server.crt', 'pg_hba.conf', 'postgresql.auto.conf'];
  const shared = ['PG_VERSION', 'base/1/1', 'pg_xact/0000', 'backup_label', 'metronome.stamp', 'standby.signal'];
  const names = [...own, ...shared];
  const fill = (directory: string, text: string) =>
    put(directory, Object.fromEntries(names.map((name) => [name, text])));
  const kept = (directory: string) => names.filter((name) => readFileSync(join(directory, name), 'utf8') === 'own');
  const root = t.testdir();
  const datadir = fill(join(root, 'data'), 'own');
  await copyOwn(datadir, fill(join(root, 'copy'), 'theirs'));
  t.same(kept(join(root, 'copy')), own);
  // The first rewind is interrupted.
  for (let count = 0; count < 2; count++) {
    moveOut(datadir, join(root, 'shelter'));
    fill(datadir, 'theirs');
  }
  await moveBack(join(root, 'shelter'), datadir);
  t.same(kept(datadir), own);
});

t.test('a tablespace or WAL directory inside the data directory belongs to the database', async (t) => {
  const root = t.testdir();
  const datadir = put(join(root, 'data'), { 'spaces/a/1': '', 'wal/1': '', 'wal.log': '', 'pg_tblspc/file': '' });
  symlinkSync(join(datadir, 'spaces/a'), join(datadir, 'pg_tblspc/16384'));
  symlinkSync('wal', join(datadir, 'pg_wal'));
  moveOut(datadir, join(root, 'shelter'));
  t.same(readdirSync(join(root, 'shelter')), ['wal.log']);
});

t.test('a ledger with a replaced database and an unfinished promotion opens', async (t) => {
  const { disk } = claimed(t);
  const fixture = join(repository(import.meta.dirname), 'test/golden/stores/postgresql-ledger-1-opening.json');
  copyFileSync(fixture, join(disk.home, 'ledger.json'));
  t.match(disk.ledger(), { replaces: String, opening: { timeline: 3, resumes: true } });
});

t.test('the record of the copied slots opens, and only those go with their originals', async (t) => {
  const { disk, datadir } = claimed(t);
  const fixture = join(repository(import.meta.dirname), 'test/golden/stores/postgresql-slots-1.json');
  copyFileSync(fixture, join(disk.home, 'slots.json'));
  const statements: string[] = [];
  const query = async (sql: string) =>
    statements.push(sql) && [{ free: 8, present: [{ name: 'barman' }, { name: 'own' }] }];
  const term = '9ccea065-2e29-427e-8055-2dae7c2118c5';
  await new SlotCopies({ datadir } as Layout).follow(query as Query, { term, originals: [] }, 2, 0);
  t.same(statements.slice(1), ["SELECT pg_drop_replication_slot('barman')"]);
});

t.test('a stopped former primary names the segments that it owes the archive', async (t) => {
  const datadir = put(join(t.testdir(), 'data'), {
    'pg_wal/04': '',
    'pg_wal/05': '',
    'pg_wal/06': '',
    'pg_wal/archive_status/04.done': '',
    'pg_wal/archive_status/05.ready': '',
    'pg_wal/archive_status/06.ready': '',
  });
  const backlog = new Backlog({ datadir } as Layout);
  t.match(backlog.gapWhileStopped(true), 'the archive lacks 05 to 06 until');
  t.equal(backlog.gapWhileStopped(false), undefined, "a standby's marks are no gap");
});
