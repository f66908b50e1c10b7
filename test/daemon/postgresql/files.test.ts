import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import type { Ledger } from '../../../daemon/postgresql/core/view.js';
import { Disk } from '../../../daemon/postgresql/keeper/disk.js';
import { findLayout } from '../../../daemon/postgresql/layout.js';
import { replicationSettings } from '../../../daemon/postgresql/server/configuration.js';
import { slotName } from '../../../daemon/postgresql/server/names.js';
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
    t.equal(disk.data(ledger)?.isStamped, false);
  });
