/**
 * Commit 86ff2268 wrote the fixture; never edit it. The CIBs are from labs, in which `client` is ordered after `db`.
 *
 * - `cib/`: both files were exported. `saved.crm` was loaded with `priority=11` for `db`. Commands then changed the
 *   priority of `db` to 12, and that of `mail` to 5.
 * - `merged/`: two nodes were accepted and changed in turn. This one had set a secret, and lost.
 * - `trial/`: a trial deleted the constraint of a running move.
 * - `postgresql/`: the agent's modules wrote these files beside a server, whose database is left out.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { readDelays } from '../../../cib/document/blocks.js';
import { provisionalChangesIn } from '../../../cib/document/provisional.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { moveBack } from '../../../daemon/postgresql/keeper/own-files.js';
import { homeOf } from '../../../daemon/postgresql/layout.js';
import { recordedDirectory } from '../../../daemon/postgresql/residence.js';
import { RunFiles } from '../../../daemon/postgresql/run-files.js';
import { Backlog } from '../../../daemon/postgresql/server/archive.js';
import { Fallback } from '../../../daemon/postgresql/server/fallback.js';
import { UserFiles } from '../../../daemon/postgresql/server/user-files.js';
import { newestTimeline } from '../../../daemon/postgresql/server/wal.js';
import { systemFiles } from '../../../lib/os/fs/files.js';
import { readEvents } from '../../../lib/os/logging/events.js';
import { hasProvisionalChange, usedAcceptanceOf } from '../../../lib/store/lineage.js';
import { readPending } from '../../../lib/store/pending-confirmation.js';
import { recover } from '../../../lib/store/recovery.js';
import { DaemonProcess } from '../../daemon/cib/process.js';
import { runCommandLine } from '../../harness/command-line.js';
import { eventually } from '../../harness/eventually.js';
import { pcs } from '../../harness/pcs.js';
import { fixture } from './fixture.js';

const { read, copyFixture } = fixture('release-0.10.0');

async function outputOf(t: Test, line: string, file: string, edit = (text: string): string => text): Promise<string> {
  const HOME = copyFixture(t);
  writeFileSync(join(HOME, file), edit(read(file)));
  return (await runCommandLine(line, { env: { HOME, CIB_file: join(HOME, file) } })).stdout;
}

/** @returns a function that runs a command line on the daemon of this directory */
async function start(t: Test, directory: string) {
  const daemon = await DaemonProcess.start(directory);
  t.teardown(() => daemon.kill('SIGKILL'));
  const env = { METRONOME_DIR: directory, HOME: directory };
  t.intercept(process, 'env', { value: { ...process.env, ...env } });
  return async (line: string): Promise<string> => {
    const { stdout, stderr } = await runCommandLine(line, { env });
    return stdout + stderr;
  };
}

const SIMULATE = 'crm_simulate --simulate --live-check';

t.test('the probes that are due, and those that a listed resource gets when it is managed', async (t) => {
  const managed = (text: string): string => text.replace(/(name="is-managed" value=)"false"/, '$1"true"');
  const probed = (output: string): string[] =>
    [...output.matchAll(/db +monitor on (\w+)/g)].map(([, node = '']) => node);
  const nodes = ['node1', 'node2', 'node3'];
  t.same(probed(await outputOf(t, SIMULATE, 'reprobes-due.xml')).sort(), nodes);
  t.same(probed(await outputOf(t, SIMULATE, 'unmanaged.xml', managed)).sort(), nodes);
});

t.test('the advised timeouts of an agent that is not installed', async (t) => {
  t.match(await outputOf(t, 'crm describe db', 'unmanaged.xml'), "stop timeout=180s (the agent's advice)");
});

t.test('the hold of a deletion spares the dependants, and is no part of a saved configuration', async (t) => {
  const transition = await outputOf(t, SIMULATE, 'deletion.xml');
  t.same(transition.match(/\w+(?= +stop on)/g), ['db']);
  const saved = await outputOf(t, 'crm configure save -', 'deletion.xml');
  t.match(saved, 'primitive db');
  t.notMatch(saved, /STOPPED/i);
});

t.test('an owed restart outlasts a refresh', async (t) => {
  const probe = `<lrm_rsc_op id="client_last_0" operation_key="client_monitor_0" operation="monitor" call-id="50"
    transition-key="1:9:7:x" transition-magic="0:0;1:9:7:x" rc-code="0" op-status="0" interval="0"
    op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>`;
  const refreshed = (text: string): string =>
    text.replace(/<lrm_rsc_op id="client_last_0" operation_key="client_start_0"[^>]*>/, probe);
  t.match(await outputOf(t, SIMULATE, 'restart.xml', refreshed), /Restart +client .* due to restarted prerequisite/);
  const unmarked = (text: string): string => refreshed(text).replace(/ outlasts-refresh="[^"]*"/, '');
  t.notMatch(await outputOf(t, SIMULATE, 'restart.xml', unmarked), /client +stop/);
});

t.test('the wait of a race, provisional changes, and the time of a fence agent', async (t) => {
  const cib = parseXml(read('race.xml'));
  t.match(readDelays(cib.child('status')?.elements('node_state') ?? []), [
    { kind: 'race', nodes: ['node2'], race: { seconds: 30, until: 1_799_509_790 } },
  ]);
  t.same(provisionalChangesIn(cib), { absent: ['node2'], isFenceable: true });
  t.match(readEvents(read('events.jsonl')), [{ kind: 'fenced', target: 'node1', agentTook: 282 }]);
});

t.test('the constraints that a trial has superseded', async (t) => {
  const pending = await readPending(systemFiles(), join(copyFixture(t), 'trial'), Number.MAX_SAFE_INTEGER);
  t.same(pending?.supersedes, ['cli-prefer-mail']);
});

for (const [file, command, old, edited] of [
  ['saved.crm', 'crm configure load replace FILE', 'priority=2', 'priority=7'],
  ['exported.xml', 'pcs cluster cib-push FILE --config', 'name="priority" value="2"', 'name="priority" value="7"'],
] as const)
  t.test(`the mark of ${file} names its base, and the journal its earlier load`, async (t) => {
    const directory = copyFixture(t);
    const run = await start(t, directory);
    const path = join(directory, file);
    writeFileSync(path, read(file).replace(old, edited));
    let output = await run(command.replace('FILE', path));
    if (file === 'saved.crm') {
      t.match(output, 'mine is 11, theirs is 12', 'a command has changed the value that the file has edited');
      writeFileSync(path, read(file).replace(old, edited).replace('priority=11', 'priority=12'));
      output = await run(command.replace('FILE', path));
    }
    t.same((await run('crm configure show client db mail')).match(/(?<=priority=)\d+/g), ['7', '12', '5'], output);
  });

t.test("the journal marks an agent's write", async (t) => {
  const run = await start(t, copyFixture(t));
  t.match(await run('crm -o json cib log'), 'crm_attribute -n mail-state -v up (by an agent)');
});

t.test('the marks of an acceptance, and the value of a dropped secret', async (t) => {
  const copy = join(copyFixture(t), 'merged/cib');
  const { lineage } = (await recover(systemFiles(), copy, 'another boot', () => {})).terms;
  t.same(lineage && usedAcceptanceOf(lineage), { time: 1_799_510_163_215, adminEpoch: 1 });
  t.ok(lineage && hasProvisionalChange({ ...lineage, quorateEpoch: 8 }));

  const run = await start(t, join(copyFixture(t), 'merged'));
  t.match(await run('cibsecret get db password'), 'first');
  await eventually('the dropped change is announced', async () => (await run('crm status')).includes('[db/password]'));
  const output = await run('crm --force cib redo 1.9.0');
  t.match(await run('cibsecret get db password'), 'second', output);
});

t.test("the PostgreSQL agent's last working settings, archive backlog and sheltered files", async (t) => {
  const root = copyFixture(t);
  const directory = join(root, 'postgresql');
  // Without programs, no configuration loads.
  const layout = { datadir: join(directory, 'main'), bindir: directory, config: join(directory, 'postgresql.conf') };
  const home = homeOf(layout);
  t.equal(recordedDirectory({ METRONOME_DIR: root }, 'pgsqld'), '/srv/pg/main');

  const run = new RunFiles(join(directory, 'run'));
  const files = new UserFiles(layout, run);
  await files.check();
  t.match(readFileSync(files.path, 'utf8'), 'max_connections = 40');
  writeFileSync(join(layout.datadir, 'postgresql.auto.conf'), 'mistyped');
  await files.makeLoadable();
  t.match(readFileSync(join(layout.datadir, 'postgresql.auto.conf'), 'utf8'), 'ALTER SYSTEM');

  const access = { hba_file: join(home, 'loaded.hba.conf') };
  const settings = { max_connections: '40' };
  t.match(new Fallback(layout, run).choices(), [{}, access, settings, { ...access, ...settings }]);

  t.match(new Backlog(layout).warnings(), [/lacks 00000002\.history/, /may lack 000000010000000000000001 for good/]);
  t.equal(newestTimeline(layout), 2, 'timeline 3 is only reserved');
  await moveBack(join(home, 'own'), layout.datadir);
  t.equal(readFileSync(join(layout.datadir, 'server.crt'), 'utf8'), 'certificate\n');
});

const skip = spawnSync('bzip2', ['--version']).error ? 'bzip2 is not installed' : false;

t.test("a backup's SBD settings and certificates", { skip }, async (t) => {
  const directory = t.testdir();
  const places = {
    cib_dir: '',
    corosync_conf_file: 'corosync.conf',
    corosync_uidgid_dir: 'uidgid.d',
    corosync_authkey_file: 'authkey',
    pacemaker_authkey_file: 'remote-key',
    pcsd_settings_conf_location: 'settings',
    sbd_config: 'sbd',
    corosync_qdevice_net_client_certs_dir: 'nssdb',
  };
  const settings = Object.entries(places).map(([name, file]) => [`PCS_SETTINGS_${name}`, join(directory, file)]);
  const env = { ...process.env, ...Object.fromEntries(settings), METRONOME_DIR: directory, METRONOME_NODE: 'node1' };
  t.match(await pcs(`config restore ${join(copyFixture(t), 'backup.tar.bz2')} --local`, { env }), { code: 0 });
  t.match(readFileSync(join(directory, 'sbd.from-backup'), 'utf8'), 'SBD_DEVICE=/dev/sdb');
  t.equal(readFileSync(join(directory, 'nssdb/key4.db'), 'utf8'), 'key\n');
});
