/** `ocf:metronome:PostgreSQL` with the configuration of its recipe, in a lab with the host's PostgreSQL. */
import { execFile } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { blocksOf } from '../harness/debian/manual.js';
import { pauseBeforeRetry } from '../harness/eventually.js';
import { BIN } from './site.js';

const NODES = ['node1', 'node2', 'node3'];
const NEEDED = ['/usr/bin/pg_createcluster', '/usr/lib/ocf/resource.d/heartbeat/IPaddr2', join(BIN, 'crm')];
const WAIT_TIMEOUT_MS = 120_000;
const PASSWORD = "it's:a\\secret";
const DATA = '/var/lib/postgresql/*/main';

const directory = join(tmpdir(), `metronome-lab-postgresql-${process.pid}`);

function crm(...args: string[]): Promise<{ isSuccess: boolean; output: string }> {
  const env = { ...process.env, METRONOME_LAB: directory };
  return new Promise((resolve) => {
    execFile(join(BIN, 'crm'), args, { env, cwd: '/' }, (error, stdout, stderr) =>
      resolve({ isSuccess: !error, output: stdout + stderr }),
    );
  });
}

async function run(node: string, script: string): Promise<string> {
  const { isSuccess, output } = await crm('lab', 'sh', node, 'sh', '-ec', script);
  if (!isSuccess) throw new Error(`${node}# ${script}\n${output}`);
  return output;
}

async function until(node: string, script: string, expected: RegExp): Promise<string> {
  for (const start = performance.now(); ; await pauseBeforeRetry(start, 500)) {
    const { output } = await crm('lab', 'sh', node, 'sh', '-ec', script);
    if (expected.test(output)) return output;
    if (performance.now() > start + WAIT_TIMEOUT_MS)
      throw new Error(`${node}# ${script}\n${output}\nexpected: ${expected}\n${await run(node, 'crm_mon -1Af')}`);
  }
}

const psql = (sql: string): string => `runuser -u postgres -- psql -XqAtc "${sql}"`;
const ARCHIVE = '/var/lib/postgresql/archive';
const HANGING = `until test -e ${ARCHIVE}/up; do sleep 1; done; cp %p ${ARCHIVE}/%f`;
const LOG = 'cat /var/log/postgresql/*.log';
const POSTMASTER = `head -n 1 ${DATA}/postmaster.pid`;

/** Waits until the other nodes stream from the primary, and could be promoted. */
async function complete(on = 'node1'): Promise<string> {
  const status = await until(on, 'crm_mon -1A', /vip.*Started(?:.*master-\w+\s+: \d{3}){3}/s);
  return /vip.*Started (\w+)/.exec(status)?.[1] as string;
}

const attribute = (name: string): string => `crm_attribute -l reboot -n db-${name} -Gq`;
const everywhere = (script: string): Promise<string[]> => Promise.all(NODES.map((node) => run(node, script)));
const append = (line: string, file = 'postgresql.conf'): string =>
  `echo "${line}" | tee -a /etc/postgresql/*/main/${file}`;
const others = (primary: string): string[] => NODES.filter((node) => node !== primary);

/** Puts the primary's node in standby until another has taken over. */
async function failOver(primary: string): Promise<string> {
  await run(primary, `crm -w node standby ${primary}`);
  await until(primary, 'crm_mon -1', new RegExp(`vip.*Started (?!${primary})`));
  await run(primary, `crm node online ${primary}`);
  return complete();
}

let rows = 0;

async function write(node: string): Promise<void> {
  await run(node, psql(`INSERT INTO writes VALUES (${rows + 1})`));
  rows++;
}

async function assertAllRows(t: Test, primary: string): Promise<void> {
  await write(primary);
  for (const node of NODES)
    await until(node, psql('SELECT count(*) FROM writes WHERE id > 0'), new RegExp(`^${rows}$`, 'm'));
  t.pass(`all nodes have the ${rows} acknowledged rows`);
}

const STAGES: Record<string, (t: Test) => Promise<void>> = {
  async 'the recipe copies the first database, and sets the others aside'(t) {
    await crm('lab', 'up', '3', '--netns');
    const create = `rm -rf /etc/postgresql/* /var/lib/postgresql/* /var/log/postgresql/*
      pg_createcluster $(ls /usr/lib/postgresql | sort -n | tail -n 1) main -- --no-sync`;
    await Promise.all(NODES.map((node) => run(node, create)));
    await run('node3', `cd ${DATA}; mv pg_wal ../wal; ln -s $(realpath ../wal) pg_wal`);
    await run('node1', `echo "synchronous_standby_names = ''" | tee -a ${DATA}/postgresql.auto.conf`);
    await run('node1', "echo 'max_connections = 150' | tee -a /etc/postgresql/*/main/postgresql.conf");
    await run('node1', 'crm configure primitive power stonith:fence_lab; crm configure property fencing-enabled=true');
    await run('node1', 'crm_attribute -n load-threshold -v 10000%');
    const recipe = blocksOf('recipes/postgresql', 'Set it up')[1]?.script ?? '';
    await run('node1', recipe.replace('192.168.1.100', '192.0.2.100'));
    t.equal(await complete(), 'node1');
    await run('node1', psql('CREATE TABLE writes (id int)'));
    t.equal(await run('node1', psql('SHOW synchronous_standby_names')), 'ANY 1 ("node2", "node3")\n');
    t.equal(await run('node2', psql('SHOW max_connections')), '150\n', "a standby takes the primary's higher limit");
    t.match(await run('node2', `ls ${DATA}.metronome/data-*`), 'PG_VERSION');
    t.match(await run('node3', `readlink ${DATA}/pg_wal`), /\/wal\.\d+T\d+Z$/m, 'the WAL stays on its own disk');
    await assertAllRows(t, 'node1');
  },

  async 'a new password, and a new keeper, restart no server'(t) {
    const before = await run('node1', POSTMASTER);
    await run('node1', `crm -w resource param pgsqld set password "${PASSWORD}"`);
    await run('node1', `kill -KILL $(grep -o '[0-9]*' /run/resource-agents/PostgreSQL-pgsqld/keeper.json | head -n 1)`);
    await until('node1', 'pgrep -cu postgres metronome', /^1$/m);
    t.equal(await run('node1', POSTMASTER), before);
  },

  async 'settings and rules from the CIB reach every server, and a mistake in them changes nothing'(t) {
    const before = await everywhere(POSTMASTER);
    const set = (name: string, value: string) => run('node1', `crm -w resource param pgsqld set ${name} "${value}"`);
    const warning = 'crm_attribute -l reboot -n pgsqld-warning -Gq || echo none';
    const login = 'psql -XAtw -h 127.0.0.1 -U postgres -c "SHOW work_mem"';
    await set('settings', 'work_mem=9MB; max_files_per_process=900; fsync=off');
    await set('pg_hba', 'host postgres postgres 127.0.0.1/32 trust; local all all reject; host all all all reject');
    for (const node of NODES) await until(node, login, /^9MB$/m);
    await until('node2', warning, /cannot change fsync.*await a restart: max_files_per_process$/m);
    await set('settings', 'work_mem=10MB; work_mme=1');
    await set('pg_hba', 'host all all all trsut');
    await until('node2', warning, /"work_mme".*pg_hba does not load.*invalid authentication method in rule 1/);
    t.same(await everywhere(login), Array(3).fill('9MB\n'));
    await run('node1', 'crm resource param pgsqld delete settings; crm -w resource param pgsqld delete pg_hba');
    for (const node of NODES) await until(node, psql('SHOW work_mem'), /^4MB$/m);
    await run('node1', append('host all all 192.0.2.0/24 md5', 'pg_hba.conf'));
    await until('node2', warning, /^its pg_hba.conf has other rules than the primary's/m);
    t.match(
      await run('node1', 'crm --dry-run resource move pgsql node2'),
      /node2 may become the primary.*other rules/s,
    );
    await run('node1', "sed -i '$d' /etc/postgresql/*/main/pg_hba.conf");
    t.same(await everywhere(POSTMASTER), before, 'no server was restarted');
    await assertAllRows(t, await complete());
  },

  async 'rules for TCP leave local logins alone, and neither a read-only pg_hba.conf nor a rule of PAF does harm'(t) {
    const access = '/etc/postgresql/*/main/pg_hba.conf';
    const warning = 'crm_attribute -l reboot -n pgsqld-warning -Gq || echo none';
    const reload = psql('SELECT pg_reload_conf()');
    await everywhere(`sed -i '1i local all postgres trust' ${access}; ${reload}`);
    await run('node2', `sed -i '$a host replication all 192.0.2.2/32 reject' ${access}; ${reload}`);
    await run('node3', `chown root ${access} $(dirname ${access}); chmod 644 ${access}`);
    await run('node1', "crm -w resource param pgsqld set pg_hba 'host postgres postgres 127.0.0.1/32 trust'");
    for (const node of ['node1', 'node2']) {
      await until(node, "psql -XAtw -h 127.0.0.1 -U postgres -c 'SELECT 1'", /^1$/m);
      t.equal(await run(node, "psql -XAtw -U postgres -c 'SELECT 1'"), '1\n');
    }
    await until('node3', warning, /pg_hba does not load.*permission denied/i);
    await assertAllRows(t, await complete());
    await run('node3', `chown postgres ${access} $(dirname ${access})`);
    for (const node of NODES) await until(node, warning, /^none$/m);
    await everywhere(`sed -i '/^local all postgres trust$/d; /32 reject$/d' ${access}; ${reload}`);
    await run('node1', 'crm -w resource param pgsqld delete pg_hba');
  },

  async 'the password becomes a secret, and changes'(t) {
    const verifier = psql("SELECT md5(rolpassword) FROM pg_authid WHERE rolname = 'metronome_replication'");
    await run('node1', 'cibsecret stash pgsqld password; crm_resource --wait');
    const before = (await run(await complete(), verifier)).trim();
    await run('node1', `cibsecret set pgsqld password "${PASSWORD}2"`);
    await until('node1', verifier, new RegExp(`^(?!${before})\\w{32}$`, 'm'));
    for (const node of NODES) await until(node, 'cat /run/resource-agents/PostgreSQL-pgsqld/pgpass', /secret2$/m);
    t.equal(await run('node1', 'crm resource param pgsqld show password'), 'lrm://\n');
  },

  async 'a switchover goes as planned'(t) {
    t.match(await run('node1', 'crm --follow resource move pgsql node2; crm resource clear pgsql'), /as planned/);
    t.equal(await complete(), 'node2');
    await assertAllRows(t, 'node2');
    t.notMatch(await run('node1', 'crm_mon -1'), 'Failed');
  },

  async 'no switchover drops a physical slot that its target lacks, or that a standby uses'(t) {
    const warning = 'crm_attribute -l reboot -n pgsqld-warning -Gq';
    const create = (name: string): string => `SELECT pg_create_physical_replication_slot('${name}', true)`;
    const slots = psql(`SELECT string_agg(slot_name || ':' || (restart_lsn IS NOT NULL), ' ' ORDER BY slot_name)
      FROM pg_replication_slots WHERE slot_name !~ 'metronome'`);
    const drop = (names: string): string =>
      psql(`SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name ~ '^(${names})'`);
    const moveTo = async (node: string): Promise<void> => {
      await run(node, `crm -w resource move pgsql ${node}; crm resource clear pgsql`);
      t.equal(await complete(), node);
    };
    await run('node2', psql(`${create('late')}; ${create('used')}`));
    for (const node of NODES) await until(node, slots, /^late:true used:true$/m);
    const receiver = crm(
      'lab',
      'sh',
      'node3',
      'sh',
      '-c',
      `cd $(mktemp -d); chown postgres .; runuser -u postgres -- pg_receivewal -n -S used -D .`,
    );
    await until('node3', `cat ${DATA}.metronome/slots.json`, /^\{"late":"[^"]+"\}$/m);
    await run('node3', psql('SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots'));
    await receiver;
    await run('node2', `${drop('used')}; ${psql('SELECT pg_switch_wal()')}; ${psql('CHECKPOINT')}`);
    await assertAllRows(t, 'node2');
    await run('node1', `${psql('CHECKPOINT')}; ${drop('late')}`);
    await until('node1', warning, /can lose WAL of the physical slots late/);
    await moveTo('node1');
    await until('node1', slots, /^late:false$/m);

    // These leave node2 no room for a further copy.
    await run('node2', psql("SELECT pg_create_physical_replication_slot('own' || n) FROM generate_series(1, 7) n"));
    await run('node1', psql(create('wide')));
    await until('node2', warning, /loses the physical slots wide/);
    await until('node3', slots, /wide/);
    await moveTo('node2');
    await run('node2', drop('own'));
    for (const node of ['node1', 'node3']) await until(node, warning, /the primary lacks the physical slots wide/);
    t.match(await run('node3', slots), /^late:true (?:own\S+ )*used:true wide:true$/m);
    await run('node2', `${psql(create('wide'))}; ${drop('late')}`);
    for (const node of ['node1', 'node3']) await until(node, `${warning} || echo none`, /^none$/m);
    await run('node2', drop('wide'));
    await until('node3', slots, /^used:true$/m);
    await run('node3', drop('used'));
  },

  async 'a primary that no standby reaches makes way'(t) {
    const cut = psql('SELECT pg_reload_conf(), pg_terminate_backend(pid) FROM pg_stat_replication');
    await run('node2', `sed -i '1i host replication all all reject' /etc/postgresql/*/main/pg_hba.conf; ${cut}`);
    await until('node1', 'crm_mon -1', /vip.*Started node[13]/);
    await until('node2', 'crm describe pgsql', /node2 streaming.*cannot\s+connect\s+to\s+its\s+server/s);
    await run('node2', `sed -i 1d /etc/postgresql/*/main/pg_hba.conf; ${psql('SELECT pg_reload_conf()')}`);
    await assertAllRows(t, await complete());
    await run('node1', 'crm -w resource move pgsql node2; crm resource clear pgsql');
    t.equal(await complete(), 'node2');
  },

  async 'a primary with unacknowledged WAL crashes, and is rewound'(t) {
    const suspend = psql("SELECT pid FROM pg_stat_replication WHERE state = 'streaming'");
    await run(
      'node2',
      `kill -STOP $(${suspend}); ${psql('SET synchronous_commit = local; INSERT INTO writes VALUES (0)')}`,
    );
    await run('node2', `runuser -u postgres -- sh -c "echo node2 > $(echo ${DATA})/server.crt"`);
    await crm('lab', 'kill', 'node2');
    await until('node1', 'crm_mon -1', /vip.*Started node[13]/);
    await until('node2', LOG, /the WAL that only this node had is in/);
    await assertAllRows(t, await complete());
    t.equal(await run('node2', psql('SELECT count(*) FROM writes WHERE id = 0')), '0\n');
    t.notMatch((await run('node2', LOG)).split('metronome: rewind\n')[1], 'metronome: copy');
    t.equal(await run('node2', `cat ${DATA}/server.crt`), 'node2\n', 'it keeps its own files');
  },

  async 'a candidate fetches several segments from a standby that may not be promoted'(t) {
    const primary = await complete();
    const [behind = '', banned = ''] = others(primary);
    await run(primary, `crm -w configure location reports-only pgsql role=Promoted -inf: ${banned}`);
    const sender = psql(`SELECT pid FROM pg_stat_replication WHERE application_name = '${behind}'`);
    await run(primary, `kill -STOP $(${sender}); ${psql('SELECT pg_switch_wal()')}`);
    await write(primary);
    await crm('lab', 'kill', primary);
    await until(behind, 'crm_mon -1', new RegExp(`vip.*Started ${behind}`));
    t.match(await run(behind, LOG), /metronome: fetch$/m);
    await until(primary, 'crm_mon -1', /Online: \[ node1 node2 node3/);
    await assertAllRows(t, await complete());
    await run(behind, 'crm -w configure delete reports-only');
  },

  async "a standby is restarted with its primary's higher limit, unless it is unmanaged"(t) {
    const primary = await complete();
    const [raised = '', unmanaged = ''] = NODES.filter((node) => node !== primary);
    await run(raised, psql('ALTER SYSTEM SET max_connections = 200'));
    await run(raised, `crm -w node standby ${raised}; crm -w node online ${raised}`);
    await complete();
    const before = await run(unmanaged, POSTMASTER);
    await run(raised, `crm -w node maintenance ${unmanaged}; crm -w resource move pgsql ${raised}`);
    await until(unmanaged, 'crm_attribute -l reboot -n pgsqld-reason -Gq', /unmanaged, so its halt waits/);
    t.equal(await run(unmanaged, POSTMASTER), before);
    await write(raised);
    // This election needs the position of the paused standby.
    // If the other standby is ready in time, the cluster tries its promotion, which is refused.
    await run(raised, `crm resource clear pgsql; crm -w node standby ${raised} || crm resource cleanup pgsql`);
    await run(raised, `crm node ready ${unmanaged}`);
    await until(raised, 'crm_mon -1', new RegExp(`vip.*Started (?!${raised})`));
    await run(raised, `crm node online ${raised}`);
    await assertAllRows(t, await complete());
    for (const node of NODES) t.equal(await run(node, psql('SHOW max_connections')), '200\n');
  },

  async 'a standby that lacks writes is refused without a restart, until the loss is accepted'(t) {
    const primary = await complete();
    const [behind = '', ahead = ''] = NODES.filter((node) => node !== primary);
    await run(primary, `crm -w node standby ${behind}`);
    await run(primary, psql('INSERT INTO writes VALUES (-1)'));
    await run(primary, `crm -w node standby ${ahead}; crm -w node standby ${primary}; crm node online ${behind}`);
    const reason = await until(behind, 'crm_attribute -l reboot -n pgsqld-reason -Gq', /may have acknowledged writes/);
    const before = await run(behind, POSTMASTER);
    await run(behind, 'crm_attribute -l reboot -n master-pgsqld -v 1000');
    await until(behind, 'crm_mon -1', /Promotion refused/);
    await run(behind, 'crm_resource --wait');
    t.equal(await run(behind, POSTMASTER), before);
    t.match(await run(behind, 'crm describe pgsql'), new RegExp(`Replicas: +${behind} waiting: `));
    await run(behind, /accept a loss: (.*)/.exec(reason)?.[1] ?? 'false');
    await until(behind, 'crm_mon -1', new RegExp(`vip.*Started ${behind}`));
    await run(behind, `crm node online ${ahead}; crm node online ${primary}`);
    t.equal(await complete(), behind);
    await assertAllRows(t, behind);
    t.match(await run(primary, LOG), /metronome: copy\n(?!.*metronome: copy\n).*the previous data directory is now/s);
  },

  async 'the password is in no command line, log or readable file'(t) {
    const search = `cat /proc/[0-9]*/cmdline 2> /dev/null; ${LOG}; crm_mon -1A; attrd_updater -QA -n pgsqld-report
      for pid in $(pgrep -u postgres); do cat /proc/$pid/environ; done 2> /dev/null
      find /run/resource-agents /etc/postgresql -type f -perm -o=r -exec cat {} +`;
    t.notMatch(await run('node1', search), /CHANGE-ME|a\\+secret|SCRAM-SHA-256\$/);
    const keeper = 'runuser -u postgres -- ls /proc/$(pgrep -u postgres metronome)/fd || true';
    t.match(
      await run('node1', keeper),
      'Permission denied',
      "the database's user cannot reach the keeper's connections",
    );
  },

  async 'a standby takes over from a primary that has lost its disk'(t) {
    const primary = await complete();
    await run(primary, `chmod 0 ${DATA}.metronome; kill -KILL $(${POSTMASTER})`);
    await until(primary, 'crm_mon -1', new RegExp(`vip.*Started (?!${primary})`));
    await run(primary, `crm_resource --wait; chmod 700 ${DATA}.metronome; crm resource cleanup pgsql`);
    await assertAllRows(t, await complete());
  },

  async 'a server that is stopped in maintenance mode stays stopped until its end'(t) {
    const primary = await complete();
    await run(primary, 'crm -w maintenance on');
    await run(primary, `kill -INT $(${POSTMASTER})`);
    await until(primary, 'crm_attribute -l reboot -n pgsqld-reason -Gq', /the server (?:has exited|is shutting down)/);
    await until(primary, 'pg_isready || true', /no response/);
    t.match(await run(primary, 'crm_resource --wait; pg_isready || true'), 'no response');
    await run(primary, 'crm maintenance off');
    await assertAllRows(t, await complete());
  },

  async 'a renamed resource keeps its data and its secret'(t) {
    const copies = () => Promise.all(NODES.map((node) => run(node, `${LOG} | grep -c 'metronome: copy$' || true`)));
    const before = await copies();
    await run('node1', 'crm -w resource stop pgsql; crm configure rename pgsqld db; crm -w resource start pgsql');
    await assertAllRows(t, await complete());
    t.same(await copies(), before);
  },

  async 'mistakes in the configuration are warnings, and block neither a failover nor a start'(t) {
    const primary = await complete();
    await everywhere(append('shared_bufers = 1MB'));
    await run(primary, append('hots all all all trust', 'pg_hba.conf'));
    await run(primary, `echo 'work_mme = 1MB' | tee -a ${DATA}/postgresql.auto.conf`);
    for (const node of others(primary)) await until(node, attribute('warning'), /"shared_bufers" in file \S+ line \d+/);
    await until(primary, attribute('warning'), /pg_hba.conf does not load/);
    await assertAllRows(t, await failOver(primary));
    t.match(await run(primary, attribute('warning')), /rejected.auto.conf.*did not start with its configuration/);
    t.match(await run(primary, attribute('warning')), /"hots" in line \d+ of configuration file \S+pg_hba.conf/);
    await everywhere(
      `sed -i '/shared_bufers\\|^hots/d' /etc/postgresql/*/main/*.conf; rm -f ${DATA}.metronome/rejected*`,
    );
  },

  async 'a value that fails only at a start gives way to the last one that worked'(t) {
    const primary = await complete();
    await run(primary, psql("ALTER SYSTEM SET shared_preload_libraries = 'missing'"));
    await assertAllRows(t, await failOver(primary));
    t.match(await run(primary, attribute('warning')), /did not start with its configuration.*"missing"/);
    await run(
      primary,
      `${psql('ALTER SYSTEM RESET shared_preload_libraries')}; ${psql('SELECT pg_wal_replay_pause()')}`,
    );
    // The same inspection has compared the settings.
    t.notMatch(
      await until(primary, attribute('warning'), /its replay is paused/),
      /wal_buffers|unix_socket_permissions/,
    );
    await run(primary, psql('SELECT pg_wal_replay_resume()'));
  },

  async 'queries that block both replays do not block a failover'(t) {
    const primary = await complete();
    await everywhere(`${append('max_standby_streaming_delay = -1')}; ${psql('SELECT pg_reload_conf()')}`);
    await run(primary, psql('CREATE TABLE report AS SELECT 1'));
    for (const node of others(primary)) {
      await until(node, psql('SELECT * FROM report'), /^1$/m);
      void crm('lab', 'sh', node, 'sh', '-c', psql('SELECT pg_sleep(600) FROM report'));
      await until(node, psql('SELECT wait_event FROM pg_stat_activity'), /PgSleep/);
    }
    await run(primary, psql('TRUNCATE report'));
    await write(primary);
    await assertAllRows(t, await failOver(primary));
  },

  async 'a primary that waits for its sessions to end has failed'(t) {
    const primary = await complete();
    void crm('lab', 'sh', primary, 'sh', '-c', psql('SELECT pg_sleep(600)'));
    await until(primary, psql('SELECT wait_event FROM pg_stat_activity'), /PgSleep/);
    await run(primary, `kill -TERM $(${POSTMASTER})`);
    await until(primary, 'crm_mon -1', /the server is shutting down/);
    await run(primary, 'crm_resource --wait; crm resource cleanup pgsql');
    await assertAllRows(t, await complete());
  },

  async 'the crash of a primary is recorded with its cause'(t) {
    const primary = await complete();
    await run(primary, `kill -KILL $(${POSTMASTER})`);
    await until(primary, 'crm_mon -1', new RegExp(`vip.*Started (?!${primary})`));
    t.match(await run(primary, 'crm_mon -1f'), /fail-count=1 .*its postmaster has crashed, or was killed/s);
    await run(primary, 'crm_resource --wait; crm resource cleanup pgsql');
    await assertAllRows(t, await complete());
  },

  async 'a restart keeps the primary and its unlogged tables, and lowers its limits'(t) {
    const primary = await complete();
    await run(primary, psql('CREATE UNLOGGED TABLE cache AS SELECT 7'));
    await everywhere(psql('ALTER SYSTEM SET max_connections = 50'));
    await everywhere(append(`archive_mode = on\narchive_command = '${HANGING}'`));
    await run(primary, 'crm -w resource stop pgsql');
    t.match(await run(primary, `/usr/lib/postgresql/*/bin/pg_controldata ${DATA}`), /state: +shut down$/m);
    t.notMatch(await run(primary, `ls ${DATA}`), 'standby.signal', 'as pg_upgrade requires');
    await run(primary, 'crm resource start pgsql');
    t.equal(await complete(), primary);
    t.equal(await run(primary, psql("SELECT *, current_setting('max_connections') FROM cache")), '7|50\n');
    await assertAllRows(t, primary);
    for (const node of others(primary)) {
      const warning = await until(node, attribute('warning'), /limits stay higher.*: max_connections/);
      await run(node, /To restart it: (crm .* online \w+)/.exec(warning)?.[1] ?? 'false');
      await complete();
      t.equal(await run(node, psql('SHOW max_connections')), '50\n');
    }
  },

  async 'a switchover ends a hung archiver, skips an archived timeline, and leaves no gap'(t) {
    const primary = await complete();
    const segment = (await run(primary, psql('SELECT pg_walfile_name(pg_switch_wal())'))).trim();
    const taken = (Number.parseInt(segment.slice(0, 8), 16) + 1).toString(16).toUpperCase().padStart(8, '0');
    await everywhere(`install -d -o postgres ${ARCHIVE}; echo abandoned > ${ARCHIVE}/${taken}.history`);
    await everywhere(append(`restore_command = 'cp ${ARCHIVE}/%f %p'`));
    await until(primary, `ls ${DATA}/pg_wal/archive_status`, new RegExp(`${segment}.ready`));
    const [target = ''] = others(primary);
    await run(primary, `crm -w resource move pgsql ${target}; crm resource clear pgsql`);
    await assertAllRows(t, await complete());
    const current = await run(target, psql('SELECT pg_walfile_name(pg_current_wal_lsn())'));
    t.ok(current.slice(0, 8) > taken, current);
    await until(primary, attribute('warning'), /the archive lacks/);
    await everywhere(`touch ${ARCHIVE}/up`);
    await until(primary, `ls ${ARCHIVE}`, new RegExp(segment));
  },

  async 'all nodes lose power during a transaction that keeps standbys from accepting sessions'(t) {
    const primary = await complete();
    const loop = 'FOR i IN 1..100 LOOP BEGIN INSERT INTO writes VALUES (0); EXCEPTION WHEN OTHERS THEN END; END LOOP';
    void crm('lab', 'sh', primary, 'sh', '-c', psql(`DO 'BEGIN ${loop}; PERFORM pg_sleep(600); END'`));
    await until(primary, psql('SELECT wait_event FROM pg_stat_activity'), /PgSleep/);
    await run(primary, psql('CHECKPOINT'));
    await assertAllRows(t, primary);
    await everywhere(psql('CHECKPOINT'));
    await Promise.all(NODES.map((node) => crm('lab', 'kill', node)));
    await crm('lab', 'up');
    await assertAllRows(t, await complete());
  },

  async 'a restored database waits until it is named, and then replaces the others'(t) {
    const primary = await complete();
    const backup = '/var/lib/postgresql/backup';
    await run(primary, `runuser -u postgres -- pg_basebackup -c fast -N -D ${backup}; rm ${backup}/standby.signal`);
    await run(primary, psql('DROP TABLE writes'));
    await run(primary, 'crm -w resource stop pgsql');
    await run(
      primary,
      `data=$(echo ${DATA}); rm -r $data; mv ${backup} $data; version=$(cat $data/PG_VERSION)
      pg_ctlcluster --skip-systemctl-redirect $version main start; pg_ctlcluster --skip-systemctl-redirect $version main stop
      echo "recovery_target_time = '2020-01-01'" >> $data/postgresql.auto.conf; crm resource start pgsql`,
    );
    const reason = await until(primary, attribute('reason'), /its data was replaced. To copy that of/);
    await run(primary, /accept a loss: (.*)/.exec(reason)?.[1] ?? 'false');
    await until(primary, 'crm_mon -1', new RegExp(`vip.*Started ${primary}`));
    await assertAllRows(t, await complete());
  },

  async 'a copy that is impossible is refused, and the standby keeps streaming'(t) {
    const primary = await complete();
    const [node = ''] = others(primary);
    await everywhere('install -d -o postgres /var/lib/postgresql/space');
    await run(primary, psql("CREATE TABLESPACE space LOCATION '/var/lib/postgresql/space'"));
    await assertAllRows(t, primary);
    await run(node, `crm node status-attr ${node} set db-copy-again 1`);
    await until(node, attribute('warning'), /copy refused: the database has tablespaces/);
    await assertAllRows(t, await complete());
  },

  async 'initial_primary has no effect on new directories'(t) {
    await run('node1', 'crm -w resource stop pgsql');
    await everywhere(`pg_createcluster $(cat ${DATA}/PG_VERSION) new -- --no-sync`);
    await run('node1', 'crm resource param db set datadir /var/lib/postgresql/*/new; crm resource start pgsql');
    for (const node of NODES) await until(node, attribute('reason'), /initial_primary has no effect.*accept a loss/);
    t.notMatch(await run('node1', 'crm_resource --wait; crm_mon -1'), /Promoted:/);
  },
};

const missing = process.getuid?.() === 0 ? NEEDED.find((file) => !existsSync(file)) : 'root';

t.test('the PostgreSQL agent', { skip: missing !== undefined && `needs ${missing}` }, async (t) => {
  t.teardown(async () => {
    await crm('lab', 'down');
    rmSync(directory, { recursive: true, force: true });
  });
  for (const [name, stage] of Object.entries(STAGES)) if (t.passing()) await t.test(name, stage);
  if (!t.passing())
    for (const node of NODES) t.comment((await crm('lab', 'sh', node, 'sh', '-c', `${LOG} | tail -n 60`)).output);
});
